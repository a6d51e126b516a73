package dev.penstock.sinks.types.redis;

import static dev.penstock.sinks.types.queues.TestSinks.assertFault;
import static dev.penstock.sinks.types.queues.TestSinks.update;
import static dev.penstock.sinks.types.queues.TestSinks.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.QueueProcess;
import dev.penstock.sinks.Relay;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkContract;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.queues.TestSinks;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.testkit.DelayRelay;
import dev.penstock.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Tag("sinks")
class RedisCacheTest extends SinkContract {

    private static final String ORDERS = "c:public.orders:";

    @RegisterExtension
    final TestSinks sinks = new TestSinks(new RedisSinkType());

    private final TestEvents rows = new TestEvents();
    private QueueProcess server;
    private DelayRelay distance;
    private Relay relay;
    private Jedis redis;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
        distance = new DelayRelay(server.port(), Duration.ZERO);
        relay = new Relay(distance.port());
        redis = new Jedis("127.0.0.1", server.port(), 60_000);
        redis.select(3);
    }

    @AfterEach
    void stop() throws IOException {
        if (redis != null) {
            redis.close();
            relay.close();
            distance.close();
            server.close();
        }
    }

    private Sink sinkWith(String members) {
        return sinks.named("c", "endpoint: 'redis://127.0.0.1:" + relay.port() + "/3', structure: cache, " + members);
    }

    private Copy copyOf(String name, String members) {
        return sinks.destination(
                        name, "endpoint: 'redis://127.0.0.1:" + relay.port() + "/3', structure: cache, " + members)
                .copies()
                .orElseThrow()
                .get();
    }

    @Test
    void shouldShowASignatureToEverySinkWithTheSameKeysAndNotAsARow() {
        try (Copy one = copyOf("c", "");
                Copy other = copyOf("d", "prefix: c")) {
            assertThat(other.signature(ORDERS)).isEmpty();

            one.sign(ORDERS, "of one cluster");

            assertThat(other.signature(ORDERS)).isEqualTo("of one cluster");
            assertThat(other.isEmpty(ORDERS)).isTrue();
        }
    }

    @Override
    protected Sink newSink() {
        return sinkWith("");
    }

    @Override
    protected Sink newMisconfiguredSink() {
        return sinkWith("password: needless");
    }

    @Override
    protected List<Long> storedOffsets() {
        return redis.keys("c:*").stream()
                .map(key ->
                        Long.parseLong(JsonSlice.of(redis.get(key)).member("id").text()) - 1)
                .sorted()
                .toList();
    }

    @Override
    protected void setReachable(boolean reachable) throws IOException {
        relay.setCut(!reachable);
    }

    private SinkEvent move(int from, int to) {
        return rows.add(
                Action.UPDATE, "orders", "{\"id\":" + to + "}", "{\"id\":" + to + "}", "{\"id\":" + from + "}", "[]");
    }

    @Test
    void shouldFollowDeletesAndChangesOfTheKey() throws Exception {
        Sink sink = newSink();
        write(sink, update(rows, 1, 1), update(rows, 2, 1), update(rows, 3, 1));

        write(
                sink,
                move(1, 4),
                move(4, 5),
                update(rows, 1, 2),
                move(3, 6),
                rows.add(Action.DELETE, "orders", "{\"id\":2}", "{\"id\":2}", "{}", "[]"));

        assertThat(redis.keys("c:*")).containsOnly(ORDERS + 1, ORDERS + 5, ORDERS + 6);
        assertThat(redis.mget(ORDERS + 1, ORDERS + 5)).containsExactly("{\"id\":1,\"note\":\"xx\"}", "{\"id\":5}");
    }

    @Test
    void shouldNeverStoreAPartOfARow() throws Exception {
        write(newSink(), update(rows, 1, 1));

        write(newSink(), rows.add(Action.UPDATE, "orders", "{\"id\":1}", "{\"id\":1}", "{}", "[\"note\"]"));

        assertThat(redis.keys("c:*")).isEmpty();
    }

    @Test
    void shouldTruncateOnlyItsTable() throws Exception {
        Sink sink = newSink();
        write(
                sink,
                Stream.generate(() -> rows.insert("*", "null")).limit(12_000).toArray(SinkEvent[]::new));

        write(
                sink,
                update(rows, 1, 1),
                rows.add(Action.TRUNCATE, "*", "", "null", "{}", "[]"),
                rows.insert("*", "null"));

        assertThat(redis.keys("c:*")).containsOnly(ORDERS + 1, "c:public.%2A:12003");
    }

    @Test
    void shouldTellCompositeKeysApartAndRefuseARowWithoutOne() throws Exception {
        List<Outcome> outcomes = TestSinks.send(
                newSink(),
                Stream.of("{\"a\":\"x:y\",\"b\":\"z\"}", "{\"a\":\"x\",\"b\":\"y:z\"}", "")
                        .map(key -> rows.add(Action.INSERT, "orders", key, "{}", "{}", "[]"))
                        .toArray(SinkEvent[]::new));

        assertThat(redis.keys("c:*")).containsOnly(ORDERS + "x%3Ay:z", ORDERS + "x:y%3Az");
        assertFault(outcomes.get(2), Fault.INVALID_EVENT, "primary key");
    }

    @Test
    void shouldTakeKeysFromAnExpressionAndLetThemExpire() throws Exception {
        write(sinkWith("key: \"'order:' + record.id\", ttl: 1h"), update(rows, 1, 1), move(1, 2));

        assertThat(redis.keys("order:*")).containsOnly("order:2");
        assertThat(redis.ttl("order:2")).isBetween(1L, 3_600L);
    }

    @Test
    void shouldWriteABatchInFewRoundTrips() {
        distance.setRoundTrip(Duration.ofMillis(100));

        assertThat(roundTripsOfABatch(this::newSink, distance::roundTrips)).isBetween(1, 2);
    }
}
