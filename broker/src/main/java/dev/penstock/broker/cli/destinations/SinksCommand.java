package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.groups.FilterChangeOptions;
import dev.penstock.broker.cli.groups.ReviewedUpdate;
import dev.penstock.client.Sinks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Manages sinks: groups whose messages the cluster writes to other systems. */
@Command(
        name = "sinks",
        description = "Manages sinks, which write to queues, Postgres or search.",
        subcommands = {
            AddSinkCommand.class,
            SinksCommand.Ls.class,
            SharedCommands.Show.class,
            SinksCommand.Update.class,
            SinksCommand.Test.class,
            VerifyCommand.class,
            SharedCommands.Attempts.class,
            SharedCommands.Pause.class,
            SharedCommands.Resume.class,
            SharedCommands.RetryNow.class,
            SinksCommand.Skip.class,
            SharedCommands.Recover.class,
            SinksCommand.AcceptGap.class,
            SharedCommands.Delete.class
        })
public final class SinksCommand extends ParentCommand {

    @Command(name = "ls", aliases = "list", description = "Lists the sinks, and with --all the webhooks too.")
    static final class Ls extends ClientCommand implements Runnable {

        @Option(names = "--all", description = "Also list the sinks of the type webhook.")
        private boolean all;

        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/sinks" + (all ? "?all=true" : "")));
            } else {
                SinkTables.list(
                        session,
                        all
                                ? session.client().sinks().listWithWebhooks()
                                : session.client().sinks().list(),
                        false);
            }
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes the given settings or the filter of a sink. For its transform and retries, use penstock groups update.",
                "penstock sinks add TYPE --help describes the settings of each type."
            },
            footer = {"", "Example: penstock sinks update orders --timeout 1m"})
    static final class Update extends ChangeOfSink implements Runnable {

        @Mixin
        private final ConfirmOption confirm = new ConfirmOption();

        @Mixin
        private final OldValuesOption oldValues = new OldValuesOption();

        @Override
        public void run() {
            ReviewedUpdate reviewed = new ReviewedUpdate(session, confirm, oldValues, name);
            Map<String, @Nullable Object> changes = changes();
            if (changes.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "nothing to change was given", "see: penstock sinks update --help");
            }
            SinkTables.show(session, reviewed.send(changes, () -> sinks().update(name, changes)));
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
            return print(session, sinks().test(name, changes()));
        }

        /** Returns the exit code. */
        static int print(Session session, Sinks.Tested tested) {
            String text = tested.ok()
                    ? "ok: " + tested.destination() + " can be used (" + tested.took() + ")"
                    : "failed: " + tested.destination() + ": " + tested.failure();
            session.out().println(session.isJson() ? tested.toJson() : SinkTables.plain(text));
            SinkTables.warn(session, tested);
            return tested.ok() ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    @Command(
            name = "accept-gap",
            description = "Ends the alerts about a gap that has reached a sink, and about a stale copy.")
    static final class AcceptGap extends SharedCommands.OfOne implements Runnable {

        @Override
        public void run() {
            SinkTables.show(session, session.client().sinks().acceptGap(name));
        }
    }

    @Command(
            name = "skip",
            description = "Leaves out the event at which a sink has stopped. The destination then lacks it.",
            footer = {"", "Example: penstock sinks skip orders --offset 4711"})
    static final class Skip extends SharedCommands.OfOne implements Runnable {

        @Option(
                names = "--offset",
                paramLabel = "OFFSET",
                description = "Skip only if the sink has stopped at this offset.")
        private @Nullable Long offset;

        @Option(
                names = "--transaction",
                description = "Also skip all events of its transaction that are not written yet.")
        private boolean transaction;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            JsonNode held = sinks().show(name).held();
            if (held.isMissingNode()) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "sink '" + name + "' is not held at any event",
                        "see: penstock sinks show " + name);
            }
            String what = (transaction ? "the transaction of " : "") + SinkTables.heldEvent(held);
            consent.ask("the destination of '" + name + "' would never get " + what);
            JsonNode skipped =
                    sinks().skip(name, offset == null ? held.path("offset").asLong() : offset, transaction);
            session.out()
                    .println(session.isJson() ? "{\"skipped\":" + skipped + "}" : SinkTables.plain("skipped " + what));
        }
    }

    /** Command for one sink, with the settings of all types. */
    abstract static class ChangeOfSink extends SharedCommands.OfOne {

        @Mixin
        private final SettingOptions settings = SettingOptions.ofAnySink();

        @Mixin
        private final FilterChangeOptions filter = new FilterChangeOptions();

        @Option(
                names = "--unset",
                paramLabel = "SETTING",
                split = ",",
                description = "Setting that returns to its default, such as password; may be repeated.")
        private List<String> unset = List.of();

        final Map<String, @Nullable Object> changes() {
            Map<String, @Nullable Object> changes =
                    new LinkedHashMap<>(filter.addTo(settings.update()).toJson());
            for (String setting : unset) {
                String member = setting.replace('-', '_');
                if (changes.get(member) != null) {
                    throw new CommandFailed(
                            ExitCode.USAGE, "expected " + member + " to be given or unset, not both", "");
                }
                changes.put(member, null);
            }
            return changes;
        }
    }
}
