package dev.penstock.sinks.types.redis;

import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.queues.SinkFailure;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.OpenRanges;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.JsonSyntax;
import dev.penstock.storage.kv.KeyReader.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and corrects a cache for a comparison. A target is the beginning of a table's keys, and an id is a whole key. For one thread. */
final class CacheCopy implements Copy {
    private static final String ANY_KEY = "*";
    private static final long READ_BYTES = 4 << 20;

    /** Redis looks at all its keys for a prefix. With more than about a million, only a whole listing tells that it has none. */
    private static final int MAX_QUICK_STEPS = 200;

    private final RedisSettings settings;
    private final CacheKeys keys;
    private final Function<RedisConnection, RowCache> caches;
    private @Nullable RedisConnection connection;

    CacheCopy(RedisSettings settings, CacheKeys keys, Function<RedisConnection, RowCache> caches) {
        this.settings = settings;
        this.keys = keys;
        this.caches = caches;
    }

    @Override
    public String identity() {
        return call(redis ->
                        redis.info().getOrDefault("run_id", settings.servers().toString())) + "/"
                + settings.servers().path().replaceFirst("^0+", "");
    }

    @Override
    public Optional<String> home(SinkEvent sample) {
        return Optional.of(target(sample));
    }

    @Override
    public String target(SinkEvent event) {
        return lists() ? keys.startOf(event.schema(), event.table()) : ANY_KEY;
    }

    @Override
    public boolean isEmpty(String target) {
        List<String> found = new ArrayList<>();
        return scan(target, found::add, step -> found.isEmpty() && step < MAX_QUICK_STEPS) && found.isEmpty();
    }

    @Override
    public String signature(String target) {
        return call(redis -> {
            RedisReply reply = redis.call("GET", signatureKey(target));
            reply.requireSuccess();
            return reply.text();
        });
    }

    @Override
    public void sign(String target, String signature) {
        boolean unused = call(redis -> {
            redis.call("SET", signatureKey(target), signature).requireSuccess();
            return true;
        });
    }

    /** Nothing tells which keys an expression gives, so the name of the sink stands for them. */
    private String signatureKey(String target) {
        return lists() ? "penstock:signature:" + target : settings.positionKey() + ":signature";
    }

    @Override
    public boolean lists() {
        return keys.expression().isEmpty();
    }

    @Override
    public List<Row> rows(List<SinkEvent> events) {
        RowCache cache = call(caches);
        return events.stream()
                .map(event -> new Row(
                        event, new Place(home(event).orElseThrow(), keys.of(event)), digests(cache.value(event))))
                .toList();
    }

    /** A new column that is null in all rows is not written to the keys that exist. */
    private static Map<String, Long> digests(byte[] value) {
        Map<String, Long> digests = new HashMap<>();
        JsonSlice json = JsonSlice.of(value);
        if (!JsonSyntax.isValue(value, 0, value.length) || !json.isObject()) {
            return Map.of("value", Digests.fingerprint(value));
        }
        json.forEachMember((name, member) -> {
            if (!member.isNull()) {
                digests.put(name, Digests.fingerprint(member.copy()));
            }
        });
        return digests;
    }

    /** Asks for the sizes first, because an outdated value can be far larger than its row. */
    @Override
    public Map<Place, Map<String, Long>> stored(List<Row> rows) {
        return call(redis -> {
            Map<Place, Map<String, Long>> stored = new HashMap<>();
            List<RedisReply> sizes = each(redis, "STRLEN", rows);
            List<Row> page = new ArrayList<>();
            long bytes = 0;
            for (int i = 0; i < rows.size(); i++) {
                long size = sizes.get(i).isError() ? 0 : sizes.get(i).number();
                if (size > 0 && size <= 8 * READ_BYTES) {
                    page.add(rows.get(i));
                    bytes += size;
                }
                if (bytes >= READ_BYTES || i == rows.size() - 1) {
                    Iterator<RedisReply> values = each(redis, "GET", page).iterator();
                    page.forEach(
                            row -> stored.put(row.place(), digests(values.next().bytes())));
                    page.clear();
                    bytes = 0;
                }
            }
            return stored;
        });
    }

    private static List<RedisReply> each(RedisConnection redis, String command, List<Row> rows) {
        return redis.pipeline(rows.stream()
                .map(row -> RedisCommand.of(command, row.place().id()))
                .toList());
    }

    @Override
    public void list(String target, Optional<OpenRanges> within, Consumer<String> ids) {
        boolean unused = scan(
                target,
                id -> {
                    if (within.isEmpty()
                            || within.get()
                                    .contains(partitionKey(
                                            id.substring(target.length()),
                                            within.get().indexInKey()))) {
                        ids.accept(id);
                    }
                },
                step -> true);
    }

    private static String partitionKey(String values, int index) {
        String[] all = values.split(":", -1);
        if (index < 0 || index >= all.length) {
            throw new OpenRanges.Undecided();
        }
        return all[index].replace("%3A", ":").replace("%25", "%");
    }

    /** Returns whether it has come to the end. */
    private boolean scan(String target, Consumer<String> ids, IntPredicate goesOn) {
        String cursor = RedisConnection.START;
        for (int step = 0; goesOn.test(step); step++) {
            String from = cursor;
            cursor = call(redis -> redis.scan(from, target, ids));
            if (cursor.equals(RedisConnection.START)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void repair(Supplier<Repair> wanted) {
        settings.writes().lock();
        try {
            Repair repair = wanted.get();
            RowCache cache = call(caches);
            List<RedisReply> unused = call(redis -> redis.transaction(Stream.concat(
                            repair.deletes().stream().map(place -> RowCache.delete(place.id())),
                            repair.writes().stream()
                                    .map(row -> cache.set(row.place().id(), row.event())))
                    .toList()));
        } finally {
            settings.writes().unlock();
        }
    }

    private <T> T call(Function<RedisConnection, T> request) {
        try {
            connection = connection == null ? settings.connect() : connection;
            return request.apply(connection);
        } catch (SinkFailure failure) {
            throw new Failed(failure.outcome());
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
