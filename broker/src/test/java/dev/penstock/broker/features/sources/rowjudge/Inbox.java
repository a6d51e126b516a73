package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The messages and the dead letters of a reader, each with the change that has caused it. */
final class Inbox {
    /** Those of the native format are in the order of their arrival. */
    final List<Delivery> deliveries = new ArrayList<>();

    final List<JsonNode> withoutChange = new ArrayList<>();
    private final Map<Long, JsonNode> deadLetters = new HashMap<>();
    private final Set<Long> delivered = new HashSet<>();

    Inbox(Selection selection) {
        Ledger ledger = selection.ledger();
        Reader reader = selection.reader();
        for (JsonNode letter : reader.deadLetters) {
            ledger.atOffsetOf(letter)
                    .ifPresentOrElse(
                            change -> deadLetters.put(change.number(), letter), () -> withoutChange.add(letter));
        }
        switch (reader.wish.format()) {
            case NATIVE ->
                reader.messages.forEach(event ->
                        add(event, ledger.atOffsetOf(event).map(change -> new Delivery(change, event))));
            // A row with more columns fits fewer changes, so it chooses first.
            case ROW ->
                reader.messages.stream()
                        .sorted(Comparator.comparingInt(JsonNode::size).reversed())
                        .forEach(row -> add(
                                row,
                                (row.has(Delivery.DELETED) ? deleterOf(row, selection) : ledger.writerOf(row))
                                        .map(change -> Delivery.ofRow(change, row))));
        }
    }

    private void add(JsonNode message, Optional<Delivery> delivery) {
        delivery.ifPresentOrElse(
                one -> {
                    deliveries.add(one);
                    delivered.add(one.change().number());
                },
                () -> withoutChange.add(message));
    }

    /** A bare row may have only its key, which several deletes can share. It counts for one that the reader is to get, if there is one. */
    private Optional<Change> deleterOf(JsonNode row, Selection selection) {
        return selection.ledger().changes.stream()
                .filter(change -> selection.concerns(change) && !has(change))
                .filter(change -> change.isDelete() || selection.mayRemove(change))
                .filter(change -> identifies(row, change.before()))
                .min(Comparator.comparing((Change change) -> !fits(row, change.before()))
                        .thenComparing(change -> !selection.selects(change) && !selection.mustRemove(change)));
    }

    private static boolean identifies(JsonNode row, JsonNode before) {
        String name = row.hasNonNull(Column.VERSION.firstName()) ? Column.VERSION.firstName() : "id";
        return row.path(name).equals(before.path(name));
    }

    private static boolean fits(JsonNode row, JsonNode before) {
        return row.properties().stream()
                .allMatch(member -> member.getKey().equals(Delivery.DELETED)
                        || member.getValue().equals(before.path(member.getKey())));
    }

    /** Returns whether the reader has got the change, as a message or as a dead letter. */
    boolean has(Change change) {
        return delivered.contains(change.number()) || deadLetters.containsKey(change.number());
    }

    Optional<JsonNode> deadLetter(Change change) {
        return Optional.ofNullable(deadLetters.get(change.number()));
    }
}
