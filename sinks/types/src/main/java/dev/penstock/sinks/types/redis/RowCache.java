package dev.penstock.sinks.types.redis;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps each row as a string of JSON. A key has a whole row or does not exist, because a reader can cope only with a miss. */
final class RowCache implements Structure {

    private final RedisConnection redis;
    private final CacheKeys keys;

    private final boolean storesBody;
    private final long ttlMillis;

    /** How far the keys of the truncate at this offset are deleted. */
    private String cursor = RedisConnection.START;

    private long truncateOffset = -1;

    /** @param storesBody whether the value is what the transform builds, in place of the row */
    RowCache(RedisConnection redis, CacheKeys keys, boolean storesBody, long ttlMillis) {
        this.redis = redis;
        this.keys = keys;

        this.storesBody = storesBody;
        this.ttlMillis = ttlMillis;
    }

    @Override
    public void check(List<SinkEvent> samples) {
        if (keys.expression().isEmpty()) {
            redis.rehearse(samples.stream()
                    .map(sample -> keys.startOf(sample.schema(), sample.table()) + "0")
                    .distinct()
                    .flatMap(key -> Stream.of(RedisCommand.of("SET", key, ""), delete(key), RedisCommand.of("SCAN", 0)))
                    .toList());
        }
    }

    /** Only the last state of each key is written, because nobody can see the others within a transaction. */
    @Override
    public Writes plan(List<SinkEvent> events, SinkBatch batch, boolean assumes) {
        if (events.get(0).action() == Action.TRUNCATE) {
            return truncate(events.get(0), batch.tables());
        }
        Map<String, RedisCommand> byKey = new LinkedHashMap<>();
        int planned = 0;
        try {
            while (planned < events.size() && events.get(planned).action() != Action.TRUNCATE) {
                add(events.get(planned), byKey);
                planned++;
            }
        } catch (InvalidEventException e) {
            if (planned == 0) {
                throw e;
            }
        }
        return new Writes(List.copyOf(byKey.values()), planned);
    }

    /** Deletes the keys of a table in many small transactions. */
    private Writes truncate(SinkEvent event, SourceTables tables) {
        if (keys.expression().isPresent()) {
            tables.reportStale("the cache may have former rows of " + TableName.text(event.schema(), event.table())
                    + " after a truncate, because the sink cannot find the keys of an expression; delete them");
            return new Writes(List.of(), 1);
        }
        if (!keys.ownsPrefix()) {
            String reason = TableName.text(event.schema(), event.table())
                    + " was truncated, and its keys stay in the cache, because others may use the same prefix;"
                    + " make the sink a mirror if nobody does";
            event.version()
                    .ifPresentOrElse(
                            table -> tables.invalidate(table, reason, SourceTables.Surplus.KEPT),
                            () -> tables.reportStale(reason));
            return new Writes(List.of(), 1);
        }
        List<RedisCommand> deletes = new ArrayList<>();
        cursor = redis.scan(
                truncateOffset == event.offset() ? cursor : RedisConnection.START,
                keys.startOf(event.schema(), event.table()),
                key -> deletes.add(delete(key)));
        truncateOffset = event.offset();
        return new Writes(deletes, cursor.equals(RedisConnection.START) ? 1 : 0);
    }

    private void add(SinkEvent event, Map<String, RedisCommand> byKey) {
        if (event.table().isEmpty() || event.action() == Action.SCHEMA) {
            return;
        }
        String key = keys.of(event);
        if (event.action() != Action.UPDATE) {
            byKey.put(key, event.action() == Action.DELETE ? delete(key) : set(key, event));
            return;
        }
        EventParts parts = new EventParts(event);
        // Unchanged values are read from the source, so an update lacks them only if its row is gone by now.
        RedisCommand write = parts.lacking().isEmpty() ? set(key, event) : delete(key);
        keys.former(parts).ifPresent(former -> byKey.put(former, delete(former)));
        byKey.put(key, write);
    }

    byte[] value(SinkEvent event) {
        return storesBody ? event.body() : new EventParts(event).wholeRecord().copy();
    }

    RedisCommand set(String key, SinkEvent event) {
        byte[] value = value(event);
        redis.requireLegalSize(value);
        return ttlMillis == 0
                ? RedisCommand.of("SET", key, value)
                : RedisCommand.of("SET", key, value, "PX", ttlMillis);
    }

    static RedisCommand delete(String key) {
        return RedisCommand.of("UNLINK", key);
    }
}
