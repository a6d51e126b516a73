package dev.penstock.broker.protocols.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.Message;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** What the consumers of each protocol see of a replay. The stream has three inserts, and then an update of the first row. */
@OnSharedCluster
@Tag("slow")
class ReplayedMessagesIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String INSERTS = " --at 0 --until 3";

    private final TestCluster cluster;
    private final int follower;

    @TempDir
    Path home;

    ReplayedMessagesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.follower = cluster.follower();
    }

    @BeforeAll
    static void changeRows(TestCluster cluster) throws SQLException {
        cluster.postgres()
                .execute(
                        "insert into notes values (1, 'a'), (2, 'b'), (3, 'c')",
                        "update notes set note = 'd' where id = 1");
        cluster.awaitLogEnd(4);
    }

    private CliRun attempt(String command) {
        Map<String, String> variables =
                Map.of("PENSTOCK_URL", cluster.uri(follower, "").toString(), "PENSTOCK_TOKEN", cluster.token());
        return CliRun.of(new CliEnvironment(variables, home), command.split(" ", -1));
    }

    private String run(String command) {
        CliRun run = attempt(command);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out() + run.err();
    }

    /** Receives and acknowledges through a follower. */
    private List<Message> take(String group, int count) {
        List<Message> messages = new ArrayList<>();
        await().atMost(TestCluster.TIMEOUT).until(() -> {
            var received = cluster.client(follower)
                    .receive(group, ReceiveOptions.upTo(count - messages.size()).waiting(Duration.ofSeconds(5)));
            if (messages.addAll(received.messages())) {
                cluster.client().ack(group, received.receipts());
            }
            return messages.size() == count;
        });
        return messages;
    }

    private void awaitDone(String group) {
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client()
                        .replays(group)
                        .list()
                        .getFirst()
                        .state()
                        .equals("done"));
    }

    @Test
    void shouldRepeatTheSameEventsAfterAChoiceAboutChangedRows() throws Exception {
        run("groups create billing --at 0");
        List<Message> live = take("billing", 4);

        assertThat(run("replay billing --dry-run" + INSERTS))
                .contains("would get 3 events again", "old state of 1 row");
        CliRun refused = attempt("replay billing --yes" + INSERTS);
        assertThat(refused.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(refused.err()).contains("--changed-rows range_only", "--changed-rows to_present");
        run("replay billing --no-wait --changed-rows to_present" + INSERTS);
        assertThat(run("groups show billing")).containsPattern("replay +running: 0 settled");
        List<Message> again = take("billing", 4);

        assertThat(live).noneMatch(Message::replay);
        assertThat(again)
                .allMatch(Message::replay)
                .map(Message::event)
                .isEqualTo(live.stream().map(Message::event).toList());
        awaitDone("billing");
        assertThat(run("groups show billing")).doesNotContain("running");
        assertThat(JSON.readTree(run("replay billing --show --json"))
                        .at("/replays/0/settled")
                        .asInt())
                .isEqualTo(4);
        assertThat(JSON.readTree(cluster.get(follower, "/v1/audit?limit=100")).path("entries"))
                .filteredOn(entry -> entry.toString().matches(".*billing.*")
                        && entry.toString().contains("/replays"))
                .as("the refusal and the replay, but not the dry run")
                .hasSize(2)
                .anyMatch(entry -> entry.toString().contains("to_present"));
    }

    @Test
    void shouldMarkTheMessagesOfAConsumerLoop() throws Exception {
        run("groups create loop");
        run("replay loop --no-wait --changed-rows range_only" + INSERTS);
        List<Message> handled = new CopyOnWriteArrayList<>();

        try (GroupConsumer consumer = cluster.client().consumer("loop", handled::add, ConsumeOptions.defaults())) {
            Thread.startVirtualThread(consumer);
            awaitDone("loop");
        }

        assertThat(handled).hasSize(3).allMatch(Message::replay);
    }

    @Test
    void shouldKeepTheMarkInTheListsAndThroughARedrive() throws Exception {
        run("groups create strict --max-deliveries 1");
        run("replay strict --no-wait --at 1 --until 2");

        JsonNode sequin = JSON.readTree(
                cluster.send(follower, "POST", "/api/http_pull_consumers/strict/receive", "{\"wait_for\":60000}")
                        .body());

        assertThat(sequin.at("/data/0/data/metadata/penstock/replay").asBoolean())
                .as(sequin.toString())
                .isTrue();
        assertThat(run("groups messages strict")).contains("0000000000000001", "in_flight (replay)");
        cluster.client().nack("strict", List.of(sequin.at("/data/0/ack_id").asText()), Duration.ZERO);
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> run("dead-letters ls strict").contains("insert (replay)"));
        run("dead-letters redrive strict");
        assertThat(run("groups messages strict")).contains("ready (replay)");
        assertThat(run("receive strict --wait 60s --ack")).contains("1x  replay  0000000000000001");
    }

    @Test
    void shouldGiveAnAwsSdkAnAttribute() {
        run("groups create aws --at 3");
        try (SqsClient sqs = SqsClients.at(cluster.uri(follower, ""), cluster.keyId(), cluster.secret())) {
            assertThat(receive(sqs)).containsEntry("offset", "0000000000000003").doesNotContainKey("replay");
            run("replay aws --no-wait --at 1 --until 2");

            assertThat(receive(sqs)).containsEntry("offset", "0000000000000001").containsEntry("replay", "true");
        }
        awaitDone("aws");
    }

    /** Deletes the next message, and returns its attributes. */
    private static Map<String, String> receive(SqsClient sqs) {
        var message = sqs.receiveMessage(
                        request -> request.queueUrl("aws").waitTimeSeconds(20).messageAttributeNames("All"))
                .messages()
                .getFirst();
        sqs.deleteMessage(request -> request.queueUrl("aws").receiptHandle(message.receiptHandle()));
        return message.messageAttributes().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, attribute -> attribute.getValue().stringValue()));
    }

    @Test
    void shouldSendAWebhookNoBatchWithBothLiveAndReplayedEvents() throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            run("webhooks add hook " + endpoint.url("/hook") + " --table *.* --batch-size 10");
            run("webhooks pause hook");
            run("groups seek hook --at 2");
            run("replay hook --no-wait --changed-rows range_only --at 0 --until 2");
            assertThat(run("webhooks show hook")).containsPattern("replay +running: 0 of 2 events settled");

            run("webhooks resume hook");

            await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
                List<String> sent = new ArrayList<>();
                for (TestEndpoint.Request request : endpoint.requests()) {
                    JSON.readTree(request.body())
                            .forEach(event -> sent.add(event.path("offset").asLong() + " "
                                    + request.headers().get("penstock-replay")));
                }
                assertThat(sent).containsExactlyInAnyOrder("0 [true]", "1 [true]", "2 null", "3 null");
            });
            assertThat(run("replay hook --at 1 --until 3")).contains("done");
        }
    }

    /** Returns the command that a warning names, without its quotes. */
    private static String advice(String output) {
        assertThat(output).contains("old states", "`penstock ");
        return output.replaceFirst("(?s).*`penstock ([^`]*)`.*", "$1");
    }

    private List<Long> offsets(String group, int count) {
        return take(group, count).stream()
                .map(message -> Long.parseLong(message.event().offset()))
                .toList();
    }

    private void awaitSent(String group, int count) {
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client().replays(group).list().getFirst().sent() == count);
    }

    @Test
    void shouldNameTheRowsThatACancelLeavesUntilItsCommandHasCorrectedThem() {
        run("groups create halted");
        run("replay halted --no-wait --changed-rows to_present --at 0 --until 1");
        assertThat(offsets("halted", 1)).containsExactly(0L);

        String command = advice(run("replay halted --cancel"));

        assertThat(advice(run("replay halted --show"))).isEqualTo(command);
        run(command + " --no-wait");
        assertThat(offsets("halted", 2)).containsExactly(0L, 3L);
        awaitDone("halted");
        assertThat(run("replay halted --show")).doesNotContain("warning");
    }

    @Test
    void shouldNameTheRowsThatASeekLeaves() {
        run("groups create moved --at 0");
        take("moved", 1);
        cluster.client().receive("moved", ReceiveOptions.upTo(1));

        String planned = advice(run("groups seek moved --at 4 --dry-run"));
        assertThat(advice(run("groups seek moved --at 4"))).isEqualTo(planned);
        run(planned + " --no-wait");
        assertThat(offsets("moved", 1)).containsExactly(1L);

        String ended = run("groups seek moved --at 4");
        assertThat(ended).contains("cancels the replay");
        assertThat(advice(ended)).isEqualTo(planned);

        assertThat(run(advice(run("groups seek moved --at 0 --until 1")))).doesNotContain("warning");
        assertThat(offsets("moved", 4)).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void shouldDropTheMessagesOfAReplayThatANarrowedFilterExcludesAndCountAllOutcomes() {
        run("groups create narrowed --max-deliveries 1");
        run("replay narrowed --no-wait --changed-rows range_only" + INSERTS);
        awaitSent("narrowed", 3);

        run("groups update narrowed --yes --where record.id!=1");

        assertThat(offsets("narrowed", 1)).containsExactly(1L);
        cluster.client()
                .nack(
                        "narrowed",
                        cluster.client()
                                .receive("narrowed", ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(20)))
                                .receipts(),
                        Duration.ZERO);
        awaitDone("narrowed");
        var replay = cluster.client().replays("narrowed").list().getFirst();
        assertThat(List.of(replay.acknowledged(), replay.deadLetters(), replay.discarded()))
                .containsOnly(1L);
        assertThat(replay.warnings()).singleElement().asString().contains("not acknowledged 2 of 3");
    }

    @Test
    void shouldCancelTheRunningReplay() {
        run("groups create regret");
        run("replay regret --no-wait --at 0");

        assertThat(run("replay regret --cancel")).contains("cancelled");

        assertThat(attempt("replay regret --cancel").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }
}
