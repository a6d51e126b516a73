package dev.penstock.broker.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MetricsReferenceTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "metrics.md");

    @Test
    void shouldBeThePageInDocs() throws IOException {
        // given
        String generated = MetricsReference.markdown();
        if (Boolean.getBoolean("penstock.docs.write")) {
            Files.writeString(PAGE, generated);
        }

        // then
        assertThat(Files.readString(PAGE))
                .as("docs/reference/metrics.md is generated: see the comment at its top")
                .isEqualTo(generated);
    }

    @Test
    void shouldHaveTheMetricsOfTheRulesAndTheDashboard() throws IOException {
        Set<String> metrics =
                Arrays.stream(Metric.values()).map(Metric::prometheusName).collect(Collectors.toSet());

        for (String file : Set.of("penstock-rules.yml", "dashboard.json")) {
            assertThat(Pattern.compile("\\b(penstock_\\w+?)(?:_bucket|_count)?\\b")
                            .matcher(Files.readString(Path.of("../deploy/monitoring", file)))
                            .results()
                            .map(name -> name.group(1)))
                    .isNotEmpty()
                    .isSubsetOf(metrics);
        }
    }

    /** An alert on a metric that is not there never fires. */
    @Test
    void shouldHaveTheMetricsOfTheAlerts() throws IOException {
        Set<String> metrics =
                Arrays.stream(Metric.values()).map(Metric::prometheusName).collect(Collectors.toSet());
        Set<String> alerts = Pattern.compile("\\bpenstock_\\w+")
                .matcher(Files.readString(PAGE.resolveSibling("../production/runbook.md")))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());

        assertThat(metrics).containsAll(alerts);
        assertThat(alerts)
                .contains(
                        "penstock_disk_full",
                        "penstock_group_lost_messages",
                        "penstock_source_retained_wal_bytes",
                        "penstock_source_seen_age_seconds",
                        "penstock_source_uncovered_tables");
    }
}
