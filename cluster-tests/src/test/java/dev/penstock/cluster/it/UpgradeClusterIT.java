package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.Backfill;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Fills;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Replays;
import dev.penstock.client.RetryLater;
import dev.penstock.client.StartAt;
import dev.penstock.client.Timers;
import dev.penstock.storage.model.Feature;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster of the newest release becomes one of this version node by node. It keeps the decisions about its timer, the checkpoint of its
 * backfill, the record of which leases have run out, a running replay, a message that waits for its retry and one that waits for its
 * queue. Both versions write one archive, which keeps what it can answer.
 */
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class UpgradeClusterIT {
    /** Far more rows than a paced backfill stores for a group without consumers. */
    private static final int BOOKS = 500;

    @Test
    void shouldUpgradeNodeByNodeUnderLoadAndGoBackUntilItIsFinished(@TempDir Path lake) throws Exception {
        try (ReleasedCluster cluster = ReleasedCluster.start()) {
            // given
            PenstockClient client = cluster.client();
            TestPostgres postgres = cluster.postgres();
            String release = ReleasedFiles.commit();
            assertThat(client.cluster().nodes())
                    .extracting(ClusterInfo.Node::commit)
                    .contains(release);
            client.sinks()
                    .create(
                            GroupSpec.named("lake").from(StartAt.earliest()),
                            "archive",
                            Map.of("target", lake.toString(), "file_age", "2s"));
            createTables(postgres);
            String booksFrom = await("the archive's own backfill")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> archiveAnswersBooksFrom(client), from -> !from.isEmpty());
            failOneJobAndAbandonAnother(postgres, client);
            replayJobsAndFinishOne(client);
            retryOneJobLater(client);
            postgres.execute("select pg_logical_emit_message(true, 'penstock:q:letters', 'invitation')");
            beginPacedBackfill(client);
            holdOldInvoiceAndPause(postgres, client);

            // when
            assertThat(cluster.upgradeUnderLoad()).isEqualTo(Feature.LATEST_LEVEL);

            // then
            assertThat(client.cluster().nodes())
                    .extracting(ClusterInfo.Node::commit)
                    .doesNotContain(release);
            assertOnlyAbandonedJobIsWithheld(client);
            assertThat(backfill(client).rows())
                    .as("the rows of a backfill without consumers")
                    .isLessThan(BOOKS);
            assertThat(consume(client, "paced", BOOKS))
                    .as("each row once, because the backfill goes on from its checkpoint")
                    .map(UpgradeClusterIT::id)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, BOOKS).boxed().toList());
            assertReplayGoesOn(client);
            assertWaitingJobIsUncounted(client);
            assertNewQueueGetsEarlierMessage(client);
            assertTimerGoesOn(postgres, client);
            assertThat(archiveAnswersBooksFrom(client)).isEqualTo(booksFrom);
            assertArchiveIsWhole(cluster);
            cluster.assertSameState();
        }
    }

    /** A fill refuses an archive with a hole, and checks each file. */
    private static void assertArchiveIsWhole(ReleasedCluster cluster) throws Exception {
        PenstockClient client = cluster.client();
        long end = cluster.rig().logEnd();
        await("the archive")
                .atMost(TestCluster.TIMEOUT)
                .until(() -> Long.parseLong(client.group("lake").floor()) >= end);
        client.fills().begin("all", Map.of("sink", "lake"), StartAt.earliest(), StartAt.offset(Long.toString(end)));
        Fills.Fill fill = await("the fill")
                .atMost(TestCluster.TIMEOUT)
                .until(() -> client.fills().list().get(0), Fills.Fill::done);
        assertThat(fill.events()).isEqualTo(end);
    }

    private static void createTables(TestPostgres postgres) throws Exception {
        postgres.execute(
                "create table jobs (id int primary key)",
                "create table books (id int primary key)",
                "create table payers (id int primary key, name text)",
                """
                create table invoices (
                    id int primary key, due timestamptz, "payState" text default 'OPEN', payer int default 1 references payers)""",
                "insert into books select generate_series(1, " + BOOKS + ")",
                "insert into payers values (1, 'Ann')",
                "alter publication " + TestCluster.PUBLICATION + " add table jobs, books, payers, invoices");
    }

    private static void failOneJobAndAbandonAnother(TestPostgres postgres, PenstockClient client) throws Exception {
        client.createGroup(GroupSpec.named("jobs").ofTables(List.of("public.jobs")));
        postgres.execute("insert into jobs values (1), (2)");
        Message failed = receive(client, "jobs", ReceiveOptions.upTo(1)).get(0);
        receive(client, "jobs", ReceiveOptions.upTo(1).visibleAfter(Duration.ofSeconds(1)));
        client.nack("jobs", List.of(failed.receipt()), Duration.ZERO);
        await("the end of the lease")
                .atMost(TestCluster.TIMEOUT)
                .until(() -> client.group("jobs").json().path("ready").asInt() == 2);
    }

    private static void assertOnlyAbandonedJobIsWithheld(PenstockClient client) {
        ReceiveOptions options = ReceiveOptions.upTo(2)
                .visibleAfter(Duration.ofMinutes(1))
                .withholdingAbove(1)
                .withholdingOnlyExpired();
        assertThat(receive(client, "jobs", options))
                .as("the job that has failed, without the one whose lease has run out")
                .map(UpgradeClusterIT::id)
                .containsExactly(1);
    }

    private static void replayJobsAndFinishOne(PenstockClient client) {
        client.createGroup(jobsFromTheStart("again"));
        consume(client, "again", 2);
        client.replays("again").begin(Replays.Range.from(StartAt.earliest()));
        Message first = receive(client, "again", ReceiveOptions.upTo(1)).getFirst();
        assertThat(id(first)).isOne();
        client.ack("again", List.of(first.receipt()));
    }

    private static void assertReplayGoesOn(PenstockClient client) {
        assertThat(consume(client, "again", 1)).map(UpgradeClusterIT::id).containsExactly(2);
        Replays.Replay replay = await("the end of the replay")
                .atMost(TestCluster.TIMEOUT)
                .until(() -> client.replays("again").list().getFirst(), one -> !one.active());
        assertThat(replay.state()).isEqualTo("done");
        assertThat(replay.settled()).isEqualTo(2);
    }

    private static void retryOneJobLater(PenstockClient client) {
        client.createGroup(jobsFromTheStart("patient").atMostDelivered(1));
        MessageHandler handler = message -> {
            if (id(message) == 1) {
                throw new RetryLater(Duration.ofHours(1));
            }
        };
        try (GroupConsumer consumer = client.consumer("patient", handler, ConsumeOptions.defaults())) {
            Thread.ofVirtual().start(consumer);
            await("a job that waits")
                    .atMost(TestCluster.TIMEOUT)
                    .until(
                            () -> client.group("patient"),
                            group -> group.delayed() == 1 && group.inFlight() + group.ready() + group.backlog() == 0);
        }
    }

    private static void assertWaitingJobIsUncounted(PenstockClient client) {
        assertThat(client.retryNow("patient", OptionalLong.empty())).isOne();
        assertThat(consume(client, "patient", 1)).singleElement().satisfies(message -> {
            assertThat(id(message)).isOne();
            assertThat(message.deliveryCount()).isOne();
        });
    }

    private static GroupSpec jobsFromTheStart(String name) {
        return GroupSpec.named(name).ofTables(List.of("public.jobs")).from(StartAt.earliest());
    }

    private static void assertNewQueueGetsEarlierMessage(PenstockClient client) {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        file.putArray("queues").addObject().put("name", "letters").put("stream", TestCluster.STREAM);
        client.resources().apply(file, false, false);
        assertThat(consume(client, "letters", 1))
                .map(message -> message.event().row().path("content").asText())
                .containsExactly("invitation");
    }

    /** Returns the time from which the archive can show the books as they were, or an empty text. */
    private static String archiveAnswersBooksFrom(PenstockClient client) {
        return client.sinks()
                .tables("lake")
                .path("tables")
                .valueStream()
                .filter(table -> table.path("table").asText().equals("public.books"))
                .map(table -> table.path("from").asText(""))
                .findFirst()
                .orElse("");
    }

    private static void beginPacedBackfill(PenstockClient client) {
        client.createGroup(GroupSpec.named("paced").ofTables(List.of("public.books")));
        client.sources().backfillPaced(TestCluster.STREAM, "paced", "public.books", null, null);
        await().atMost(TestCluster.TIMEOUT).until(() -> backfill(client).rows() > 0);
    }

    /** Invoice 1 is dismissed, 2 is held back, 3 is paid, and 4 becomes due during the pause. */
    private static void holdOldInvoiceAndPause(TestPostgres postgres, PenstockClient client) throws Exception {
        // Read as a filter, this condition would compare two texts, and so select the paid invoice too.
        Timers.Rule rule = Timers.Rule.of("public.invoices", "due", "\"payState\" <> 'PAID'", "payers (name)");
        client.timers().add("unpaid", null, rule.withMaxOverdue(Duration.ofDays(1)));
        client.createGroup(GroupSpec.named("unpaid").ofTables(List.of("timers.unpaid")));
        insertOldInvoice(postgres, client, 1);
        client.timers().dismissHeld("unpaid");
        insertOldInvoice(postgres, client, 2);
        client.timers().pause("unpaid");
        postgres.execute("insert into invoices values (3, now(), 'PAID'), (4, now(), 'OPEN')");
    }

    private static void assertTimerGoesOn(TestPostgres postgres, PenstockClient client) throws Exception {
        Timers.Timer timer = client.timers().describe("unpaid");
        assertThat(timer.state()).isEqualTo("paused");
        assertThat(timer.held()).isEqualTo(1);

        client.timers().resume("unpaid");
        assertThat(consume(client, "unpaid", 1))
                .as("the open invoice that has become due during the pause")
                .singleElement()
                .satisfies(firing -> {
                    assertThat(id(firing)).isEqualTo(4);
                    assertThat(firing.event().row().findValuesAsText("name")).containsExactly("Ann");
                });

        client.timers().fireHeld("unpaid");
        assertThat(consume(client, "unpaid", 1))
                .as("the invoice that was held back, without the dismissed one")
                .map(UpgradeClusterIT::id)
                .containsExactly(2);

        insertOldInvoice(postgres, client, 5);
        assertThat(client.receive("unpaid", ReceiveOptions.upTo(10)).messages()).isEmpty();
    }

    /** Returns when this invoice is the only one that the timer holds back. */
    private static void insertOldInvoice(TestPostgres postgres, PenstockClient client, int id) throws Exception {
        postgres.execute("insert into invoices values (" + id + ", '2020-01-10')");
        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(client.timers().describe("unpaid").heldKeys())
                                .singleElement()
                                .asString()
                                .contains(Integer.toString(id)));
    }

    /** Acknowledges the group's messages until it has had at least this many. */
    private static List<Message> consume(PenstockClient client, String group, int count) {
        List<Message> all = new ArrayList<>();
        while (all.size() < count) {
            List<Message> messages = receive(client, group, ReceiveOptions.upTo(BOOKS));
            all.addAll(messages);
            client.ack(group, messages.stream().map(Message::receipt).toList());
        }
        return all;
    }

    private static List<Message> receive(PenstockClient client, String group, ReceiveOptions options) {
        ReceiveOptions waiting = options.waiting(Duration.ofSeconds(5));
        return await("messages of " + group)
                .atMost(TestCluster.TIMEOUT)
                .until(() -> client.receive(group, waiting).messages(), messages -> !messages.isEmpty());
    }

    /** The paced backfill is later than that of the archive. */
    private static Backfill backfill(PenstockClient client) {
        return client.sources().backfills(TestCluster.STREAM).stream()
                .filter(backfill -> backfill.table().equals("public.books"))
                .max(Comparator.comparingLong(Backfill::id))
                .orElseThrow();
    }

    private static int id(Message message) {
        return message.event().row().path("id").asInt();
    }
}
