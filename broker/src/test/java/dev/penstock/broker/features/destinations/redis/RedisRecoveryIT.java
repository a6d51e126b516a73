package dev.penstock.broker.features.destinations.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

    @Test
    void shouldRefuseAServerThatEvictsStreams(InProcessCluster cluster, @TempDir Path directory) throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            redis.configSet(Map.of("maxmemory", "100mb", "maxmemory-policy", "allkeys-lru"));
            String sink =
                    "{\"name\":\"evicted\",\"filter\":{\"tables\":[\"*.*\"]},\"type\":\"redis\",\"endpoint\":\"redis://127.0.0.1:%d\"}"
                            .formatted(server.port());

            assertThat(cluster.send(cluster.leader(), "POST", "/v1/sinks", sink).body())
                    .contains("INVALID_REQUEST", "noeviction", "allow_loss");
        }
    }

    @Test
    void shouldFillAnEmptiedCacheThatHasANewPassword(InProcessCluster cluster, @TempDir Path directory)
            throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            redis.aclSetUser("app", "on", ">old", "~*", "+@all");
            cache(cluster, "emptied", server, "'user':'app','password':'old'");

            redis.aclSetUser("app", "resetpass", ">new");
            call(cluster, "PATCH", "/v1/sinks/emptied", "{'password':'new'}");
            redis.flushAll();
            call(cluster, "POST", "/v1/groups/emptied/wait", "{'timeout':'2m'}");

            assertThat(redis.get("emptied:public.emptied:1")).isEqualTo("{\"id\":1}");
            call(cluster, "DELETE", "/v1/sinks/emptied", "");
        }
    }

    @Test
    void shouldDeleteForeignKeysUnderAGivenPrefixOnlyAsAMirror(InProcessCluster cluster, @TempDir Path directory)
            throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            redis.set("app:public.shared:7", "foreign");
            cache(cluster, "shared", server, "'prefix':'app'");

            for (String change : List.of("alter table shared alter id type bigint", "truncate shared")) {
                cluster.postgres().execute(change, "insert into shared values (2)");
                call(cluster, "POST", "/v1/groups/shared/wait", "{'timeout':'2m'}");
                assertThat(redis.get("app:public.shared:7")).as(change).isEqualTo("foreign");
            }
            assertThat(cluster.get(cluster.leader(), "/v1/sinks/shared")).contains("was truncated");

            call(cluster, "PATCH", "/v1/sinks/shared", "{'mirror':true}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.get(cluster.leader(), "/v1/sinks/shared"))
                            .contains("until you confirm"));
            call(cluster, "POST", "/v1/sinks/shared/verify", "{'repair':true}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(redis.keys("app:*")).containsExactly("app:public.shared:2"));
            call(cluster, "DELETE", "/v1/sinks/shared", "");
        }
    }

    /** Makes a table and its cache, which gets one row by an event. */
    private static void cache(InProcessCluster cluster, String name, QueueProcess server, String members)
            throws Exception {
        cluster.postgres()
                .execute(
                        "create table " + name + " (id int primary key)",
                        "grant select on " + name + " to public",
                        "alter publication penstock add table " + name);
        call(
                cluster,
                "POST",
                "/v1/sinks",
                "{'name':'%s','type':'redis','structure':'cache','endpoint':'redis://127.0.0.1:%d','filter':{'tables':['public.%s']},%s}"
                        .formatted(name, server.port(), name, members));
        cluster.postgres().execute("insert into " + name + " values (1)");
        call(cluster, "POST", "/v1/groups/" + name + "/wait", "{'timeout':'2m'}");
    }

    private static void call(InProcessCluster cluster, String method, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(cluster.leader(), method, path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    }

    private static void write(InProcessCluster cluster, int id) throws Exception {
        cluster.postgres().execute("insert into feed values (" + id + ")");
        assertThat(cluster.send(cluster.leader(), "POST", "/v1/groups/feed/wait", "{}")
                        .statusCode())
                .isEqualTo(200);
    }
}
