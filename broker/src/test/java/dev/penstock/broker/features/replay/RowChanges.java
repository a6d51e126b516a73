package dev.penstock.broker.features.replay;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random changes of three tables, as a database could make them. Groups select the first two. */
final class RowChanges {

    static final List<String> SELECTED = List.of("public.orders", "public.customers");

    private static final List<EventSubject> TABLES =
            List.of(Events.ORDERS, Events.CUSTOMERS, EventSubject.table("public", "ignored", List.of("id")));
    private static final long KEYS_OF_TABLE = 1_000_000;

    /** @param oldKey that which the row has left; else 0. Keys differ from table to table */
    record Change(int offset, int table, Action action, long key, long oldKey) {

        boolean isSelected() {
            return table < SELECTED.size();
        }

        boolean meets(Change other) {
            return table == other.table
                    && (action == Action.TRUNCATE
                            || other.action == Action.TRUNCATE
                            || has(other.key)
                            || has(other.oldKey));
        }

        private boolean has(long some) {
            return some != 0 && (some == key || some == oldKey);
        }

        /** @param rows the offset of each row's content */
        void applyTo(Map<Long, Integer> rows) {
            rows.remove(oldKey);
            if (action == Action.TRUNCATE) {
                rows.keySet().removeIf(row -> row / KEYS_OF_TABLE == table);
            } else if (action == Action.DELETE) {
                rows.remove(key);
            } else {
                rows.put(key, offset);
            }
        }
    }

    final List<Change> all = new ArrayList<>();

    private final Map<Long, Integer> rows = new HashMap<>();
    private final Random random;
    private final int keys;
    private final boolean isPlain;
    private SourcePosition last = SourcePosition.ORIGIN;

    /** @param isPlain true for no truncates and no changed keys */
    RowChanges(LocalLog log, Random random, int keys, boolean isPlain) {
        this.random = random;
        this.keys = keys;
        this.isPlain = isPlain;
        Events.open(log);
    }

    Map<Long, Integer> selectedRows() {
        Map<Long, Integer> selected = new HashMap<>(rows);
        selected.keySet().removeIf(row -> row / KEYS_OF_TABLE >= SELECTED.size());
        return selected;
    }

    Command.Append next(int count) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        for (int i = 0; i < count; i++) {
            Change change = draw();
            change.applyTo(rows);
            all.add(change);
            long lsn = 0x1000 + 0x100L * all.size();
            last = new SourcePosition(1, new Lsn(lsn), 0);
            boolean isTruncate = change.action == Action.TRUNCATE;
            byte[] id =
                    isTruncate ? ChangeEvent.ABSENT : ("{\"id\":" + change.key + "}").getBytes(StandardCharsets.UTF_8);
            batch.add(new ChangeEvent.Builder(last, change.action, TABLES.get(change.table))
                    .commitMicros(1_700_000_000_000_000L + lsn)
                    .keyHash(change.key)
                    .oldKeyHash(change.oldKey)
                    .barrier(isTruncate)
                    .record(id)
                    .key(id)
                    .build());
            batch.endTransaction(new Lsn(lsn + 0x80));
        }
        return new Command.Append(1, BatchCodec.encode(batch.build()));
    }

    private Change draw() {
        int table = random.nextInt(5) / 2;
        long key = table * KEYS_OF_TABLE + 1 + random.nextInt(keys);
        long other = table * KEYS_OF_TABLE + 1 + random.nextInt(keys);
        int dice = random.nextInt(200);
        if (dice == 0 && !isPlain) {
            return new Change(all.size(), table, Action.TRUNCATE, 0, 0);
        }
        if (!rows.containsKey(key)) {
            return new Change(all.size(), table, Action.INSERT, key, 0);
        }
        if (dice < 40 && !isPlain && !rows.containsKey(other)) {
            return new Change(all.size(), table, Action.UPDATE, other, key);
        }
        return new Change(all.size(), table, dice > 160 ? Action.DELETE : Action.UPDATE, key, 0);
    }
}
