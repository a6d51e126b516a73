package dev.penstock.broker.features.destinations.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.RestoreParams;

/** A sink of real nodes recovers without an operator. */
@Tag("slow")
@Tag("sinks")
@OnSharedCluster
class RedisRecoveryIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void shouldGoOnWhenItsLoginWorksAndRepeatWhatRedisHasLost(InProcessCluster cluster, @TempDir Path directory)
            throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            cluster.postgres()
                    .execute("create table feed (id int primary key)", "alter publication penstock add table feed");
            String sink = """
     {"name":"feed","type":"redis","endpoint":"redis://app:sesame@127.0.0.1:%d","key":"feed","filter":{"tables":["public.feed"]}}""";
            assertThat(cluster.send(cluster.leader(), "POST", "/v1/sinks", sink.formatted(server.port()))
                            .statusCode())
                    .isEqualTo(201);
            cluster.postgres().execute("insert into feed values (1), (2)");
            await().atMost(TIMEOUT)
                    .until(() -> cluster.send(cluster.leader(), "GET", "/v1/sinks/feed", "")
                            .body()
                            .contains("\"state\":\"disabled\""));

            redis.aclSetUser("app", "on", ">sesame", "~*", "+@all");
            await().atMost(TIMEOUT).until(() -> redis.xlen("feed") == 2);
            Map<String, byte[]> snapshot = redis.keys("*").stream().collect(Collectors.toMap(key -> key, redis::dump));
            write(cluster, 3);

            snapshot.forEach((key, value) ->
                    redis.restore(key, 0, value, RestoreParams.restoreParams().replace()));
            write(cluster, 4);
            assertThat(redis.xlen("feed")).isEqualTo(4);

            // Without any position, only an operator knows from where to go on.
            redis.flushAll();
            cluster.postgres().execute("insert into feed values (5)");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.send(cluster.leader(), "GET", "/v1/sinks/feed", "")
                                    .body())
                            .contains("disabled", "has lost writes"));
        }
    }

    private static void write(InProcessCluster cluster, int id) throws Exception {
        cluster.postgres().execute("insert into feed values (" + id + ")");
        assertThat(cluster.send(cluster.leader(), "POST", "/v1/groups/feed/wait", "{}")
                        .statusCode())
                .isEqualTo(200);
    }
}
