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
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.PastedCommands;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.DeadLetters;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Webhooks;
import dev.penstock.local.postgres.DataTemplate;
import dev.penstock.storage.model.Feature;
import dev.penstock.testkit.Checkout;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** This version starts on the data directories of a {@link StoppedCluster} of each release, and goes on where that stopped. */
@Tag("slow")
@Order(2)
class ReleasedDirectoriesIT {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int NONE = -1;

    private InProcessCluster cluster;
    private PenstockClient client;

    /** Returns the commits of the releases, the newest first. */
    static List<String> commits() throws IOException {
        return Pattern.compile("(?m)^## .*, commit (\\w+)$")
                .matcher(Files.readString(Checkout.resolve("CHANGELOG.md")))
                .results()
                .map(heading -> heading.group(1))
                .toList();
    }

    /** The seed decides which node is down. Each run has all three, and also a start with none of them down. */
    static Stream<Arguments> releases() throws IOException {
        List<String> commits = commits();
        return Stream.concat(
                IntStream.range(0, commits.size())
                        .mapToObj(i -> Arguments.of(commits.get(i), Math.floorMod(Seed.VALUE + i, NODES))),
                Stream.of(Arguments.of(commits.get(Math.floorMod(Seed.VALUE, commits.size())), NONE)));
    }

    @ParameterizedTest(name = "{0} without node {1}")
    @MethodSource("releases")
    void shouldDeliverJustWhatWasUnsettled(String commit, int down) throws Exception {
        // given
        StoppedCluster stopped = StoppedCluster.read(StoppedCluster.file(commit));
        try (InProcessCluster unpacked = InProcessCluster.stopped(NODES, postgresOf(stopped), new Schema.Notes())) {
            cluster = unpacked;
            client = cluster.client();
            StoppedCluster.unpack(StoppedCluster.file(commit), cluster);
            commitDuringTheStop(cluster.postgres(), stopped);

            // when
            for (int node = 0; node < NODES; node++) {
                if (node != down) {
                    cluster.start(node);
                }
            }

            // then
            assertThat(client.ack(WORKERS, stopped.receipts().subList(0, 1)).allOk())
                    .as("the receipt of b")
                    .isTrue();
            assertThat(cluster.client(cluster.electedLeader()).cluster().featureLevel())
                    .isEqualTo(Feature.LOWEST_SERVED_LEVEL);
            cluster.awaitLogEnd(9);
            assertLeasesGoOn(stopped);
            assertOrderHolds(stopped);
            assertDeadLetterIsKept();
            if (stopped.hasWebhook()) {
                assertWebhookGoesOn();
            }
            if (stopped.hasSink()) {
                assertSinkGoesOn();
            }
            cluster.startStopped();
            assertAllNodesAgree();
        }
    }

