package dev.penstock.broker.features.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.Message;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays and discards by a filter, from the command line. Each test has its own ids in the table. */
@OnSharedCluster
@Tag("slow")
class ChosenEventsIT {

    private final TestCluster cluster;

    @TempDir
    Path home;

    ChosenEventsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Each further argument is one word. */
    private CliRun attempt(String command, String... more) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL", cluster.uri(cluster.follower(), "").toString(), "PENSTOCK_TOKEN", cluster.token());
        return CliRun.of(
                new CliEnvironment(variables, home),
                Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new));
    }

    private String run(String command, String... more) {
        CliRun run = attempt(command, more);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private String refusal(String command, String... more) {
        CliRun run = attempt(command, more);
        assertThat(run.exitCode()).as(run.out() + run.err()).isNotZero();
        return run.err().replaceAll("\\s+", " ");
    }

    /** Returns the offset of the first event. */
    private long change(int events, String... statements) throws SQLException {
        long first = cluster.client().stream("main").events();
        cluster.postgres().execute(statements);
        cluster.awaitLogEnd(first + events);
        return first;
    }

    private List<Message> receive(String group, int max) {
        return cluster.client()
                .receive(group, ReceiveOptions.upTo(max).waiting(Duration.ofSeconds(5)))
                .messages();
    }

    /** Receives and acknowledges this many messages, and returns their notes. */
    private List<String> take(String group, int count) {
        List<String> notes = new ArrayList<>();
        await().atMost(TestCluster.TIMEOUT).until(() -> {
            List<Message> messages = receive(group, count - notes.size());
            if (!messages.isEmpty()) {
                cluster.client()
                        .ack(group, messages.stream().map(Message::receipt).toList());
            }
            messages.forEach(message -> notes.add(message.toJson().replaceAll(".*?\"note\":\"([^\"]*)\".*", "$1")));
            return notes.size() == count;
        });
        return notes;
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
    void shouldReplayTheChosenEventsAndFollowTheirRows() throws SQLException {
        run("groups create billing --action insert,update --where", "record.id != 3");
        long first = change(
                5,
                "insert into notes values (1, 'paid'), (2, 'other'), (3, 'paid')",
                "update notes set note = 'shipped' where id = 1",
                "update notes set note = 'later' where id = 2");
        take("billing", 4);
        String replay = "replay billing --at " + first;
        String paid = "record.note == 'paid'";

        assertThat(run(replay + " --dry-run --where", paid)).contains("would get 1 event again", "old state of 1 row");
        assertThat(refusal(replay + " --where", paid)).contains("to_present");
        run(replay + " --no-wait --changed-rows to_present --where", paid);
        assertThat(take("billing", 2)).containsExactly("paid", "shipped");
        awaitDone("billing");

        run(replay + " --no-wait --changed-rows range_only --table public.notes --where", paid);
        assertThat(take("billing", 1)).containsExactly("paid");
        awaitDone("billing");
    }

    @Test
    void shouldRefuseMistakesAndWhatTheConditionCannotDecide() throws SQLException {
        run("groups create careful");
        long first = change(2, "insert into notes values (10, 'a')", "delete from notes where id = 10");

        for (String command : List.of("replay careful --at " + first, "groups discard careful")) {
            assertThat(refusal(command + " --table public.ntoes")).contains("ntoes");
            assertThat(refusal(command + " --where", "record.ntoe == 'a'")).contains("ntoe");
            assertThat(refusal(command + " --where", "recrod.id == 1")).contains("recrod");
            assertThat(refusal(command + " --action insert --where", "has(changes.note)"))
                    .contains("cannot match");
            assertThat(refusal(command + " --where", "")).contains("expected a value");
            assertThat(refusal(command + " --table", "")).contains("expected");
            assertThat(refusal(command + " --where", "record.note == 'a'")).contains("cannot decide on the delete");
        }
        assertThat(refusal("groups discard careful")).contains("OFFSET");
        assertThat(run("groups discard careful --dry-run --action insert --where", "record.note == 'a'"))
                .contains("would discard 1");
        assertThat(take("careful", 2)).hasSize(2);
    }

    @Test
    void shouldDiscardMessagesInEveryStateButNoLaterOne() throws SQLException {
        run("groups create mails --action insert,update --visibility-timeout 5m");
        long first = change(4, "insert into notes values (21, 'bad'), (22, 'bad'), (23, 'bad'), (24, 'held')");
        List<String> receipts =
                receive("mails", 4).stream().map(Message::receipt).toList();
        cluster.client().nack("mails", receipts.subList(0, 1), Duration.ofHours(1));
        change(
                3,
                "update notes set note = 'bad' where id = 24",
                "update notes set note = 'behind' where id = 21",
                "insert into notes values (25, 'free')");
        assertThat(take("mails", 1)).containsExactly("free");
        cluster.client().nack("mails", receipts.subList(1, 2), Duration.ZERO);
        change(2, "insert into notes values (26, 'bad'), (27, 'unread')");
        String bad = "record.note == 'bad'";

        assertThat(run("groups discard mails --dry-run --where", bad)).contains("would discard 4", "1 more in flight");
        assertThat(run("groups discard mails --where", bad)).contains("discarded 4", "old states");
        assertThat(run("groups discard mails --where", bad)).contains("discarded 0");
        change(1, "insert into notes values (28, 'bad')");
        cluster.client().nack("mails", receipts.subList(2, 3), Duration.ZERO);
        cluster.client().ack("mails", receipts.subList(3, 4));

        assertThat(take("mails", 3)).containsExactly("behind", "unread", "bad");
        assertThat(run("groups discard mails --dry-run --at earliest"))
                .contains("would discard 0")
                .doesNotContain("in flight");
        run("groups create mails --action insert,update --visibility-timeout 5m");
        assertThat(run("replay mails --dry-run --at " + first + " --where", bad))
                .contains("6 events again");
        run("groups seek mails --yes --at " + first);
        assertThat(take("mails", 10)).filteredOn("bad"::equals).hasSize(6);
    }

    @Test
    void shouldDiscardALargeBacklogInOneStep() throws SQLException {
        run("groups create migrated --action insert,update");
        change(
                200_001,
                "insert into notes select g, 'old' from generate_series(1000, 200999) g",
                "insert into notes values (999, 'new')");

        assertThat(run("groups discard migrated --where", "record.note == 'old'"))
                .contains("discarded 200000");

        assertThat(take("migrated", 1)).containsExactly("new");
    }
}
