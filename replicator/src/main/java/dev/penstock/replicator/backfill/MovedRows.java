package dev.penstock.replicator.backfill;

import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rows that a backfill has to read by their keys, because an update has changed their key and may have moved them behind the cursor. A reader
 * that takes no updates would never get them otherwise. One thread at a time.
 */
final class MovedRows {
    private static final int MAX_BYTES = 16 << 20;

    /** The size of an entry without its key. */
    private static final int ENTRY_BYTES = 200;

    /** @param offset the update is at this stored offset or later */
    record Move(String key, long number, long offset) {

        /** Returns the text of each column, without those whose JSON does not tell it: arrays, objects and text with replaced bytes. */
        Map<String, String> values() {
            Map<String, String> values = new HashMap<>();
            JsonSlice.of(key).forEachMember((column, value) -> {
                if (!value.isArray() && !value.isObject() && value.text().indexOf('\ufffd') < 0) {
                    values.put(column, value.text());
                }
            });
            return values;
        }
    }

    private final Map<String, Move> byKey = new LinkedHashMap<>();
    private long count;
    private long bytes;
    private boolean isIncomplete;

    /** Finds those that the log has from a stored offset on. */
    static MovedRows since(long from, TableName table, BackfillLog log) {
        MovedRows moved = new MovedRows();
        Predicate<EventSubject> isOfTable = subject ->
                subject.schema().equals(table.schema()) && subject.name().equals(table.table());
        for (long offset = from, end = log.endOffset(); offset < end && !moved.isIncomplete; ) {
            BackfillLog.Batch batch = log.batchAt(offset).orElse(null);
            if (batch == null) {
                moved.isIncomplete = true;
                break;
            }
            if (batch.header().groupId() == 0
                    && batch.header().subjects().stream().anyMatch(isOfTable)) {
                EventBatch events = batch.events().apply(size -> {});
                IntStream.range(0, events.size())
                        .filter(i -> events.columns().action(i) == Action.UPDATE)
                        .mapToObj(events::event)
                        .filter(update -> isOfTable.test(update.subject()) && changesKey(update))
                        .forEach(update -> moved.add(update.key(), batch.baseOffset()));
            }
            offset = batch.endOffset();
        }
        return moved;
    }

    private static boolean changesKey(ChangeEvent update) {
        return update.changes().length > 0
                && !Collections.disjoint(
                        JsonSlice.of(update.changes()).members().keySet(),
                        update.subject().keyColumns());
    }

    void add(byte[] key, long offset) {
        add(text(key), offset);
    }

    private void add(String key, long offset) {
        if (!isIncomplete && byKey.put(key, new Move(key, count++, offset)) == null) {
            bytes += key.length() + ENTRY_BYTES;
            isIncomplete = bytes > MAX_BYTES;
        }
    }

    void addAll(MovedRows others) {
        isIncomplete |= others.isIncomplete;
        others.byKey.values().forEach(move -> add(move.key, move.offset));
    }

    boolean has(byte[] key) {
        return byKey.containsKey(text(key));
    }

    int size() {
        return byKey.size();
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Returns whether some are unknown, because there were too many or retention has deleted their events. */
    boolean isIncomplete() {
        return isIncomplete;
    }

    List<Move> first(int limit) {
        return byKey.values().stream().limit(limit).toList();
    }

    /** Removes the rows that are sent, and those that were looked for, unless a row has moved to their key again. */
    void remove(List<ChangeEvent> sent, List<Move> lookedFor) {
        lookedFor.forEach(this::remove);
        for (int i = 0; i < sent.size() && !byKey.isEmpty(); i++) {
            Optional.ofNullable(byKey.get(text(sent.get(i).key()))).ifPresent(this::remove);
        }
    }

    private void remove(Move move) {
        if (byKey.remove(move.key, move)) {
            bytes -= move.key.length() + ENTRY_BYTES;
        }
    }

    OptionalLong firstOffset() {
        return byKey.values().stream().mapToLong(Move::offset).min();
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }
}
