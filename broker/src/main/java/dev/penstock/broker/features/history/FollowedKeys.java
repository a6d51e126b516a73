package dev.penstock.broker.features.history;

import dev.penstock.broker.features.history.HistoryCursor.Followed;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that one pass over the log, from new to old, searches for: the typed one, and those that its row had before and after.
 * A later key shows only when its events have been passed, so the search then has to begin again. One thread.
 */
final class FollowedKeys {

    /** All followed keys together, because they are part of a URL. */
    private static final int MAX_CHARACTERS = 2_000;

    private final TypedKey typed;
    private final List<Followed> followed;
    private final Map<List<String>, Optional<Map<String, String>>> typedByColumns = new HashMap<>();
    private boolean learnedLaterKey;

    /** Once a row with the typed key was met, an older row that gave this key up is not followed to its later keys. */
    private boolean metTypedKey;

    FollowedKeys(TypedKey typed, List<Followed> followed) {
        this.typed = typed;
        this.followed = new ArrayList<>(followed);
    }

    List<Followed> followed() {
        return List.copyOf(followed);
    }

    /** Whether the events that were passed would be judged differently now. */
    boolean hasLearnedLaterKey() {
        return learnedLaterKey;
    }

    Optional<Map<String, String>> typed(List<String> columns) {
        return typedByColumns.computeIfAbsent(columns, typed::of);
    }

    /** Returns all keys that are searched for in a table with these key columns. */
    List<Map<String, String>> all(List<String> columns) {
        return Stream.concat(typed(columns).stream(), followed.stream().map(Followed::key))
                .toList();
    }

    /** Returns how the event relates to the row. */
    KeyIndex.Match match(KeyIndex index, RowChange change) {
        KeyIndex.Match now =
                typedMatch(index, change, change.key(), change.event().keyHash());
        boolean same = now == KeyIndex.Match.SAME
                || followedAs(change.key(), change.offset()).isPresent()
                || leavesKey(index, change);
        return same ? KeyIndex.Match.SAME : now;
    }

    /** Learns the row's other keys from one of its events. */
    void follow(KeyIndex index, RowChange change) {
        long offset = change.offset();
        boolean isTyped = typedMatch(index, change, change.key(), change.event().keyHash()) == KeyIndex.Match.SAME;
        Optional<Followed> as = followedAs(change.key(), offset);
        metTypedKey |= isTyped;
        if (!isTyped && as.isEmpty()) {
            learnedLaterKey |= !metTypedKey
                    && offset > 0
                    && add(new Followed(RowChange.texts(change.key()), offset, Long.MAX_VALUE));
            return;
        }
        if (change.action() != Action.INSERT && change.previousKey().isEmpty()) {
            return;
        }
        if (!isTyped && as.get().isLater()) {
            if (offset > as.get().from() && !leavesKey(index, change)) {
                // Another row got this key here, so the row that is followed had lost it before.
                followed.removeIf(one -> one.from() > offset);
                followed.set(
                        followed.indexOf(as.get()),
                        new Followed(as.get().key(), as.get().from(), offset));
                learnedLaterKey = true;
            }
            return;
        }
        as.filter(one -> !one.isLater()).ifPresent(followed::remove);
        if (!leavesKey(index, change)) {
            change.previousKey().ifPresent(key -> add(new Followed(RowChange.texts(key), 0, offset)));
        }
    }

    /** Whether the event changes a key that is searched for into another. */
    private boolean leavesKey(KeyIndex index, RowChange change) {
        return change.previousKey()
                .filter(key -> typedMatch(index, change, key, change.event().oldKeyHash()) == KeyIndex.Match.SAME
                        || followedAs(key, change.offset()).isPresent())
                .isPresent();
    }

    private KeyIndex.Match typedMatch(KeyIndex index, RowChange change, Map<String, byte[]> stored, long hash) {
        return typed(change.event().subject().keyColumns())
                .map(key -> index.match(key, stored, hash))
                .orElse(KeyIndex.Match.OTHER);
    }

    private Optional<Followed> followedAs(Map<String, byte[]> stored, long offset) {
        return followed.stream()
                .filter(one -> one.covers(offset) && one.key().equals(RowChange.texts(stored)))
                .findFirst();
    }

    private boolean add(Followed key) {
        return followed.size() < HistoryCursor.MAX_ITEMS
                && followed.toString().length() + key.toString().length() <= MAX_CHARACTERS
                && followed.add(key);
    }
}
