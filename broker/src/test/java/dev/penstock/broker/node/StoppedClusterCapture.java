package dev.penstock.broker.node;

import static dev.penstock.broker.node.StoppedCluster.DESTINATION;
import static dev.penstock.broker.node.StoppedCluster.NODES;
import static dev.penstock.broker.node.StoppedCluster.ORDERED;
import static dev.penstock.broker.node.StoppedCluster.SINK;
import static dev.penstock.broker.node.StoppedCluster.STRICT;
import static dev.penstock.broker.node.StoppedCluster.WEBHOOK;
import static dev.penstock.broker.node.StoppedCluster.WORKERS;
import static dev.penstock.broker.node.StoppedCluster.receipts;
import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.testkit.Checkout;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Lets the program of the newest release write its {@link StoppedCluster}. It runs only if it is named, with the commit in the property
 * {@code penstock.release}, and after {@code .ci/build-release} has built that.
 */
class StoppedClusterCapture {
    private static final Duration OPEN = Duration.ofHours(12);
    private static final Duration SHORT = Duration.ofSeconds(3);

    /** The embedded Postgres has no {@code pg_dump}. */
    private static final String DUMP = """
            select format('create table TABLE (%s%s); insert into TABLE select * from json_populate_recordset(null::TABLE, %L);',
                (select string_agg(concat(quote_ident(attname), ' ', format_type(atttypid, atttypmod), ' default ' || pg_get_expr(adbin, adrelid)), ', ' order by attnum)
                 from pg_attribute left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
                 where attrelid = 'TABLE'::regclass and attnum > 0),
                (select string_agg(', ' || pg_get_constraintdef(oid), '') from pg_constraint where conrelid = 'TABLE'::regclass and contype in ('p', 'u')),
                (select json_agg(t) from TABLE t))""";

    private final String commit = System.getProperty("penstock.release");
    private final List<ManagedProcess> nodes = new ArrayList<>();
    private final AtomicInteger webhookStatus = new AtomicInteger(200);
    private InProcessCluster cluster;
    private PenstockClient client;

    @AfterEach
    void endNodes() throws Exception {
        for (ManagedProcess node : nodes) {
            node.kill();
        }
        cluster.close();
    }

    @Test
    void shouldWriteTheStoppedCluster() throws Exception {
        TestPostgres postgres = TestPostgres.started();
        cluster = InProcessCluster.stopped(NODES, postgres, new Schema.Notes());
        client = cluster.client();
        postgres.execute("create database " + DESTINATION);
        StoppedCluster.skipWalTo(postgres, 3);
        try (TestEndpoint endpoint = new TestEndpoint(any -> webhookStatus.get());
                Connection lock = postgres.connect(DESTINATION);
                Statement sql = lock.createStatement()) {
            startNodes("1s");
            createConsumers(endpoint);
            List<String> open = new ArrayList<>(writeHead());

            for (ManagedProcess node : nodes) {
                node.stop(TIMEOUT);
            }
            startNodes("1h");
            nodes.get(2).stop(TIMEOUT);
            cluster.leader();

            webhookStatus.set(503);
            lock.setAutoCommit(false);
            sql.execute("lock table penstock_audit");
            int level = client.cluster().featureLevel();
            String ordered = writeTail(open);
            nodes.get(0).kill();
            nodes.get(1).kill();

            long identifier = Long.parseLong(postgres.query("select system_identifier from pg_control_system()")
                    .get(0));
            assertThat(postgres.query("select pg_current_wal_lsn() < '0/4000000'"))
                    .containsExactly("t");
            String slotLsn = postgres.query("select confirmed_flush_lsn from pg_replication_slots")
                    .get(0);
            new StoppedCluster(level, identifier, slotLsn, dump(sql), open, ordered)
                    .pack(cluster, StoppedCluster.file(commit));
        }
    }

    private static String dump(Statement sql) throws SQLException {
        StringBuilder dump = new StringBuilder();
        for (String table : texts(sql, "select tablename from pg_tables where schemaname = 'public'")) {
            dump.append(texts(sql, DUMP.replace("TABLE", table)).get(0));
        }
        return dump.toString();
    }

