package dev.penstock.expressions.formats;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.Action;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The members of an event's native JSON. One that the event lacks is null. Immutable. */
final class NativeEvent {

    private final Map<String, JsonSlice> members;
    private final Map<String, JsonSlice> metadata;

    NativeEvent(byte[] json) {
        this.members = JsonSlice.of(json).members();
        this.metadata = member("metadata").members();
    }

    /** Reads only as far as the action, which precedes the row. */
    static boolean isGap(byte[] json) {
        return JsonSlice.of(json).member("action").text().equals(Action.GAP.word());
    }

    JsonSlice member(String name) {
        return members.getOrDefault(name, JsonSlice.NULL);
    }

    JsonSlice metadata(String name) {
        return metadata.getOrDefault(name, JsonSlice.NULL);
    }

    /** Returns the columns whose values are too large for the record. */
    Set<String> omitted() {
        return Omissions.of(metadata(Omissions.MEMBER)).record().keySet();
    }

    /** Returns the changed columns whose old values the reader does not get. */
    List<String> withheld() {
        return metadata(WithheldChanges.MEMBER).texts();
    }

    /** Returns the unchanged columns whose values the record lacks. */
    List<String> lacking() {
        List<String> unchanged = member("unchanged").texts();
        Set<String> present =
                unchanged.isEmpty() ? Set.of() : member("record").members().keySet();
        return unchanged.stream().filter(column -> !present.contains(column)).toList();
    }

    Action action() {
        return Action.valueOf(member("action").text().toUpperCase(Locale.ROOT));
    }

    /** Returns the schema or the table, which is empty for a message or a gap. */
    String name(String part) {
        return metadata(part).isNull() ? "" : metadata(part).text();
    }

    /** Reads the usual form by its places, because {@link Instant#parse} would be a sixth of the work on a message. */
    Instant committed() {
        String text = metadata("commit_timestamp").text();
        if (text.length() != "2026-01-01T00:00:00.000000Z".length()) {
            return Instant.parse(text);
        }
        return LocalDate.of(digits(text, 0, 4), digits(text, 5, 2), digits(text, 8, 2))
                .atTime(digits(text, 11, 2), digits(text, 14, 2), digits(text, 17, 2), digits(text, 20, 6) * 1_000)
                .toInstant(ZoneOffset.UTC);
    }

    private static int digits(String text, int from, int count) {
        return Integer.parseInt(text, from, from + count, 10);
    }
}
