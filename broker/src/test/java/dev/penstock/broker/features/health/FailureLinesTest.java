package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.Alert;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.storage.model.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailureLinesTest {

    private static final Failure QUOTING =
            Failure.of("any, words").quoting(" and private").coded(Failure.Code.VALUES_NOT_OMITTED);

    private static Map<String, String> passedOn(Map<String, String> lines, boolean withoutSentences) {
        lines.keySet().removeIf(key -> withoutSentences && key.startsWith("failure."));
        return KeyValueLines.decode(KeyValueLines.encode(lines));
    }

    private static Failure asAlert(String code, Failure summary, boolean withoutSentences) {
        Alert alert = new Alert(code, Severity.WARNING, Subject.source("s"), 0, summary, "Fix.");
        Map<String, String> lines = new LinkedHashMap<>();
        new LeaderAlerts(new AlertList("n1", List.of(alert)), List.of(), 1, 0).write(lines, 0);
        return LeaderAlerts.read(passedOn(lines, withoutSentences), 0)
                .orElseThrow()
                .list()
                .alerts()
                .get(0)
                .summary();
    }

    private static Failure asSource(Failure detail, boolean withoutSentences) {
        SourceProgress progress =
                new SourceProgress("stopped", "event_too_large", "0/1", "0/1", 0, 1, List.of(), detail);
        Map<String, String> lines = new LinkedHashMap<>();
        SourceLine.write(lines, "s", new SourceReport(progress, SourceMeasures.UNKNOWN, Map.of()));
        return SourceLine.read(passedOn(lines, withoutSentences))
                .get("s")
                .progress()
                .detail();
    }

    @Test
    void shouldBringAFailureToAnotherNodeInItsParts() {
        for (Failure failure : List.of(QUOTING, Failure.foreign("private"), Failure.of("ours"), Failure.NONE)) {
            assertThat(asAlert("of_the_future", failure, false)).isEqualTo(failure);
            assertThat(asSource(failure, false)).isEqualTo(failure);
        }
    }

    @Test
    void shouldWithholdWhatHasNoSentenceOfItsOwn() {
        assertThat(List.of(asAlert("sink_held", QUOTING, true), asSource(QUOTING, true)))
                .allSatisfy(read -> {
                    assertThat(read.whole()).isEqualTo("any, words and private");
                    assertThat(read.safe()).doesNotContain("private");
                });
    }
}
