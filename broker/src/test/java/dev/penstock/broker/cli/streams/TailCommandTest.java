package dev.penstock.broker.cli.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.Restores;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    void shouldBeginAtATimeInAStreamWhoseOffsetsHaveJumped() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            node.readsStored = true;
            node.log.viewed = Optional.of(node.stored);
            Restores.diverge(node.stored);
            node.groups.insert(1);

            CliRun run = tail(node, "--from 2023-01-01T00:00:00Z --limit 6");

            assertThat(run.out()).as(run.err()).hasLineCount(6).contains(Long.toString(Restores.JUMP));
        }
    }

    @Test
    void shouldPrintOnlyWhatTheFilterSelects() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            assertThat(offsets(tail(node, "--from earliest --table public.orders --limit 3")))
                    .containsExactly(0, 1, 4);
            assertThat(offsets(tail(node, "--from 2 --where record.amount>100 --limit 2")))
                    .containsExactly(2, 4);
            assertThat(offsets(tail(node, "--from 0 --table public.orders --where record.amount>100 --limit 2")))
                    .containsExactly(1, 4);
        }
    }

    @Test
    void shouldPrintEventsAsTheTransformLeavesThem() throws IOException {
        try (TestNode node = nodeWithTwoTables()) {
            String first = "--from earliest --table public.orders --limit 1 ";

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

    /** Lets the API have one event for each of these commit times. */
    private void streamWith(Instant... times) {
        List<String> events = IntStream.range(0, times.length)
                .mapToObj(i -> "{\"offset\":\"" + i + "\",\"metadata\":{\"commit_timestamp\":\"" + times[i] + "\"}}")
                .toList();
        api.responses(
                "GET /v1/streams/main", "{\"name\":\"main\",\"earliest\":\"0\",\"latest\":\"" + times.length + "\"}");
        for (int i = 0; i < times.length; i++) {
            String rest = events.stream().skip(i).collect(Collectors.joining(","));
            api.responses(
                            "GET /v1/streams/main/events?limit=1&offset=" + i,
                            "{\"events\":[" + events.get(i) + "],\"next\":\"" + (i + 1) + "\"}")
                    .responses(
                            "GET /v1/streams/main/events?limit=200&offset=" + i + "&wait=20s",
                            "{\"events\":[" + rest + "],\"next\":\"" + times.length + "\"}");
        }
    }

    @Test
    void shouldBeginAtATimeBeforeNow() {
        streamWith(IntStream.of(300, 60, 16, 5, 2, 1)
                .mapToObj(minutes -> Instant.now().minus(Duration.ofMinutes(minutes)))
                .toArray(Instant[]::new));

        assertThat(offsets(run("tail", "main", "--from", "-15m", "--limit", "2")))
                .containsExactly(3, 4);
        assertThat(offsets(run("tail", "main", "--from", "-7d", "--limit", "1")))
                .containsExactly(0);
    }

    @Test
    void shouldMissNoEventAlthoughCommitTimesAreNotInOrder() {
        Instant time = Instant.parse("2026-11-21T10:00:00Z");
        streamWith(IntStream.of(-9_000, -5, 0, -3, -2, -1, 7)
                .mapToObj(time::plusMillis)
                .toArray(Instant[]::new));

        assertThat(offsets(run("tail", "main", "--from", time.toString(), "--limit", "5")))
                .containsExactly(2, 3, 4, 5, 6);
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
                            "--from=4",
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
