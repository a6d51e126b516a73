package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs two Postgres sinks beside a logical subscription, through a backfill, killed leaders and a crashed destination. One sink has the
 * default settings, and the other skips triggers and has batches that are smaller than many transactions. {@code -Dseed} chooses the workload.
 */
@Tag("sinks")
@Isolated
class SubscriptionClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> SINKS = List.of("checking", "skipping");
    private static final String STATE = "select step || ' ' || present.digest from state, present";

    private final ShopWorkload workload = new ShopWorkload(Long.getLong("seed", 1));
    private final Set<String> statesOfSource = new HashSet<>();
    private TestPostgres source;
    private TestPostgres destination;
    private PenstockClient client;
    private boolean isFilled;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldShowOnlyStatesOfTheSourceAndEndLikeTheSubscription() throws Exception {
        try (TestPostgres from = TestPostgres.embedded(Map.of());
                TestPostgres to = TestPostgres.embedded(Map.of());
                TestCluster cluster = TestCluster.prepare(from, SharedCluster.ALLOW_LOCAL_WEBHOOKS)) {
            source = from;
            destination = to;
            ClusterRig rig = cluster.rig();
            start(rig);
            await("the backfills").atMost(TIMEOUT).pollInSameThread().until(() -> {
                write(3);
                return client.sources().backfills(ClusterRig.STREAM).stream()
                        .allMatch(one -> one.state().equals("done"));
            });
            awaitCopies();
            isFilled = true;

            killLeader(rig);
            write(20);
            destination.embedded().kill();
            destination.embedded().start();
            killLeader(rig);

            await("the subscription")
                    .atMost(TIMEOUT)
                    .until(() -> destination.query(STATE).equals(source.query(STATE)));
            assertThat(client.json("/v1/alerts")).doesNotContain("sink_stale");
        }
    }

    private void start(ClusterRig rig) throws Exception {
        String publication = rig.names().publication();
        source.execute(
                ShopWorkload.SCHEMA,
                ShopWorkload.ROWS,
                "grant select on " + ShopWorkload.TABLES + " to public",
                "alter publication " + publication + " set table " + ShopWorkload.TABLES);
        destination.execute(
                ShopWorkload.SCHEMA,
                "create subscription beside connection '" + source.server().url() + "' publication " + publication);
        rig.start();
        client = new PenstockClient(
                rig.nodes().stream().map(node -> URI.create(node.url())).toList(),
                rig.plan().key().token(),
                ClientOptions.defaults().withRetryFor(TIMEOUT));
        for (String name : SINKS) {
            destination.execute("create database " + name);
            try (Connection copy = connect(name);
                    Statement sql = copy.createStatement()) {
                sql.execute(ShopWorkload.SCHEMA);
            }
            String url = withDatabase(destination.server().url(), name);
            client.sinks()
                    .create(
                            GroupSpec.named(name).on(ClusterRig.STREAM),
                            "postgres",
                            name.equals("skipping")
                                    ? Map.of("database", url, "skip_triggers", true, "batch_size", 20)
                                    : Map.of("database", url));
            for (String table : ShopWorkload.TABLES.split(", ", -1)) {
                client.sources().backfillForGroup(ClusterRig.STREAM, name, "public." + table, null, 150);
            }
        }
    }

    private static String withDatabase(String url, String name) {
        return url.replaceFirst("(:\\d+)/\\w+", "$1/" + name);
    }

    private Connection connect(String name) throws SQLException {
        return DriverManager.getConnection(withDatabase(destination.server().jdbcUrl(), name));
    }

    private void killLeader(ClusterRig rig) throws Exception {
        write(30);
        rig.process(rig.leader()).kill();
        write(30);
        awaitCopies();
        rig.start();
    }

    private void write(int transactions) throws SQLException {
        for (int i = 0; i < transactions; i++) {
            source.execute(workload.nextTransaction());
            statesOfSource.addAll(source.query(STATE));
            read(SINKS.get(i % 2));
        }
    }

    private String read(String sink) throws SQLException {
        try (Connection copy = connect(sink);
                Statement sql = copy.createStatement();
                ResultSet row = sql.executeQuery(STATE)) {
            String state = row.next() ? row.getString(1) : "";
            if (isFilled) {
                assertThat(state).as("a state of " + sink).isIn(statesOfSource);
            }
            return state;
        }
    }

    private void awaitCopies() throws SQLException {
        write(1);
        String last = source.query(STATE).get(0);
        for (String sink : SINKS) {
            try {
                await().atMost(TIMEOUT)
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> read(sink).startsWith(workload.steps() + " "));
            } catch (ConditionTimeoutException e) {
                throw new AssertionError(client.json("/v1/sinks/" + sink), e);
            }
            assertThat(read(sink)).as(sink).isEqualTo(last);
        }
    }
}