    private static List<String> texts(Statement sql, String query) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (ResultSet row = sql.executeQuery(query)) {
            while (row.next()) {
                texts.add(row.getString(1));
            }
        }
        return texts;
    }

    private void startNodes(String snapshotInterval) throws Exception {
        nodes.clear();
        String launcher =
                Checkout.resolve("target/releases/" + commit + "/penstock").toString();
        for (int node = 0; node < NODES; node++) {
            Path config = cluster.configuration(node);
            nodes.add(ManagedProcess.start(
                    "n" + (node + 1),
                    List.of(
                            "env",
                            "PENSTOCK_STORAGE__SNAPSHOT_INTERVAL=" + snapshotInterval,
                            launcher,
                            "start",
                            "--config",
                            config.toString()),
                    config.getParent(),
                    Checkout.resolve("broker/target/capture-n" + (node + 1) + ".log")));
        }
        cluster.awaitReady();
        cluster.leader();
    }

    private void createConsumers(TestEndpoint endpoint) {
        client.createGroup(group(WORKERS).inAnyOrder());
        client.createGroup(group(ORDERED).inOrder());
        client.createGroup(group(STRICT).inAnyOrder().atMostDelivered(1));
        client.webhooks()
                .create(
                        group(WEBHOOK).ofTables(List.of("*.*")).inAnyOrder(),
                        new Webhooks.Settings(endpoint.url("/"), null, null, null, null, null, Map.of(), null, null));
        String database = cluster.postgres().url("postgres", DESTINATION);
        client.sinks()
                .create(
                        group(SINK).ofTables(List.of("*.*")).accepting("missing_old_values"),
                        "postgres",
                        Map.of("database", database, "create_tables", true, "write_mode", "audit", "timeout", "10m"));
    }

    private GroupSpec group(String name) {
        return cluster.group(name).from(StartAt.earliest());
    }

    /** Returns the receipt of the lease that stays open. */
    private List<String> writeHead() throws Exception {
        cluster.postgres().execute("insert into notes values (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd')");
        List<Message> leased = receive(WORKERS, OPEN, "a", "b", "c");
        settle(WORKERS, List.of(leased.get(0), leased.get(2)));
        for (String pushed : List.of(WEBHOOK, SINK)) {
            StoppedCluster.awaitFloor(client, pushed, 4);
        }
        for (int node = 0; node < NODES; node++) {
            Path raft = cluster.dataDirectory(node).resolve("raft");
            await("a snapshot").atMost(TIMEOUT).ignoreExceptions().until(() -> {
                try (Stream<Path> files = Files.walk(raft)) {
                    return files.anyMatch(file -> file.toString().matches(".*/sm/snapshot\\.\\d+_\\d+"));
                }
            });
        }
        return List.of(leased.get(1).receipt());
    }

    /** Adds the receipt of a further open lease of the workers, and returns that of the ordered group. */
    private String writeTail(List<String> open) throws Exception {
        cluster.postgres()
                .execute(
                        "insert into notes values (5, 'e'), (6, 'f'), (7, 'g')",
                        "update notes set note = 'h' where id = 1");
        cluster.awaitLogEnd(8);
        String last = new ObjectMapper()
                .readTree(cluster.get(cluster.leader(), "/v1/streams/main/events?offset=7"))
                .findValue("commit_lsn")
                .asText();
        await().atMost(TIMEOUT)
                .until(() -> cluster.postgres()
                        .query("select confirmed_flush_lsn > '" + last + "' from pg_replication_slots")
                        .contains("t"));

        List<Message> leased = receive(WORKERS, OPEN, "d", "e");
        settle(WORKERS, leased.subList(0, 1));
        open.add(leased.get(1).receipt());

        List<Message> inOrder = receive(ORDERED, OPEN, "a", "b", "c");
        settle(ORDERED, inOrder.subList(1, 3));

        client.nack(STRICT, receipts(receive(STRICT, OPEN, "a")), Duration.ZERO);
        await().atMost(TIMEOUT).until(() -> client.group(STRICT).deadLetters() == 1);
        settle(STRICT, receive(STRICT, OPEN, "b", "c", "d", "e", "f"));

        await().atMost(TIMEOUT).until(() -> client.group(WEBHOOK).delayed() > 0);
        client.webhooks().pause(WEBHOOK);
        await().atMost(TIMEOUT)
                .until(() -> !cluster.postgres()
                        .query("select pid from pg_locks where not granted")
                        .isEmpty());
        client.sinks().pause(SINK);
        receive(WORKERS, SHORT, "f");
        return inOrder.get(0).receipt();
    }

    private List<Message> receive(String group, Duration visibility, String... notes) {
        List<Message> messages = StoppedCluster.receive(client, group, notes.length, visibility);
        assertThat(messages).map(StoppedCluster::note).containsExactly(notes);
        return messages;
    }

    private void settle(String group, List<Message> messages) {
        assertThat(client.ack(group, receipts(messages)).allOk()).isTrue();
    }
}
