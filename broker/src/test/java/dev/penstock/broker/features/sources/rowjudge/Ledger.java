package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The changes that the trigger has recorded, each with its event in the stream. Immutable. */
final class Ledger {
    final List<Change> changes;
    private final Map<Long, JsonNode> eventByNumber = new HashMap<>();
    private final Map<Long, Change> byOffset = new HashMap<>();
    private final Map<JsonNode, Change> byNewVersion = new HashMap<>();
    private final Map<JsonNode, Change> byOldVersion = new HashMap<>();

    /** Throws unless the stream has one event for each change, in the same order. */
    Ledger(List<Change> changes, List<JsonNode> events) {
        this.changes = changes;
        for (int i = 0; i < Math.max(changes.size(), events.size()); i++) {
            if (i >= changes.size() || i >= events.size() || !belongTogether(changes.get(i), events.get(i))) {
                throw new AssertionError("The trigger has %s, and the stream has %s."
                        .formatted(
                                i < changes.size() ? "the change " + changes.get(i) : "no more",
                                i < events.size() ? Violation.brief(events.get(i)) : "no more"));
            }
            Change change = changes.get(i);
            eventByNumber.put(change.number(), events.get(i));
            byOffset.put(offsetIn(events.get(i)), change);
            if (!change.isDelete()) {
                byNewVersion.put(version(change.after()), change);
            }
            if (!change.before().isMissingNode()) {
                byOldVersion.put(version(change.before()), change);
            }
        }
    }

    private static boolean belongTogether(Change change, JsonNode event) {
        return event.path("action").asText().equals(change.action())
                && event.at("/metadata/xid").asLong() == change.xid()
                && List.of(change.table(), change.partition())
                        .contains(event.at("/metadata/table").asText());
    }

    private static long offsetIn(JsonNode eventOrDeadLetter) {
        return Long.parseLong(eventOrDeadLetter.path("offset").asText());
    }

    private static JsonNode version(JsonNode row) {
        return row.path(Column.VERSION.firstName());
    }

    List<Change> changesOf(Table table) {
        return changes.stream()
                .filter(change -> change.table().equals(table.name()))
                .toList();
    }

    JsonNode event(Change change) {
        return Objects.requireNonNull(eventByNumber.get(change.number()));
    }

    long offset(Change change) {
        return offsetIn(event(change));
    }

    Optional<Change> atOffsetOf(JsonNode eventOrDeadLetter) {
        return Optional.ofNullable(byOffset.get(offsetIn(eventOrDeadLetter)));
    }

    /** Returns the change that has written this version of a row. */
    Optional<Change> writerOf(JsonNode row) {
        return Optional.ofNullable(byNewVersion.get(version(row)));
    }

    /** Returns the later changes of the same row, through changes of its key and up to its delete. */
    List<Change> after(Change change) {
        List<Change> later = new ArrayList<>();
        Change next = byOldVersion.get(version(change.after()));
        while (next != null) {
            later.add(next);
            next = byOldVersion.get(version(next.after()));
        }
        return later;
    }
}
