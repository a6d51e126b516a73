package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of which a replay repeats events, by the hashes in the index of their batches. A later event that meets one of them has to be
 * repeated too, and so its other keys join them. A whole table counts as repeated after a truncate, after a {@link KeyMigration}, and when
 * {@link #MAX_KEYS} is reached. So it does if the range has rows without hashes, as soon as any row of the table is updated or deleted, and
 * after a repeated update or delete of a row without a key, because a consumer may find that row by fewer than all its values. One thread.
 */
public final class RepeatedRows {

    /** They take at most 24 bytes each. */
    public static final int MAX_KEYS = 2_000_000;

    private static final class Table {
        final Keys keys = new Keys();
        boolean isWhole;

        /** Whether the range has rows that no hash identifies. */
        boolean hasUnknownRows;

        /** What the hashes of its last event depend on. */
        List<Object> hashed = List.of();

        /** The rows of the range that have not been counted as changed. */
        long uncounted;
    }

    private final int maxKeys;
    private final Map<Long, Table> bySubject = new HashMap<>();
    private final Map<Integer, Table> byId = new HashMap<>();
    private final Map<Integer, List<Object>> hashedByVersion = new HashMap<>();

    /** The keys of deletes that may be the first half of a move between partitions. */
    private final Keys moves = new Keys();

    private int keys;
    private long changed;

    /** @param maxKeys 0 for a caller that asks only about migrations */
    public RepeatedRows(int maxKeys) {
        this.maxKeys = maxKeys;
    }

    /** Returns the number of rows that a repetition of the range alone would leave in an old state. Beyond the limit it is an estimate. */
    public long changed() {
        return changed;
    }

    /** Returns whether the keys of the event cannot be compared with those of the last one of its table. */
    public boolean followsMigration(LogBatch batch, int i, KeyOrder row) {
        Table table = find(batch, i, row);
        return table != null && !isUnrelated(batch, i, row, table) && !table.hashed.equals(hashed(batch, i));
    }

    /** Notes an event of the range. */
    public void add(LogBatch batch, int i, KeyOrder row) {
        if (isOfRows(batch, i)) {
            Table table = open(batch, i, row);
            table.hasUnknownRows |= isUnknown(row);
            boolean isKnown = table.keys.has(row.key()) || table.keys.has(row.oldKey());
            table.uncounted += (isKnown && !appendsRow(batch, i)) || row.isBarrier() ? 0 : 1;
            table.isWhole |= row.isBarrier() || changesKeylessRow(batch, i, row);
            keep(table, row, false);
        }
    }

    /** Takes an event after the range, and returns whether it has to be repeated. */
    public boolean follow(LogBatch batch, int i, KeyOrder row) {
        if (!isOfRows(batch, i)) {
            return false;
        }
        Table found = find(batch, i, row);
        if (found == null ? !moves.has(row.thirdKey()) : isUnrelated(batch, i, row, found)) {
            return false;
        }

        Table table = open(batch, i, row);
        table.isWhole |= table.hasUnknownRows && !addsRow(batch, i);
        boolean isKnown = table.keys.has(row.key()) || table.keys.has(row.oldKey());
        if (!isKnown && !table.isWhole && !row.isBarrier() && !moves.has(row.thirdKey())) {
            return false;
        }
        if (row.isBarrier()) {
            changed += table.uncounted;
            table.uncounted = 0;
            table.isWhole = true;
        } else if (table.isWhole && appendsRow(batch, i)) {
            changed++;
        } else if (isKnown ? !table.keys.isMarked(row.key()) && !table.keys.isMarked(row.oldKey()) : table.isWhole) {
            changed++;
            table.uncounted = Math.max(0, table.uncounted - (isKnown ? 1 : 0));
        }
        table.isWhole |= changesKeylessRow(batch, i, row);
        keep(table, row, true);
        return true;
    }

    /** An insert without a key is a row of its own, even if the table has an equal one. */
    private static boolean appendsRow(LogBatch batch, int i) {
        return batch.columns().keyHash(i) == 0 && batch.columns().action(i) == Action.INSERT;
    }

    private static boolean changesKeylessRow(LogBatch batch, int i, KeyOrder row) {
        return batch.columns().keyHash(i) == 0 && !isUnknown(row) && !addsRow(batch, i);
    }

    private static boolean isUnknown(KeyOrder row) {
        return row.key() == 0 && row.oldKey() == 0;
    }

    private static boolean addsRow(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.INSERT || batch.columns().action(i) == Action.READ;
    }

    /** A new row without a hash changes none of the range, so a table that only grows is not repeated, whatever its migrations are. */
    private static boolean isUnrelated(LogBatch batch, int i, KeyOrder row, Table table) {
        return isUnknown(row) && addsRow(batch, i) && !table.isWhole;
    }

    private static boolean isOfRows(LogBatch batch, int i) {
        EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
        return subject.kind() == EventSubject.Type.TABLE && batch.columns().action(i) != Action.SCHEMA;
    }

    private void keep(Table table, KeyOrder row, boolean isCounted) {
        if (keys >= maxKeys) {
            table.isWhole |= !table.keys.has(row.key());
        } else if (!row.isBarrier()) {
            keys += table.keys.add(row.key()) + table.keys.add(row.oldKey()) + moves.add(row.thirdKey());
        }
        if (isCounted) {
            table.keys.mark(row.key());
            table.keys.mark(row.oldKey());
        }
    }

    /** A renamed table keeps its id, and one that replaces another takes its name. */
    private @Nullable Table find(LogBatch batch, int i, KeyOrder row) {
        Table named = bySubject.get(row.subject());
        return named != null
                ? named
                : batch.version(i).map(version -> byId.get(version.tableId())).orElse(null);
    }

    private Table open(LogBatch batch, int i, KeyOrder row) {
        Table found = find(batch, i, row);
        Table table = found == null ? new Table() : found;
        List<Object> hashed = hashed(batch, i);
        if (found == null || !table.hashed.equals(hashed)) {
            table.isWhole |= found != null;
            table.hashed = hashed;
            bySubject.put(row.subject(), table);
            batch.version(i).ifPresent(version -> byId.put(version.tableId(), table));
        }
        return table;
    }

    private List<Object> hashed(LogBatch batch, int i) {
        TableVersion version = batch.version(i).orElse(null);
        return version == null
                ? List.of()
                : hashedByVersion.computeIfAbsent(version.number(), _ -> KeyMigration.hashed(version));
    }

    /** A set of hashes with a mark for each, by open addressing. It ignores the hash 0. */
    private static final class Keys {
        private long[] slots = new long[16];
        private boolean[] marks = new boolean[16];
        private int size;

        boolean has(long key) {
            return key != 0 && slots[slotOf(key)] == key;
        }

        boolean isMarked(long key) {
            return has(key) && marks[slotOf(key)];
        }

        void mark(long key) {
            marks[slotOf(key)] |= has(key);
        }

        /** Returns by how many the set has grown. */
        int add(long key) {
            if (key == 0 || has(key)) {
                return 0;
            }
            slots[slotOf(key)] = key;
            if (++size > slots.length / 4 * 3) {
                grow();
            }
            return 1;
        }

        private void grow() {
            long[] oldSlots = slots;
            boolean[] oldMarks = marks;
            slots = new long[2 * oldSlots.length];
            marks = new boolean[slots.length];
            for (int i = 0; i < oldSlots.length; i++) {
                if (oldSlots[i] != 0) {
                    int slot = slotOf(oldSlots[i]);
                    slots[slot] = oldSlots[i];
                    marks[slot] = oldMarks[i];
                }
            }
        }

        private int slotOf(long key) {
            int slot = Long.hashCode(key) & (slots.length - 1);
            while (slots[slot] != 0 && slots[slot] != key) {
                slot = (slot + 1) & (slots.length - 1);
            }
            return slot;
        }
    }
}
