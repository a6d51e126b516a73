package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.XAddParams;

/** A stream of Redis. */
final class RedisQueue implements QueueDestination {

    private final QueueProcess server;

    RedisQueue(Path directory) throws IOException {
        server = QueueProcess.redis(directory, FreePorts.one(), "");
    }

    Jedis connect() {
        return new Jedis("127.0.0.1", server.port(), 60_000);
    }

    @Override
    public Map<String, Object> settings() {
        return Map.of("endpoint", "redis://127.0.0.1:" + server.port(), "key", NAME);
    }

    Map<String, Object> cacheSettings() {
        return Map.of("endpoint", settings().get("endpoint"), "structure", "cache");
    }

    @Override
    public void restart() throws IOException {
        server.restart();
    }

    @Override
    public List<String> consume() {
        try (Jedis redis = connect()) {
            return redis.xrange(NAME, "-", "+").stream()
                    .map(entry -> entry.getFields().get("body"))
                    .toList();
        }
    }

    @Override
    public void writeBare(byte[] body, int batches, int batchSize) {
        IdentityHashMap<byte[], byte[]> fields = new IdentityHashMap<>();
        fields.put("body".getBytes(UTF_8), body);
        HEADERS.forEach((name, value) -> fields.put(name.getBytes(UTF_8), value.getBytes(UTF_8)));
        try (Jedis redis = connect();
                Pipeline pipeline = redis.pipelined()) {
            for (int batch = 0; batch < batches; batch++) {
                for (int i = 0; i < batchSize; i++) {
                    pipeline.xadd(NAME.getBytes(UTF_8), XAddParams.xAddParams(), fields);
                }
                pipeline.sync();
            }
        }
    }

    @Override
    public long purge() {
        try (Jedis redis = connect()) {
            return redis.xtrim(NAME, 0, false);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