    /** Its groups and its webhook have leases and a dead letter.  Before the finalization, a timer cannot record its choice. */
    @Test
    void shouldNameTheFormerDefaultsAfterTheUpgradeUntilTheirCommandsArePasted(@TempDir Path home) throws Exception {
        // given
        StoppedCluster stopped = StoppedCluster.read(StoppedCluster.file("de9ee5fe"));
        try (InProcessCluster unpacked = InProcessCluster.stopped(NODES, postgresOf(stopped), new Schema.Notes())) {
            cluster = unpacked;
            client = cluster.client();
            StoppedCluster.unpack(StoppedCluster.file("de9ee5fe"), cluster);
            commitDuringTheStop(cluster.postgres(), stopped);
            cluster.startStopped();
            cluster.awaitLogEnd(9);
            CliEnvironment cli = new CliEnvironment(
                    Map.of("PENSTOCK_URL", cluster.urls().getFirst().toString(), "PENSTOCK_TOKEN", cluster.token()),
                    home);
            cluster.postgres()
                    .execute(
                            "create table dues (id int primary key, at timestamptz)",
                            "grant select on dues to public",
                            "alter publication " + TestCluster.PUBLICATION + " add table dues");
            for (String timer : List.of("ended", "kept")) {
                succeed(cli, "timers", "add", timer, "--table", "public.dues", "--due", "at", "--max-overdue", "");
            }
            assertThat(formerDefaults()).isEmpty();
            assertThat(CliRun.of(cli, "webhooks", "update", WEBHOOK, "--ordering", "key")
                            .err())
                    .contains("finalize-upgrade");

            // when
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(client::finalizeUpgrade, level -> level == Feature.LATEST_LEVEL);

            // then
            Map<String, String> fixes = await().atMost(TIMEOUT).until(this::formerDefaults, found -> !found.isEmpty());
            assertThat(fixes)
                    .containsKeys("main", WORKERS, STRICT, WEBHOOK, "ended", "kept")
                    .doesNotContainKey(ORDERED);
            CliRun status = CliRun.of(cli, "status");
            assertThat(status.exitCode()).isOne();
            assertThat(status.out()).contains("--ordering");
            fixes.forEach((name, fix) -> PastedCommands.after(name.equals("kept") ? "To keep" : "To end", fix)
                    .forEach(command -> succeed(cli, command)));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(formerDefaults()).containsOnlyKeys("main"));
            assertThat(fixes.get("main"))
                    .contains("set source.whole_rows to true")
                    .doesNotContain("bigint");
            assertThat(client.group(WORKERS).ordering()).isEqualTo("key");
            assertThat(consume(WORKERS, 4)).containsExactlyInAnyOrder("f 2", "g 1", "h 1", "i 1");
            assertThat(client.ack(WORKERS, stopped.receipts()).allOk())
                    .as("the leases of 0.7.0")
                    .isTrue();
            assertFinished(WORKERS);
            assertDeadLetterIsKept();
            succeed(cli, "webhooks", "update", WEBHOOK, "--ordering", "key");
            assertWebhookGoesOn();
            assertAllNodesAgree();
        }
    }

    private static void succeed(CliEnvironment cli, String... arguments) {
        CliRun run = CliRun.of(cli, arguments);
        assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run.err()).isZero();
    }

    /** Returns the fix by the name of the resource. */
    private Map<String, String> formerDefaults() throws IOException {
        return new ObjectMapper()
                .readTree(client.json("/v1/alerts"))
                .path("alerts")
                .valueStream()
                .filter(alert -> alert.path("code").asText().equals("former_default"))
                .collect(Collectors.toMap(
                        alert -> alert.path("subject").asText(),
                        alert -> alert.path("fix").asText()));
    }

    private static TestPostgres postgresOf(StoppedCluster stopped) throws IOException {
        TestPostgres postgres = TestPostgres.started();
        postgres.stop();
        DataTemplate.changeIdentifier(postgres.dataDirectory(), stopped.systemIdentifier());
        return postgres.start();
    }

    /** The slot stands where the cluster has left it, and a row follows. */
    private static void commitDuringTheStop(TestPostgres postgres, StoppedCluster stopped) throws Exception {
        postgres.execute(
                "create database " + DESTINATION, "select pg_create_logical_replication_slot('penstock', 'pgoutput')");
        postgres.executeIn(DESTINATION, stopped.destination());
        StoppedCluster.skipWalTo(postgres, 4);
        postgres.execute(
                "select pg_replication_slot_advance('penstock', '" + stopped.slotLsn() + "')",
                "insert into notes values (8, 'i')");
    }

    private void assertLeasesGoOn(StoppedCluster stopped) {
        assertThat(consume(WORKERS, 4))
                .as("the lease that has run out, and the events that were never delivered")
                .containsExactlyInAnyOrder("f 2", "g 1", "h 1", "i 1");
        assertThat(client.release(WORKERS, stopped.receipts().subList(1, 2)).allOk())
                .isTrue();
        assertThat(consume(WORKERS, 1)).containsExactly("e 1");
        assertFinished(WORKERS);
    }

    private void assertOrderHolds(StoppedCluster stopped) {
        assertThat(consume(ORDERED, 5))
                .as("all but the update of the row that is leased")
                .containsExactlyInAnyOrder("d 1", "e 1", "f 1", "g 1", "i 1");
        assertThat(client.ack(ORDERED, List.of(stopped.orderedReceipt())).allOk())
                .isTrue();
        assertThat(consume(ORDERED, 1)).containsExactly("h 1");
        assertFinished(ORDERED);
    }

    private void assertDeadLetterIsKept() {
        assertThat(consume(STRICT, 3)).containsExactly("g 1", "h 1", "i 1");
        assertThat(client.deadLetters(STRICT).redrive(DeadLetters.Selection.ALL).count())
                .isEqualTo(1);
        assertThat(consume(STRICT, 1)).containsExactly("a 1");
        assertFinished(STRICT);
    }

    private void assertWebhookGoesOn() throws IOException {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            client.webhooks()
                    .update(
                            WEBHOOK,
                            new Webhooks.Settings(
                                    endpoint.url("/"), null, null, null, null, null, Map.of(), null, null));
            client.webhooks().resume(WEBHOOK);
            assertFinished(WEBHOOK);
            List<String> notes = new ArrayList<>();
            for (TestEndpoint.Request request : endpoint.requests()) {
                notes.addAll(new ObjectMapper().readTree(request.body()).findValuesAsText("note"));
            }
            assertThat(notes).containsExactlyInAnyOrder("e", "f", "g", "h", "i");
        }
    }

    private void assertSinkGoesOn() throws Exception {
        client.sinks().update(SINK, Map.of("database", cluster.postgres().url("postgres", DESTINATION)));
        client.sinks().resume(SINK);
        assertFinished(SINK);
        assertThat(cluster.postgres()
                        .queryIn(DESTINATION, "select record->>'note' from penstock_audit order by event_offset"))
                .containsExactly("a", "b", "c", "d", "e", "f", "g", "h", "i");
    }

    private void assertAllNodesAgree() {
        cluster.awaitReady();
        await("the same log on all nodes").atMost(TIMEOUT).untilAsserted(() -> {
            List<ClusterInfo.Node> nodes = client.cluster().nodes();
            assertThat(nodes).hasSize(NODES).map(ClusterInfo.Node::digest).doesNotContainNull();
            assertThat(nodes.stream().map(ClusterInfo.Node::digest).distinct()).hasSize(1);
        });
    }

    /** Acknowledges this many messages and all others that are ready, and returns the note and the count of deliveries of each. */
    private List<String> consume(String group, int count) {
        List<Message> messages = new ArrayList<>(StoppedCluster.receive(client, group, count, LONG));
        messages.addAll(client.receive(group, ReceiveOptions.upTo(10)).messages());
        assertThat(client.ack(group, receipts(messages)).allOk()).isTrue();
        return messages.stream()
                .map(message -> StoppedCluster.note(message) + " " + message.deliveryCount())
                .toList();
    }

    private void assertFinished(String group) {
        StoppedCluster.awaitFloor(client, group, 9);
    }
}
