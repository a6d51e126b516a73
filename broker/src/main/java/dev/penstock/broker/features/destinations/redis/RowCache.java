package dev.penstock.broker.features.destinations.redis;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.Action;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps each row as a string of JSON. A key has a whole row or does not exist, because a reader can cope only with a miss. */
final class RowCache implements Structure {

    private final RedisConnection redis;
    private final CacheKeys keys;
    private final CacheTables tables;
    private final boolean storesBody;
    private final long ttlMillis;

    /** @param storesBody whether the value is what the transform builds, in place of the row */
    RowCache(RedisConnection redis, CacheKeys keys, boolean storesBody, long ttlMillis) {
        this.redis = redis;
        this.keys = keys;
        this.tables = new CacheTables(redis, keys);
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
    public Writes plan(List<SinkEvent> events, SinkBatch batch) {
        if (concernsTable(events.get(0))) {
            return tables.plan(events.get(0), batch.tables());
        }
        Map<String, RedisCommand> byKey = new LinkedHashMap<>();
        int planned = 0;
        try {
            while (planned < events.size() && !concernsTable(events.get(planned))) {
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

    private static boolean concernsTable(SinkEvent event) {
        return event.action() == Action.TRUNCATE || event.action() == Action.SCHEMA;
    }

    private void add(SinkEvent event, Map<String, RedisCommand> byKey) {
        if (event.table().isEmpty()) {
            return;
        }
        String key = keys.of(event);
        if (event.action() != Action.UPDATE) {
            byKey.put(key, event.action() == Action.DELETE ? delete(key) : set(key, event));
            return;
        }
        EventParts parts = new EventParts(event);
        // Unchanged values are read from the source, so an update lacks them only if its row is gone by now.
        RedisCommand write = parts.get("unchanged").texts().isEmpty() ? set(key, event) : delete(key);
        keys.former(parts).ifPresent(former -> byKey.put(former, delete(former)));
        byKey.put(key, write);
    }

    private RedisCommand set(String key, SinkEvent event) {
        byte[] value =
                storesBody ? event.body() : new EventParts(event).wholeRecord().copy();
        redis.requireLegalSize(value);
        return ttlMillis == 0
                ? RedisCommand.of("SET", key, value)
                : RedisCommand.of("SET", key, value, "PX", ttlMillis);
    }

    private static RedisCommand delete(String key) {
        return RedisCommand.of("UNLINK", key);
    }

    @Override
    public void reportLoss(long offset, SourceTables source) {
        source.reportStale("Redis has lost writes that it had confirmed; "
                + (offset == 0 ? "start a backfill for the sink" : "seek the sink to the offset " + offset));
    }
}
