package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.deadletters.DeadLettersCommand;
import dev.penstock.broker.cli.groups.ReplayProgress;
import dev.penstock.broker.cli.groups.RetryOptions;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.Sinks;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommands that {@code sinks} and {@code webhooks} both have. Each calls the routes of its parent. */
final class SharedCommands {

    private static final String TIMES = "a time (2026-11-21T10:00:00Z or -2h)";

    private SharedCommands() {}

    /** A command for one sink or webhook. */
    abstract static class OfOne extends ClientCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "Its name.")
        String name = "";

        @Spec
        private @Nullable CommandSpec command;

        final boolean isWebhooks() {
            return Objects.requireNonNull(command).parent().name().equals("webhooks");
        }

        final Sinks sinks() {
            return session.client().sinks();
        }

        final Webhooks webhooks() {
            return session.client().webhooks();
        }

        final SinkInfo call(
                BiFunction<Sinks, String, SinkInfo> ofSink, BiFunction<Webhooks, String, WebhookInfo> ofWebhook) {
            return isWebhooks() ? new SinkInfo(ofWebhook.apply(webhooks(), name).json()) : ofSink.apply(sinks(), name);
        }
    }

    @Command(name = "show", description = "Shows its state and its settings, without secrets.")
    static final class Show extends OfOne implements Runnable {

        @Override
        public void run() {
            SinkInfo shown = call(Sinks::show, Webhooks::show);
            if (session.isJson()) {
                session.out().println(shown);
                return;
            }
            TextTable table = new TextTable("property", "value");
            addRows(table, "", shown.json().deepCopy().put("state", SinkTables.state(shown)));
            ReplayProgress.addTo(table, session, shown.json());
            table.print(session.out());
            if (shown.json().has("copy")) {
                SinkTables.copied(session, shown, sinks().verification(name).json());
            } else if (shown.type().equals("archive")) {
                ArchiveTables.show(session, name);
            }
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
            name = "attempts",
            description = "Lists the last attempts of the current leader, newest first.",
            footer = {"", "Example: penstock ${PARENT-COMMAND-NAME} attempts orders --event 01J5BCFR8F8DBJDXAQ5YJPZ6VY"
            })
    static final class Attempts extends OfOne implements Runnable {

        @Option(
                names = "--event",
                paramLabel = "ID",
                description = "List only attempts with this event, given by its id or offset.")
        private @Nullable String event;

        @Override
        public void run() {
            List<Webhooks.Attempt> attempts =
                    isWebhooks() ? webhooks().attempts(name, event) : sinks().attempts(name, event);
            if (session.isJson()) {
                session.out().println(Webhooks.Attempt.toJson(attempts));
            } else {
                SinkTables.attempts(session.out(), attempts, isWebhooks());
            }
        }
    }

    @Command(name = "pause", description = "Sends nothing until it is resumed.")
    static final class Pause extends OfOne implements Runnable {

        @Override
        public void run() {
            SinkTables.show(session, call(Sinks::pause, Webhooks::pause));
        }
    }

    @Command(
            name = "resume",
            description = "Resumes it if it is paused or disabled, and sends the events that wait for a retry at once.")
    static final class Resume extends OfOne implements Runnable {

        @Override
        public void run() {
            SinkTables.show(session, call(Sinks::resume, Webhooks::resume));
        }
    }

    @Command(
            name = "retry-now",
            description = "Sends the events that wait after a failed attempt at once.",
            footer = {"", "Example: penstock ${PARENT-COMMAND-NAME} retry-now orders --offset 4711"})
    static final class RetryNow extends OfOne implements Runnable {

        @Mixin
        private final RetryOptions retry = new RetryOptions();

        @Override
        public void run() {
            retry.print(
                    session,
                    name,
                    isWebhooks() ? webhooks().retryNow(name, retry.offset()) : sinks().retryNow(name, retry.offset()));
        }
    }

    @Command(
            name = "redrive",
            aliases = "recover",
            description = "Sends dead letters again, from a given time on.",
            footer = {"", "Example: penstock ${PARENT-COMMAND-NAME} redrive orders --since 2026-11-21T10:00:00Z"})
    static final class Recover extends OfOne implements Runnable {

        @Option(
                names = "--since",
                paramLabel = "TIME",
                required = true,
                description = "Earliest time of the last failure: " + TIMES + ".")
        private String since = "";

        @Override
        public void run() {
            Instant time = StartPositionOption.time(since, TIMES, session.err());
            List<String> warnings = new ArrayList<>();
            try {
                long redriven =
                        isWebhooks() ? webhooks().recover(name, time, warnings::add) : sinks().recover(name, time);
                DeadLettersCommand.report(session, "redriven", redriven, null, warnings);
            } finally {
                session.warn(warnings);
            }
        }
    }

    @Command(
            name = "delete",
            aliases = {"remove", "rm"},
            description = "Deletes it with its group. The destination keeps what it has.")
    static final class Delete extends OfOne implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require(
                    name,
                    (isWebhooks() ? "webhook '" : "sink '") + name
                            + "' would be deleted with its unsent messages and its dead letters",
                    "");
            SinkInfo found = call(Sinks::show, Webhooks::show);
            if (isWebhooks()) {
                webhooks().delete(name);
            } else {
                sinks().delete(name);
            }
            session.err()
                    .println("deleted " + name + " with its group" + (isWebhooks() ? " and signing secret" : "")
                            + " (backlog: " + BacklogText.of(found) + ", in flight or delayed: "
                            + (found.inFlight() + found.delayed()) + ", dead letters: " + found.deadLetters() + ")");
        }
    }
}
