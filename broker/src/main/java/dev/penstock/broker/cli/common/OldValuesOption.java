package dev.penstock.broker.cli.common;

import dev.penstock.client.Databases;
import dev.penstock.client.PenstockException;
import dev.penstock.storage.model.TableName;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/**
 * Option {@code --old-values} of the commands that create or change readers, and the offer that it confirms. It is not part of
 * {@code --yes}, because the step changes the user's database and has a lasting cost.
 */
public final class OldValuesOption {

    @Option(
            names = "--old-values",
            description =
                    "Give tables REPLICA IDENTITY FULL if their old values are needed, instead of being asked or refused.")
    private boolean given;

    /** What gives tables of one source their old values, as a dry run has shown it. */
    public record Step(String source, List<String> tables, Databases.FullIdentity dryRun) {}

    /**
     * Sends a request. If it is refused only because tables lack old values, offers them, and sends it again.
     *
     * @param source returns that of the reader, and is called only for an offer
     */
    public <T> T send(Session session, Supplier<String> source, Supplier<T> request) {
        try {
            return request.get();
        } catch (PenstockException refusal) {
            if (refusal.needsFullIdentity().isEmpty()) {
                throw refusal;
            }
            List<Step> steps = steps(session, Map.of(source.get(), refusal.needsFullIdentity()), () -> refusal);
            take(session, steps, Failures.text(refusal, session.arguments()));
            return request.get();
        }
    }

    /**
     * Makes a dry run in each source.
     *
     * @param refusal is thrown if the key may not make one
     */
    public static List<Step> steps(
            Session session, Map<String, List<String>> tablesBySource, Supplier<RuntimeException> refusal) {
        Databases databases = session.client().sources().databases();
        List<Step> steps = new ArrayList<>();
        try {
            tablesBySource.forEach((source, tables) -> {
                List<String> exact = tables.stream()
                        .map(table -> TableName.parse(table).exactText())
                        .toList();
                steps.add(new Step(source, exact, databases.setFullIdentity(source, exact, null, true)));
            });
        } catch (PenstockException e) {
            throw Failures.exitCodeOf(e) == ExitCode.AUTHENTICATION ? refusal.get() : e;
        }
        return steps;
    }

    /** Prints the statements and their estimate. */
    public static void show(PrintWriter out, List<Step> steps) {
        for (Step step : steps) {
            say(
                    out,
                    "This needs the old values of " + String.join(", ", step.tables) + " in source " + step.source
                            + ", for which Postgres must run:");
            step.dryRun.statements().forEach(sql -> out.println("  " + plain(sql) + ";"));
            say(out, step.dryRun.cost());
        }
        out.flush();
    }

    /** Fails with the refusal if the source's role may not run the statements, which {@link #show} has printed. */
    public static void requireOwner(List<Step> steps, String refusal) {
        if (steps.stream().anyMatch(step -> step.dryRun.needsOwner())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    refusal,
                    "the source's role does not own the tables, so run the statements above as their owner, and repeat this command");
        }
    }

    /**
     * Shows the steps, asks once, and takes them.
     *
     * @param refusal the message with which a script fails that has not confirmed them
     */
    public void take(Session session, List<Step> steps, String refusal) {
        Optional<Terminal> person = session.cli().terminal().get();
        if (!given && person.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, refusal + offer(steps, refusal), "");
        }
        // It comes first, because it has the other ways out, such as naming only the actions that need no old values.
        if (!given) {
            refusal.lines().forEach(line -> say(session.err(), line));
        }
        show(session.err(), steps);
        requireOwner(steps, given ? refusal : "");
        if (!given) {
            String answer = person.orElseThrow().ask("Run this, and go on? [y/N] ");
            if (!answer.strip().matches("(?i)y(es)?")) {
                throw new CommandFailed(ExitCode.FAILURE, "not confirmed, so the replica identity stays as it is", "");
            }
        }
        for (Step step : steps) {
            session.client().sources().databases().setFullIdentity(step.source, step.tables, null, false);
            say(session.err(), "New changes of " + String.join(", ", step.tables) + " have their old values.");
        }
    }

    /** Returns the line that a script gets after the refusal, unless that has the owner's statements already. */
    private static String offer(List<Step> steps, String refusal) {
        if (steps.stream().noneMatch(step -> step.dryRun.needsOwner())) {
            return steps.stream()
                    .map(step -> step.dryRun.cost())
                    .collect(Collectors.joining(
                            " ",
                            "\nOr: Add --old-values, which gives the tables REPLICA IDENTITY FULL and goes on. ",
                            ""));
        }
        List<String> statements = steps.stream()
                .flatMap(step -> step.dryRun.statements().stream())
                .toList();
        return statements.stream().allMatch(refusal::contains)
                ? ""
                : "\nOr: Run this as the owner of the tables: `" + String.join("; ", statements) + "`";
    }

    private static void say(PrintWriter out, String text) {
        Lines.wrapped("", plain(text), 0).forEach(out::println);
    }

    /** Control characters in a name from the network must not reach the terminal. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
