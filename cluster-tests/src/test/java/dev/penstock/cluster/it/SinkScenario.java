package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Backfills two tables into sinks while a {@link SinkWorkload} changes them. Meanwhile the leader is killed twice and frozen
 * once, and each destination is restarted. Afterwards each destination must equal the source.
 */
final class SinkScenario {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The backfill takes this long without faults, so that it runs during most of them. */
    private static final int BACKFILL_SECONDS = 15;

    private static final int CHANGES_BETWEEN_FAULTS = 150;

    /** A batch that a restarted destination never answers fails after this time. */
    private static final String TIMEOUT = "5s";

    private final ProcessCluster cluster;
    private final TestPostgres source;
    private final ClusterRig rig;
    private final SinkWorkload workload;
    private final List<SinkDestination> destinations;
    private final PenstockClient client;

    private SinkScenario(ProcessCluster cluster, SinkWorkload workload, List<SinkDestination> all) {
        this.cluster = cluster;
        this.source = cluster.postgres();
        this.rig = cluster.rig();
        this.workload = workload;
        this.destinations = all;
        this.client = cluster.client();
    }

    static void run(ProcessCluster cluster, long seed, List<SinkDestination> destinations) throws Exception {
        try (SinkWorkload workload = new SinkWorkload(cluster.postgres(), seed)) {
            cluster.postgres()
                    .execute("alter publication " + TestCluster.PUBLICATION + " set table "
                            + String.join(", ", SinkWorkload.TABLES));
            cluster.rig().start();
            new SinkScenario(cluster, workload, destinations).run();
        }
    }

    private void run() throws Exception {
        sinks().forEach(this::create);
        workload.start();
        for (String table : SinkWorkload.TABLES) {
            client.sources()
                    .backfillShared(
                            cluster.stream(), "public." + table, null, SinkWorkload.FIRST_ROWS / BACKFILL_SECONDS);
        }
        awaitDeliveries();
        killLeader();
        for (SinkDestination destination : destinations) {
            destination.restart();
        }
        awaitDeliveries();
        freezeLeader();
        await("the backfills")
                .atMost(PATIENCE)
                .until(() -> client.sources().backfills(cluster.stream()).stream()
                        .allMatch(backfill -> backfill.state().equals("done")));
        workload.alsoChangeKeysWithoutTheLargeValue();
        awaitDeliveries();
        killLeader();
        workload.stop();
        awaitSettled();
        for (SinkDestination destination : destinations) {
            compare(destination);
            destination.verify(source, cluster.logEnd());
        }
    }

    private List<SinkDestination.Sink> sinks() {
        return destinations.stream().flatMap(one -> one.sinks().stream()).toList();
    }

    private void create(SinkDestination.Sink sink) {
        Map<String, Object> settings = new HashMap<>(sink.settings());
        settings.putIfAbsent("timeout", TIMEOUT);
        client.sinks()
                .create(
                        GroupSpec.named(sink.name()).ofTables(List.of("*.*")).on(cluster.stream()),
                        sink.type(),
                        settings);
    }

    /** Waits until each sink has written past the present end of the log, so that the next fault hits it at work. */
    private void awaitDeliveries() throws Exception {
        workload.awaitChanges(CHANGES_BETWEEN_FAULTS);
        long end = cluster.logEnd();
        for (SinkDestination.Sink sink : sinks()) {
            awaitGroup(sink, group -> Long.parseLong(group.scan()) >= end);
        }
    }

