package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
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

/**
 * Runs two Postgres sinks beside a logical subscription, through a backfill, killed leaders and a crashed destination. One sink has the
 * default settings, and the other skips triggers and has batches that are smaller than many transactions. {@code -Dseed} chooses the workload.
 */
@Tag("sinks")
@OnSharedCluster(value = SampleTables.class, perTest = true)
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
    void shouldShowOnlyStatesOfTheSourceAndEndLikeTheSubscription(InProcessCluster cluster) throws Exception {
        try (TestPostgres to = TestPostgres.started()) {
            source = cluster.postgres();
            destination = to;

            start(cluster);
            await("the backfills").atMost(TIMEOUT).pollInSameThread().until(() -> {
                write(3);
                return client.sources().backfills(cluster.stream()).stream()
                        .allMatch(one -> one.state().equals("done"));
            });
            // A table that has become stale during its backfill is reconciled afterwards.
            SINKS.forEach(sink -> client.waitFor(sink, TIMEOUT));
            awaitCopies();
            isFilled = true;

            crashLeader(cluster);
            write(20);
            destination.kill();
            destination.start();
            crashLeader(cluster);

            await("the subscription")
                    .atMost(TIMEOUT)
                    .until(() -> destination.query(STATE).equals(source.query(STATE)));
            assertThat(client.alerts().list())
                    .noneMatch(alert -> alert.code().equals("sink_stale") && SINKS.contains(alert.subject()));
        }
    }

    private void start(InProcessCluster cluster) throws Exception {
        String publication = TestCluster.PUBLICATION;
        source.execute(
                ShopWorkload.SCHEMA,
                ShopWorkload.ROWS,
                "grant select on " + ShopWorkload.TABLES + " to public",
                "alter publication " + publication + " set table " + ShopWorkload.TABLES);
        destination.execute(
                ShopWorkload.SCHEMA,
                "create subscription beside connection '" + source.url() + "' publication " + publication);
        cluster.addSource();
        client = cluster.client();
        for (String name : SINKS) {
            destination.execute("create database " + name);
            destination.executeIn(name, ShopWorkload.SCHEMA);
            String url = destination.url("postgres", name);
            client.sinks()
                    .create(
                            cluster.group(name).ofTables(List.of("*.*")),
                            "postgres",
                            name.equals("skipping")
                                    ? Map.of("database", url, "skip_triggers", true, "batch_size", 20)
                                    : Map.of("database", url));
            for (String table : ShopWorkload.TABLES.split(", ", -1)) {
                client.sources().backfillForGroup(cluster.stream(), name, "public." + table, null, 150);
            }
        }
    }

    private void crashLeader(InProcessCluster cluster) throws Exception {
        write(27);
        cluster.crashLeader(() -> write(3));
        write(30);
        awaitCopies();
    }

    private void write(int transactions) throws SQLException {
        for (int i = 0; i < transactions; i++) {
            source.execute(workload.nextTransaction());
            statesOfSource.addAll(source.query(STATE));
            read(SINKS.get(i % 2));
        }
    }

    private String read(String sink) throws SQLException {
        String state = String.join("", destination.queryIn(sink, STATE));
        if (isFilled) {
            assertThat(state).as("a state of " + sink).isIn(statesOfSource);
        }
        return state;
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
