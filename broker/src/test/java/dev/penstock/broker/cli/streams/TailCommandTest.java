package dev.penstock.broker.cli.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.Restores;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TailCommandTest extends OnFakeApi {

    private static final String TOKEN = "ADMIN." + TestNode.SECRET;

    /** A node with orders at the offsets 0, 1 and 4, and customers between them. */
    private static TestNode nodeWithTwoTables() throws IOException {
        TestNode node = TestNode.start();
        Events events = node.groups.events;
        events.insert(Events.ORDERS, "{\"amount\":50}", "{\"amount\":150}");
        events.insert(Events.CUSTOMERS, "{\"amount\":250}", "{\"amount\":5}");
        events.insert(Events.ORDERS, "{\"amount\":350}");
        node.log.append(5);
        return node;
    }

    private CliRun tail(TestNode node, String arguments) {
        Map<String, String> variables = Map.of("PENSTOCK_URL", node.uri().toString(), "PENSTOCK_TOKEN", TOKEN);
        return CliRun.of(new CliEnvironment(variables, home), ("tail main " + arguments).split(" ", -1));
    }

    private static List<Integer> offsets(CliRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out()
                .lines()
                .map(line -> Integer.valueOf(line.substring(0, line.indexOf(' '))))
                .toList();
    }

    @Test
    void shouldTailFromTheEndByDefault() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            CompletableFuture<CliRun> run =
                    CompletableFuture.supplyAsync(() -> tail(node, "--limit 1"), Thread::startVirtualThread);
            // The command has learned where the stream ends, and waits there.
            await().until(() -> run.isDone() || (!node.answered.isEmpty() && node.pending.get() == 1));

            node.log.append(2);

            assertThat(offsets(run.join())).containsExactly(5);
        }
    }

    @Test
    void shouldBeginAtATimeInAStreamWhoseOffsetsHaveJumped() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            node.readsStored = true;
            node.log.viewed = Optional.of(node.stored);
            Restores.diverge(node.stored);
            node.groups.insert(1);

            CliRun run = tail(node, "--at 2023-01-01T00:00:00Z --limit 6");

            assertThat(run.out()).as(run.err()).hasLineCount(6).contains(Long.toString(Restores.JUMP));
        }
    }

    @Test
    void shouldPrintOnlyWhatTheFilterSelects() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            assertThat(offsets(tail(node, "--at earliest --table public.orders --limit 3")))
                    .containsExactly(0, 1, 4);
            assertThat(offsets(tail(node, "--at 2 --where record.amount>100 --limit 2")))
                    .containsExactly(2, 4);
            assertThat(offsets(tail(node, "--at 0 --table public.orders --where record.amount>100 --limit 2")))
                    .containsExactly(1, 4);
        }
    }

    @Test
    void shouldPrintEventsAsTheTransformLeavesThem() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            String first = "--at earliest --table public.orders --limit 1 ";

            assertThat(tail(node, first + "--mask *.*=amount").out()).endsWith("{\"amount\":\"***\"}\n");
            assertThat(tail(node, first + "--format row").out()).isEqualTo("{\"amount\":50}\n");
            assertThat(tail(node, first + "--body 1/(record.amount-50)").out()).contains("error", "division by zero");
        }
    }

    @Test
    void shouldRefuseAFilterThatCannotBeRead() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            assertThat(tail(node, "--where record.amount>").exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(tail(node, "--table orders").err()).contains("schema.table");
        }
    }

    @Test
    void shouldTakeATimeAsPeopleHaveItAndSayWhichZoneItHasTaken() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            node.readsStored = true;
            node.log.viewed = Optional.of(node.stored);

            CliRun date = tail(node, "--at 2001-02-03 --limit 1");

            assertThat(offsets(date)).containsExactly(0);
            assertThat(date.err()).contains("'2001-02-03' is taken in this machine's zone " + ZoneId.systemDefault());
            assertThat(offsets(tail(node, "--at -9000d --limit 1"))).containsExactly(0);
            assertThat(offsets(tail(node, "--at 0/1 --limit 1"))).containsExactly(0);
        }
    }

    @Test
    void shouldCountARelativeTimeBackFromTheClockOfPostgres() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            node.readsStored = true;
            node.log.viewed = Optional.of(node.stored);
            node.commits.clock = Clock.fixed(Instant.parse("2001-02-03T00:00:00Z"), ZoneId.of("UTC"));

            assertThat(offsets(tail(node, "--at -1s --until 2"))).containsExactly(0, 1);
        }
    }

    @Test
    void shouldRefuseATimeFromWhichEventsAreDeletedOrThatLiesInTheFuture() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            node.readsStored = true;
            node.log.viewed = Optional.of(node.stored);
            assertThat(offsets(tail(node, "--at 2001-01-01T00:00:00Z --limit 1")))
                    .containsExactly(0);
            node.stored
                    .submit(List.of(
                            new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)),
                            new RetentionCommand.Trim(1, 1)))
                    .join();

            CliRun trimmed = tail(node, "--at 2001-01-01T00:00:00Z --limit 1");
            CliRun future = tail(node, "--at 2999-01-01T00:00:00Z --limit 1");

            assertThat(List.of(trimmed, future))
                    .allMatch(run -> run.exitCode() != 0 && run.out().isEmpty());
            assertThat(trimmed.err()).contains("is whole from the offset 0000000000000002");
            assertThat(future.err()).contains("lies in the future");
        }
    }

    @Test
    void shouldEndWhenItsPipeClosesAlthoughTheStreamIsIdle() throws Exception {
        assumeTrue(
                new ProcessBuilder("tail", "--pid=1", "/dev/null").start().waitFor() == 0,
                "only GNU tail notices a closed pipe");
        try (TestNode node = nodeWithTwoTables()) {
            Process tail = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            PenstockCommand.class.getName(),
                            "tail",
                            "main",
                            "--at=4",
                            "--table=public.orders",
                            "--url=" + node.uri(),
                            "--token=" + TOKEN)
                    .start();
            try {
                assertThat(tail.inputReader().readLine()).contains("{\"amount\":350}");

                tail.getInputStream().close();

                assertThat(tail.waitFor()).isZero();
            } finally {
                tail.destroyForcibly();
            }
        }
    }
}