    /** Only a sink that stands still fails, because a busy machine can take any time for the backlog. */
    private void awaitGroup(SinkDestination.Sink sink, Predicate<GroupInfo> condition) {
        for (GroupInfo seen = client.group(sink.name()); !condition.test(seen); seen = client.group(sink.name())) {
            String floor = seen.floor();
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(250))
                    .failFast(() ->
                            assertThat(client.json("/v1/sinks/" + sink.name())).doesNotContain("\"disabled\""))
                    .untilAsserted(() -> assertThat(client.group(sink.name()))
                            .as(() -> client.json("/v1/sinks/" + sink.name()))
                            .matches(condition.or(group -> group.floor().compareTo(floor) > 0)));
        }
    }

    private void killLeader() throws Exception {
        rig.start();
        rig.process(rig.leader()).kill();
        workload.awaitChanges(CHANGES_BETWEEN_FAULTS);
    }

    /** The leader wakes up with whatever it was writing, after its successor has written. */
    private void freezeLeader() throws Exception {
        rig.start();
        String leader = rig.leader();
        String other = rig.followers().get(0);
        rig.process(leader).signal("STOP");
        try {
            await("another leader").atMost(PATIENCE).ignoreExceptions().until(() -> {
                String seen = rig.node(other).cluster().leader();
                return !seen.isEmpty() && !seen.equals(leader);
            });
            workload.awaitChanges(2 * CHANGES_BETWEEN_FAULTS);
        } finally {
            rig.process(leader).signal("CONT");
        }
        rig.awaitReady();
    }

    private void awaitSettled() throws Exception {
        String written = source.query("select pg_current_wal_lsn()").get(0);
        String stored = "select confirmed_flush_lsn >= '" + written + "' from pg_replication_slots";
        await("the last change in the log")
                .atMost(PATIENCE)
                .until(() -> source.query(stored).equals(List.of("t")));
        long end = cluster.logEnd();
        for (SinkDestination.Sink sink : sinks()) {
            awaitGroup(sink, group -> Long.parseLong(group.floor()) >= end);
            assertThat(client.group(sink.name()).deadLetters())
                    .as(() -> client.json("/v1/groups/" + sink.name() + "/dead-letters"))
                    .isZero();
        }
    }

    private void compare(SinkDestination destination) throws Exception {
        for (String table : SinkWorkload.TABLES) {
            List<JsonNode> original = SinkWorkload.rows(source, table);
            List<String> columns = new ArrayList<>();
            original.get(0).fieldNames().forEachRemaining(columns::add);
            List<Object> expected = comparable(original, columns, destination);
            List<Object> actual = comparable(destination.rows(table), columns, destination);
            String what = table + " at " + destination.sinks().get(0).name();
            assertThat(firstNotIn(expected, actual))
                    .as(
                            "rows of the source that differ in %s, which has instead %s",
                            what, firstNotIn(actual, expected))
                    .isEmpty();
            assertThat(firstNotIn(actual, expected))
                    .as("surplus rows in " + what)
                    .isEmpty();
            assertThat(actual.size()).as("number of rows in " + what).isEqualTo(expected.size());
        }
    }

    private static List<Object> firstNotIn(List<Object> rows, List<Object> others) {
        Set<Object> known = new HashSet<>(others);
        return rows.stream().filter(row -> !known.contains(row)).limit(2).toList();
    }

    private static List<Object> comparable(List<JsonNode> rows, List<String> columns, SinkDestination destination) {
        return rows.stream()
                .<Object>map(row -> columns.stream()
                        .map(name -> name.equals("score") && !destination.keepsDoubles()
                                ? (Object) row.path(name).floatValue()
                                : comparable(row.path(name)))
                        .toList())
                .toList();
    }

    /** An event has some numbers as strings, and a destination may leave out null and reorder members. */
    private static Object comparable(JsonNode value) {
        if (value.isObject()) {
            Map<String, Object> members = new TreeMap<>();
            value.properties().forEach(member -> members.put(member.getKey(), comparable(member.getValue())));
            return members;
        }
        if (value.isArray()) {
            return value.valueStream().map(SinkScenario::comparable).toList();
        }
        if (value.isNull() || value.isMissingNode()) {
            return Optional.empty();
        }
        boolean isNumber = value.isNumber() || value.asText().matches("-?[0-9]+(\\.[0-9]+)?");
        return isNumber ? new BigDecimal(value.asText()).stripTrailingZeros() : value.asText();
    }
}
