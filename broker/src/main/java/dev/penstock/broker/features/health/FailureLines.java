package dev.penstock.broker.features.health;

import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The code and the sentence of a failure among the status lines. They have a line of their own beside the one with the whole
 * text. Without that line, all of the text counts as foreign. Pure.
 */
final class FailureLines {

    private static final String PREFIX = "failure.";

    private FailureLines() {}

    /** @param key that of the line with the whole text */
    static void write(Map<String, String> lines, String key, Failure failure) {
        String code = failure.code().name();
        lines.put(
                PREFIX + key,
                KeyValueLines.joined(failure.hasForeignText() ? List.of(code, failure.sentence()) : List.of(code)));
    }

    static Failure read(Map<String, String> lines, String key, String whole) {
        return Optional.ofNullable(lines.get(PREFIX + key))
                .map(line -> KeyValueLines.parted(line, 1))
                .map(values -> new Failure(
                        LeaderAlerts.known(Failure.Code.values(), values.get(0), Failure.Code.OTHER),
                        values.size() > 1 ? values.get(1) : whole,
                        whole))
                .orElseGet(() -> Failure.foreign(whole));
    }
}
