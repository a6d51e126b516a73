package dev.penstock.broker.http.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AuditTrailTest {

    private static final AuditQuery ALL = new AuditQuery(10, Optional.empty(), Optional.empty(), false);

    @TempDir
    private Path directory;

    private static AuditEntry entry(String object) {
        return new AuditEntry("", 200, "ops", "PATCH /v1/groups/{group}", object, "10.0.0.7", "9f0c");
    }

    /** Text of a client can neither end a line nor imitate one. */
    @Test
    void shouldKeepEachEntryOnOneLine() {
        String line = entry("a\r\n{\"at\":\u2028\u0085\u001b[2J\"}").line(Instant.EPOCH, "n1", 3);

        assertThat(line)
                .matches("[ -~]+")
                .startsWith("{\"at\":\"1970-01-01T00:00:00Z\",\"node\":\"n1\",\"outcome\":\"allowed\",\"status\":200")
                .contains("\"object\":\"a\\r\\n{\\\"at\\\":")
                .endsWith(",\"left_out\":3}");
    }

    @Test
    void shouldHaveItsEntriesAfterARestartAlsoOneThatCameInTheMiddle() throws IOException {
        try (AuditTrail before = new AuditTrail("n1", directory, Clock.systemUTC())) {
            before.add(entry("first"), AuditKind.ADMINISTRATIVE);
        }
        Files.writeString(directory.resolve("changes.jsonl"), "{\"at\":\"20", StandardOpenOption.APPEND);

        try (AuditTrail after = new AuditTrail("n1", directory, Clock.systemUTC())) {
            after.add(entry("second"), AuditKind.ADMINISTRATIVE);

            assertThat(after.newest(ALL).join())
                    .extracting(found -> found.get("object").asText())
                    .containsExactly("second", "first");
        }
    }

    /** A time without a fraction is shorter, and sorts otherwise as text. */
    @Test
    void shouldSortByTime() {
        List<ObjectNode> entries = Stream.of("2026-11-21T10:00:00Z", "2026-11-21T10:00:00.500Z", "2026-11-21T10:00:01Z")
                .map(at -> Json.trustedObject(("{\"at\":\"" + at + "\"}").getBytes(StandardCharsets.US_ASCII)))
                .toList();

        assertThat(AuditTrail.merged(entries, ALL)).containsExactly(entries.get(2), entries.get(1), entries.get(0));
    }

    @Test
    void shouldBeBounded() throws IOException {
        AuditFile file = new AuditFile(directory.resolve("some.jsonl"), 100);
        for (int i = 0; i < 1_000; i++) {
            file.append("line " + i);
        }

        assertThat(file.newestFirst()).startsWith("line 999", "line 998").hasSizeBetween(10, 25);
    }

    /** The entries are long, so that few of them fill both files of their kind. */
    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "TOKEN", "DENIAL"})
    void shouldKeepAdministrativeEntriesAmongManyOthers(AuditKind kind) {
        try (AuditTrail trail = new AuditTrail("n1", directory, Clock.systemUTC())) {
            trail.add(entry("before"), AuditKind.ADMINISTRATIVE);
            for (int i = 0; i < 40; i++) {
                trail.add(
                        new AuditEntry("", 201, "app" + i, "POST /", "x".repeat(60_000), "10.0.0." + i, "9f0c"), kind);
            }
            trail.add(entry("after"), AuditKind.ADMINISTRATIVE);

            assertThat(trail.newest(new AuditQuery(10, Optional.empty(), Optional.empty(), true))
                            .join())
                    .extracting(found -> found.get("object").asText())
                    .containsExactly("after", "before");
        }
    }
}
