package dev.penstock.broker.cli.documents;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Timers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds, lists and checks timers. */
@Command(
        name = "timers",
        description = {
            "Sends a row when its time has come.",
            "A change of the row moves or cancels its timer. The firings are inserts into the table timers.NAME, and only a reader that names this table gets them."
        },
        footer = {"", "See docs/shape/timers.md."},
        subcommands = {
            TimersCommand.Add.class,
            TimersCommand.Check.class,
            TimersCommand.Ls.class,
            TimersCommand.Show.class,
            TimersCommand.Update.class,
            TimersCommand.Pause.class,
            TimersCommand.Resume.class,
            TimersCommand.Fire.class,
            TimersCommand.Dismiss.class,
            TimersCommand.Rm.class
        })
public final class TimersCommand extends ParentCommand {
    private static final String NAME = "Name of the timer.";

    private static final String REQUIRED = "expected --table and --due, as in --table orders --due 'created_at + 30m'";

    /** A command for one timer. */
    abstract static class Named extends ClientCommand {
        @Parameters(paramLabel = "NAME", description = NAME)
        String name = "";

        final Timers timers() {
            return session.client().timers();
        }

        final int decide(Function<String, Timers.Timer> decision, String outcome) {
            long held = timers().describe(name).held();
            int exitCode = printWhenStarted(decision.apply(name));
            session.err().println(outcome + " " + Quantities.count(held, "held row"));
            return exitCode;
        }

        /** A timer that makes no progress becomes late, which ends the wait. */
        final int printWhenStarted(Timers.Timer stored) {
            session.warn(stored.warnings());
            Timers.Timer now = stored;
            while (now.state().equals("starting")) {
                LockSupport.parkNanos(this, DocumentsCommand.POLL_NANOS);
                now = timers().describe(name);
            }
            TimersOutput.changed(session, now, stored);
            return now.state().equals("broken") ? ExitCode.FAILURE : ExitCode.OK;
        }
    }

    @Command(
            name = "add",
            aliases = "create",
            description = "Adds a timer, and returns when it has started.",
            footer = {
                "",
                "Example: penstock timers add trial_ends --table accounts --due 'ends_at - 3d' --late-rows skip"
            })
    static final class Add extends Named implements Callable<Integer> {
        @Mixin
        private final SettingOptions settings = SettingOptions.withDefaults(TimerSettings.AS_NEW);

        @Option(names = "--stream", paramLabel = "NAME", description = DocumentsCommand.STREAM)
        private @Nullable String stream;

        @Override
        public Integer call() {
            Map<String, Object> wanted = settings.complete(REQUIRED);
            Timers.Timer added = timers().add(name, stream, wanted);
            int exitCode = printWhenStarted(added);
            session.err()
                    .println("next: penstock groups create GROUP" + (stream == null ? "" : " --stream " + stream)
                            + " --table " + added.firings() + " --at earliest");
            return exitCode;
        }
    }

    @Command(
            name = "check",
            aliases = "preview",
            description = {
                "Checks the table and its index, and lists the next rows.",
                "It takes the name of a timer, or --table and --due, and stores nothing."
            },
            footer = {"", "Exit code 1: a check has failed."})
    static final class Check extends ClientCommand implements Callable<Integer> {
        @Parameters(arity = "0..1", paramLabel = "NAME", description = NAME)
        private @Nullable String name;

        @Mixin
        private final SettingOptions settings = SettingOptions.withDefaults(TimerSettings.AS_NEW);

        @Option(names = "--stream", paramLabel = "NAME", description = DocumentsCommand.STREAM)
        private @Nullable String stream;

        @Override
        public Integer call() {
            if (name != null && (stream != null || !settings.given().isEmpty())) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected either the name of a timer, or --table and --due with the other options",
                        "");
            }
            Timers timers = session.client().timers();
            Timers.Check check = name == null ? timers.check(stream, settings.complete(REQUIRED)) : timers.check(name);
            TimersOutput.check(session, check);
            return DocumentsOutput.hasFailed(check.findings()) ? ExitCode.FAILURE : ExitCode.OK;
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists the timers.")
    static final class Ls extends ClientCommand implements Runnable {
        @Override
        public void run() {
            TimersOutput.list(session, session.client().timers().list());
        }
    }

    @Command(name = "show", aliases = "describe", description = "Shows a timer, its problems and its next rows.")
    static final class Show extends Named implements Runnable {
        @Override
        public void run() {
            Timers.Timer timer = timers().describe(name);
            Optional<Timers.Check> check = Optional.empty();
            try {
                check = Optional.of(timers().check(name));
            } catch (PenstockException e) {
                session.warn(List.of("the next rows cannot be read: " + e.getMessage()));
            }
            TimersOutput.show(session, timer, check);
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes a timer, which remembers the rows that have fired.",
                "--with and --columns replace the present lists, and an empty text clears a list, the condition or the limit."
            })
    static final class Update extends Named implements Callable<Integer> {
        @Mixin
        private final SettingOptions settings = SettingOptions.withoutDefaults(TimerSettings.ALL);

        @Override
        public Integer call() {
            return printWhenStarted(timers().update(name, settings.given()));
        }
    }

    @Command(name = "pause", description = "Pauses a timer. The firings that are in the stream are still delivered.")
    static final class Pause extends Named implements Callable<Integer> {
        @Override
        public Integer call() {
            return printWhenStarted(timers().pause(name));
        }
    }

    @Command(name = "resume", description = "Resumes a timer. The rows that have become due meanwhile fire.")
    static final class Resume extends Named implements Callable<Integer> {
        @Override
        public Integer call() {
            return printWhenStarted(timers().resume(name));
        }
    }

    @Command(name = "fire", description = "Fires the rows that are later than --max-overdue.")
    static final class Fire extends Named implements Callable<Integer> {
        @Override
        public Integer call() {
            return decide(timers()::fireHeld, "firing");
        }
    }

    @Command(
            name = "dismiss",
            description =
                    "Dismisses the rows that are later than --max-overdue. They never fire for their present times.")
    static final class Dismiss extends Named implements Callable<Integer> {
        @Override
        public Integer call() {
            return decide(timers()::dismissHeld, "dismissed");
        }
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description = "Deletes a timer. Its firings stay in the stream.")
    static final class Rm extends Named implements Runnable {
        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.requireOfScript(name, "the timer '" + name + "' would be deleted", "");
            Timers.Timer timer = timers().describe(name);
            consent.ask(DocumentsCommand.readersOf(timer.firings(), timer.readers()) + " would get no more firings");
            timers().delete(name);
            session.err().println("removed " + name);
        }
    }
}
