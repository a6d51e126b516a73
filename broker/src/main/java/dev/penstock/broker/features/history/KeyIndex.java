package dev.penstock.broker.features.history;

import dev.penstock.broker.http.Json;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Computes the hashes under which the index of a batch has the rows of one table. Immutable.
 *
 * @param order the columns of the key in the order of the table, in which the replicator hashes them
 */
record KeyIndex(KeyHash hash, List<String> order) {

    /** With more combinations of spellings, comparing the keys of all events is cheaper. */
    private static final int MAX_HASHES = 4_096;

    /** How the key of an event relates to a key that is searched for. */
    enum Match {
        SAME,
        /** It differs only in case, padding or zeros, and the log does not show that the column's type ignores these. */
        SIMILAR,
        OTHER
    }

    /** Learns the order of the columns from an event of the table. */
    static KeyIndex of(RowChange sample) {
        EventSubject table = sample.event().subject();
        return new KeyIndex(
                new KeyHash(table.schema(), table.name()),
                JsonSlice.of(sample.event().record()).members().keySet().stream()
                        .filter(sample.key()::containsKey)
                        .toList());
    }

    /** False if the event's hash does not come from its key, as when the replica identity is another index. */
    boolean explains(RowChange change) {
        return change.key().keySet().equals(Set.copyOf(order))
                && hashes(RowChange.texts(change.key()))
                        .filter(found -> found.contains(change.event().keyHash()))
                        .isPresent();
    }

    /** Returns every hash that the key may have; empty if there are too many. */
    Optional<Set<Long>> hashes(Map<String, String> key) {
        return combine(column -> Spellings.all(key.getOrDefault(column, "")));
    }

    /** @param storedHash of the stored key, which shows whether a column ignores case, padding or zeros */
    Match match(Map<String, String> searched, Map<String, byte[]> stored, long storedHash) {
        if (!searched.keySet().equals(stored.keySet())) {
            return Match.OTHER;
        }
        Map<String, Set<String>> equalIfHashed = new HashMap<>();
        for (Map.Entry<String, byte[]> column : stored.entrySet()) {
            String typed = searched.getOrDefault(column.getKey(), "");
            String json = new String(column.getValue(), StandardCharsets.UTF_8);
            if (!Spellings.shown(typed).contains(json)) {
                Set<String> common = Spellings.compared(typed);
                common.retainAll(Spellings.compared(Json.textOf(column.getValue())));
                if (common.isEmpty()) {
                    return Match.OTHER;
                }
                common.remove(json);
                equalIfHashed.put(column.getKey(), common);
            }
        }
        boolean same = equalIfHashed.isEmpty()
                || combine(column ->
                                equalIfHashed.getOrDefault(column, Spellings.all(searched.getOrDefault(column, ""))))
                        .filter(found -> found.contains(storedHash))
                        .isPresent();
        return same ? Match.SAME : Match.SIMILAR;
    }

    private Optional<Set<Long>> combine(Function<String, Set<String>> spellings) {
        List<String> keys = List.of("");
        for (String column : order) {
            Set<String> values = spellings.apply(column);
            if (keys.size() * values.size() > MAX_HASHES) {
                return Optional.empty();
            }
            String name = Spellings.quoted(column) + ":";
            keys = keys.stream()
                    .flatMap(before ->
                            values.stream().map(value -> before + (before.isEmpty() ? "" : ",") + name + value))
                    .toList();
        }
        return Optional.of(keys.stream()
                .map(members -> ("{" + members + "}").getBytes(StandardCharsets.UTF_8))
                .map(json -> hash.of(json, 0, json.length))
                .collect(Collectors.toSet()));
    }
}
