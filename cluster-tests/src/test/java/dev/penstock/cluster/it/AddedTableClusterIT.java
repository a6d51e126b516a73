package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import dev.penstock.testkit.DelayRelay;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** A busy table is added to a source that is 20 ms away, over TLS. {@code -Dpenstock.rows=1000000} makes the table larger. */
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
@OnSharedCluster(value = SampleTables.class, perTest = true)
class AddedTableClusterIT {
    private static final String SOURCE = "far";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ROWS = Integer.getInteger("penstock.rows", 20_000);
    private static final Duration TIMEOUT = TestCluster.TIMEOUT.plusMillis(ROWS);
    private static final int DELETED = -1;

    /** Commits 500 changes a second, until the table stop has a row. */
    private static final String LOAD = """
            do $$ declare begun timestamptz = clock_timestamp(); i int = 0; one int; begin while not exists (table stop) loop
              i = i + 1;
              one = 10 + random() * (%1$d - 10);
              case i %% 10
                when 0 then insert into users values (%1$d + i, 0);
                when 1 then delete from users where id = one;
                else update users set v = v + 1 where id = one;
              end case;
              commit;
              perform pg_sleep_until(begun + i * interval '2 ms');
            end loop; end $$""".formatted(ROWS);

    /** The version of a row in its event with the highest offset. */
    private record Got(long offset, int version) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Map<Integer, Got>> byGroup =
            Map.of("all", new ConcurrentHashMap<>(), "once", new ConcurrentHashMap<>());
    private volatile boolean isOver;

    @AfterEach
    void stop() {
        isOver = true;
        threads.shutdownNow();
    }

    /** Promise 11: A reader that asks for existing rows gets every row that its filter selects, and never an older state of a row after a newer one. */
    @Test
    void shouldGiveAnSdkEveryRowWhileTheLeaderIsKilled(InProcessCluster cluster) throws Exception {
        TestPostgres postgres = cluster.postgres().createReader();
        try (DelayRelay relay = new DelayRelay(postgres.port(), Duration.ofMillis(20));
                Connection connection = postgres.connect();
                Statement job = connection.createStatement();
                SqsClient sqs = SdkDrains.client(cluster.uri((cluster.electedLeader() + 1) % 3, ""), cluster)) {
            addSource(postgres, relay, cluster.client());
            Future<?> load = threads.submit(() -> {
                postgres.execute(LOAD);
                return null;
            });
            job.execute(
                    "begin; insert into users values (0, 0); update users set v = 1 where id = 1; delete from users where id = 2");

            post(cluster, "/v1/sources/far/tables", "{'tables':['public.users']}");
            String group =
                    "{'name':'%s','stream':'far','visibility_timeout':'10s','exclusive_backfill':true,'filter':{'tables':['public.users']%s}}";
            post(cluster, "/v1/groups", group.formatted("all", ""));
            post(cluster, "/v1/groups", group.formatted("once", ",'actions':['insert','read']"));
            until(() -> backfills(cluster).toString().contains("waits for transaction"));
            job.execute("commit");
            List<Future<?>> consumers = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                byGroup.keySet().forEach(name -> consumers.add(threads.submit(() -> consume(sqs, name))));
            }
            until(() -> backfills(cluster).findValue("rows").asInt() >= ROWS / 2);
            cluster.crash(cluster.leader());
            byGroup.keySet().forEach(name -> cluster.client().waitFor(name, TIMEOUT));
            postgres.execute("insert into stop default values");
            load.get();
            byGroup.keySet().forEach(name -> cluster.client().waitFor(name, TIMEOUT));

            assertThat(consumers).noneMatch(Future::isDone);
            compareWith(postgres.query("select id || ' ' || v from users"));
        }
    }

    private void compareWith(List<String> rows) {
        Map<Integer, Got> all = byGroup.get("all");
        Map<Integer, Got> once = byGroup.get("once");
        for (String row : rows) {
            String[] values = row.split(" ", 2);
            assertThat(all.remove(Integer.valueOf(values[0])))
                    .as(row)
                    .extracting(Got::version)
                    .isEqualTo(Integer.valueOf(values[1]));
            assertThat(once.get(Integer.valueOf(values[0]))).as(row).isNotNull();
        }
        assertThat(all.values()).isNotEmpty().allMatch(got -> got.version == DELETED);
        assertThat(once.get(1).version).isEqualTo(1);
        assertThat(once.get(2)).isNull();
    }

    private static void addSource(TestPostgres postgres, DelayRelay relay, PenstockClient client) throws Exception {
        postgres.execute(
                "alter database postgres owner to " + TestPostgres.READER,
                "set role " + TestPostgres.READER,
                "create table stop (id serial primary key)",
                "create table users (id int primary key, v int, note text default repeat('x', 100))",
                "insert into users select generate_series(1, " + ROWS + "), 0",
                "create publication far for table stop");
        String url = postgres.readerUrl(TestPostgres.DATABASE).replace(":" + postgres.port(), ":" + relay.port())
                + "?sslmode=require";
        client.sources().add(new Sources.NewSource(SOURCE, url, null, null, SOURCE, SOURCE, List.of(), null));
        until(() -> client.sources().show(SOURCE).phase().equals("ready"));
    }

    private static void post(TestCluster cluster, String path, String body) throws Exception {
        var response = cluster.send(0, "POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    private static JsonNode backfills(TestCluster cluster) throws Exception {
        return JSON.readTree(cluster.get(0, "/v1/sources/far/backfills"));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).until(condition);
    }

    private Void consume(SqsClient sqs, String group) throws IOException {
        String url = sqs.getQueueUrl(request -> request.queueName(group)).queueUrl();
        while (!isOver) {
            List<Message> messages = sqs.receiveMessage(request ->
                            request.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(SdkDrains.WAIT_SECONDS))
                    .messages();
            for (Message message : messages) {
                JsonNode event = JSON.readTree(message.body());
                byGroup.get(group)
                        .merge(
                                event.at("/record/id").asInt(),
                                new Got(
                                        event.get("offset").asLong(),
                                        event.at("/record/v").asInt(DELETED)),
                                (one, other) -> one.offset > other.offset ? one : other);
            }
            if (!messages.isEmpty()) {
                sqs.deleteMessageBatch(request -> request.queueUrl(url).entries(SdkDrains.entries(messages)));
            }
        }
        return null;
    }
}
