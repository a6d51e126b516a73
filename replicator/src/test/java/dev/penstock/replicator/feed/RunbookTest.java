package dev.penstock.replicator.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The runbook has every code that a source may show. */
class RunbookTest {

    private static final Pattern FAULT = Pattern.compile("(?:SourceFault\\.\\w+|[^\\w.]retry)\\(\\s*\"(\\w+)\"");

    /** Codes that are no state of a source: of its own end, of a response to a request, of the doctor, and of a sink's query. */
    private static final Set<String> NO_STATE =
            Set.of("closed", "not_stopped", "too_large", "no_round_trip", "standby_detached", "table_altered");

    @Test
    void shouldHaveEachCodeOfASource() throws IOException {
        Set<String> codes = new TreeSet<>();
        try (var files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Matcher fault = FAULT.matcher(Files.readString(file));
                while (fault.find()) {
                    codes.add(fault.group(1));
                }
            }
        }
        codes.removeAll(NO_STATE);
        assertThat(codes).hasSizeGreaterThan(20);

        String runbook = Files.readString(Path.of("../docs/production/runbook.md"));

        assertThat(codes).allSatisfy(code -> assertThat(runbook).contains("`" + code + "`"));
    }
}
