package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.Sinks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages sinks: groups whose messages the cluster writes to other systems. */
@Command(
        name = "sinks",
        description = "Manages sinks, which write to Kafka, Postgres or search.",
        subcommands = {
            AddSinkCommand.class,
            SinksCommand.Ls.class,
            SinksCommand.Show.class,
            SinksCommand.Update.class,
            SinksCommand.Test.class,
            SinksCommand.Pause.class,
            SinksCommand.Resume.class,
            SinksCommand.AcceptGap.class,
            SinksCommand.Delete.class
        })
public final class SinksCommand extends ParentCommand {

    private static void print(Session session, List<SinkInfo> sinks) {
        TextTable table = new TextTable("sink", "type", "state", "backlog", "in flight", "dead letters", "destination");
        for (SinkInfo one : sinks) {
            table.row(
                    one.name(),
                    one.type(),
                    one.state(),
                    one.backlog(),
                    one.inFlight(),
                    one.deadLetters(),
                    one.destination());
        }
        table.print(session.out());
        sinks.forEach(one -> printProblems(session, one));
    }

    private static void printProblems(Session session, SinkInfo sink) {
        String name = sink.name();
        if (sink.state().equals("disabled")) {
            say(session, name + " is disabled: " + sink.reason());
            say(session, "  when penstock sinks test " + name + " succeeds: penstock sinks resume " + name);
        } else if (!sink.reason().isEmpty()) {
            say(session, name + " gets no events: " + sink.reason());
        } else if (!sink.failure().isEmpty()) {
            say(session, name + " fails: " + sink.failure());
        }
        if (!sink.gapOffset().isEmpty()) {
            say(session, name + " may lack changes, because a gap in the source has reached it");
            say(session, "  after a backfill: penstock sinks accept-gap " + name);
        }
    }

    /** A destination has written a part of the text, so it must not control the terminal. */
    static String plain(@Nullable String text) {
        return String.valueOf(text).replaceAll("\\p{Cc}", " ");
    }

    private static void say(Session session, String line) {
        session.err().println(plain(line));
    }

    static void show(Session session, SinkInfo sink) {
        if (session.isJson()) {
            session.out().println(sink);
        } else {
            print(session, List.of(sink));
        }
        sink.warnings().forEach(warning -> say(session, "warning: " + warning));
    }

    @Command(name = "list", aliases = "ls", description = "Lists all sinks.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/sinks"));
            } else {
                print(session, session.client().sinks().list());
            }
        }
    }

    @Command(name = "show", description = "Shows a sink with its settings. A secret that is set is shown as true.")
    static final class Show extends OfSink implements Runnable {

        @Override
        public void run() {
            SinkInfo shown = session.client().sinks().show(sink);
            if (session.isJson()) {
                session.out().println(shown);
                return;
            }
            TextTable table = new TextTable("property", "value");
            addRows(table, "", shown.json());
            table.print(session.out());
        }

        private static void addRows(TextTable table, String prefix, JsonNode object) {
            for (Map.Entry<String, JsonNode> member : object.properties()) {
                String name = prefix + member.getKey().replace('_', ' ');
                if (member.getValue().isObject()) {
                    addRows(table, name.equals("settings") ? "" : name + " ", member.getValue());
                } else {
                    table.row(name, text(member.getValue()));
                }
            }
        }

        private static String text(JsonNode value) {
            if (value.isArray()) {
                return value.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
            }
            return value.asText("").contains("-----BEGIN ") ? "(PEM text)" : value.asText("");
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes the given settings of a sink. For its filter, transform and retries, use penstock groups update.",
                "penstock sinks add TYPE --help describes the settings of each type."
            },
            footer = {"", "Example: penstock sinks update orders --timeout 1m"})
    static final class Update extends ChangeOfSink implements Runnable {

        @Override
        public void run() {
            Map<String, @Nullable Object> changes = changes();
            if (changes.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "nothing to change was given", "see: penstock sinks update --help");
            }
            show(session, session.client().sinks().update(sink, changes));
        }
    }

    @Command(
            name = "test",
            description =
                    "Tests the connection and the settings of a sink. Settings that are given are tried, not saved.",
            footer = {"", "Example: penstock sinks test orders"})
    static final class Test extends ChangeOfSink implements Callable<Integer> {

        @Override
        public Integer call() {
            return print(session, session.client().sinks().test(sink, changes()));
        }

        /** Returns the exit code. */
        static int print(Session session, Sinks.Tested tested) {
            String text = tested.ok()
                    ? "ok: " + tested.destination() + " can be used (" + tested.took() + ")"
                    : "failed: " + tested.destination() + ": " + tested.failure();
            session.out().println(session.isJson() ? tested.toJson() : plain(text));
            return tested.ok() ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    @Command(name = "pause", description = "Pauses a sink.")
    static final class Pause extends OfSink implements Runnable {

        @Override
        public void run() {
            show(session, session.client().sinks().pause(sink));
        }
    }

    @Command(
            name = "resume",
            description = "Resumes a paused or disabled sink, and sends the events that wait for a retry at once.")
    static final class Resume extends OfSink implements Runnable {

        @Override
        public void run() {
            show(session, session.client().sinks().resume(sink));
        }
    }

    @Command(name = "accept-gap", description = "Ends the alert about a gap in the source that has reached a sink.")
    static final class AcceptGap extends OfSink implements Runnable {

        @Override
        public void run() {
            show(session, session.client().sinks().acceptGap(sink));
        }
    }

    @Command(
            name = "delete",
            aliases = {"remove", "rm"},
            description = "Deletes a sink with its group. The destination keeps what it has.")
    static final class Delete extends OfSink implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require(
                    sink, "sink '" + sink + "' would be deleted with its unsent messages and its dead letters", "");
            Sinks sinks = session.client().sinks();
            SinkInfo found = sinks.show(sink);
            sinks.delete(sink);
            session.err()
                    .println("deleted " + sink + " with its group (backlog: " + found.backlog()
                            + ", in flight or delayed: " + (found.inFlight() + found.delayed()) + ", dead letters: "
                            + found.deadLetters() + ")");
        }
    }

    /** Command for one sink. */
    abstract static class OfSink extends ClientCommand {

        @Parameters(index = "0", paramLabel = "SINK", description = "Name of the sink.")
        String sink = "";
    }

    /** Command for one sink, with the settings of all types. */
    abstract static class ChangeOfSink extends OfSink {

        @Mixin
        private final SettingOptions settings = SettingOptions.ofAnySink();

        @Option(
                names = "--unset",
                paramLabel = "SETTING",
                split = ",",
                description = "Setting that returns to its default, such as password; may be repeated.")
        private List<String> unset = List.of();

        final Map<String, @Nullable Object> changes() {
            Map<String, @Nullable Object> changes = new LinkedHashMap<>(settings.given());
            for (String setting : unset) {
                String name = setting.replace('-', '_');
                if (changes.get(name) != null) {
                    throw new CommandFailed(ExitCode.USAGE, "expected " + name + " to be given or unset, not both", "");
                }
                changes.put(name, null);
            }
            return changes;
        }
    }
}
