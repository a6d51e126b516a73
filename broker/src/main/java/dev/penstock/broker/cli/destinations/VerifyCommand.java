package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Sinks;
import dev.penstock.client.Verification;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the verification of a sink, shows its progress, and prints its result. */
@Command(
        name = "verify",
        description = {
            "Compares a Postgres copy, a search index or a cache with its source, while both are written.",
            "It exits with 0 only if everything was compared and no difference is left. The cluster goes on if you interrupt it."
        },
        footer = {"", "Example: penstock sinks verify reports --repair"})
final class VerifyCommand extends SharedCommands.OfOne implements Callable<Integer> {

    private static final ExponentialBackoff POLL_BACKOFF = ExponentialBackoff.doubling(50, 500);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A new leader takes the verification over, so the command outlasts an election. */
    private static final int MAX_FAILED_POLLS = 20;

    @Option(
            names = "--repair",
            description = "Write the missing and different rows, delete the surplus ones, and compare again.")
    private boolean repair;

    @Option(
            names = "--rate",
            paramLabel = "ROWS",
            description = "Most rows to read in a second, or 0 for no limit. Default: the sink's verify_rate.")
    private @Nullable Integer rate;

    @Option(names = "--last", description = "Print the result of the last verification, and start none.")
    private boolean last;

    @Option(names = "--cancel", description = "End the verification that is running.")
    private boolean cancel;

    @Override
    public Integer call() throws InterruptedException {
        if (Stream.of(last, cancel, repair || rate != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE, "expected --last and --cancel without other options of the verification", "");
        }
        Sinks sinks = sinks();
        if (cancel) {
            Verification canceled = sinks.cancelVerification(name);
            session.out()
                    .println(
                            session.isJson()
                                    ? canceled.toString()
                                    : "no verification of " + name + " is running any more");
            return ExitCode.OK;
        }
        Verification.Run run = last
                ? sinks.verification(name)
                        .last()
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.FAILURE,
                                "no verification of " + name + " has ended yet",
                                "run: penstock sinks verify " + name))
                : await(sinks, sinks.verify(name, repair, rate == null ? OptionalInt.empty() : OptionalInt.of(rate)));
        if (session.isJson()) {
            session.out().println(run.json());
        } else {
            print(run);
        }
        return run.isEqual() ? ExitCode.OK : ExitCode.FAILURE;
    }

    private Verification.Run await(Sinks sinks, Verification begun) throws InterruptedException {
        long number = begun.running().or(begun::last).orElseThrow().number();
        long shownNanos = System.nanoTime();
        Verification now = begun;
        for (int polls = 1;
                now.running().isPresent()
                        && now.last().map(Verification.Run::number).orElse(0L) < number;
                polls++) {
            if (System.nanoTime() - shownNanos >= PROGRESS_NANOS) {
                shownNanos = System.nanoTime();
                session.err()
                        .println(SinkTables.plain(progress(now.running().get().json())));
            }
            now = poll(sinks, POLL_BACKOFF.delayMillis(polls));
        }
        return now.last()
                .filter(run -> run.number() >= number)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.FAILURE, "sink '" + name + "' was replaced during the verification", ""));
    }

    private Verification poll(Sinks sinks, long pauseMillis) throws InterruptedException {
        for (int failures = 1; ; failures++) {
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
            try {
                return sinks.verification(name);
            } catch (PenstockException e) {
                if (Failures.exitCodeOf(e) != ExitCode.UNAVAILABLE || failures == MAX_FAILED_POLLS) {
                    throw e;
                }
            }
        }
    }

    private static String progress(JsonNode run) {
        return run.path("rows").asLong() + " of about "
                + Quantities.count(run.path("estimated_rows").asLong(), "row") + " read, " + counts(run) + "; "
                + run.path("activity").asText();
    }

    private static String counts(JsonNode run) {
        return Stream.of("missing", "different", "surplus")
                .map(kind -> run.path(kind).asLong() + " " + kind)
                .collect(Collectors.joining(", "));
    }

    private void print(Verification.Run run) {
        JsonNode json = run.json();
        JsonNode differences = json.path("differences");
        if (!differences.isEmpty()) {
            TextTable table = new TextTable("row", "in", "key", "columns");
            differences.forEach(one -> table.row(
                    one.path("kind").asText(),
                    SinkTables.plain(one.path("target").asText()),
                    SinkTables.plain(one.path("key").asText()),
                    joined(one.path("columns"))));
            table.print(session.out());
        }
        long found = json.path("missing").asLong()
                + json.path("different").asLong()
                + json.path("surplus").asLong();
        if (found > differences.size()) {
            session.out().println("not listed: " + Quantities.count(found - differences.size(), "row"));
        }
        if (!json.path("ignored_fields").isEmpty()) {
            session.out()
                    .println("not compared, because the body takes them from the event: "
                            + joined(json.path("ignored_fields")));
        }
        json.path("not_compared")
                .forEach(what -> session.out().println(SinkTables.plain("not compared: " + what.asText())));
        json.path("problems")
                .forEach(problem -> session.out().println(SinkTables.plain("problem: " + problem.asText())));
        session.out().println(summary(run, found));
        if (run.state().equals("different") && !json.path("repair").asBoolean()) {
            session.err().println("to correct them: penstock sinks verify " + name + " --repair");
        }
    }

    private String summary(Verification.Run run, long found) {
        JsonNode json = run.json();
        String rows = Quantities.count(json.path("rows").asLong(), "row")
                + (json.path("partial").asBoolean() ? " of the migrated tables alone" : "") + " read";
        return switch (run.state()) {
            case "equal" ->
                name + " is equal to its source: " + rows + (found == 0 ? "" : "; repaired " + counts(json));
            case "different" -> name + " differs from its source: " + rows + ", " + counts(json);
            default -> name + " is not verified: " + rows;
        };
    }

    private static String joined(JsonNode texts) {
        return SinkTables.plain(texts.valueStream().map(JsonNode::asText).collect(Collectors.joining(", ")));
    }
}
