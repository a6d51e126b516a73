package dev.penstock.broker.cli.sources;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Names;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.Backfill;
import dev.penstock.client.Sources;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts, lists and changes backfills. */
@Command(
        name = "backfill",
        description = {
            "Copies the existing rows of a table into its stream.",
            "They become events with the action read, between the table's live changes. The last event of each row has"
                    + " its latest state."
        },
        subcommands = {
            BackfillCommand.Start.class,
            BackfillCommand.Ls.class,
            BackfillCommand.Pause.class,
            BackfillCommand.Resume.class,
            BackfillCommand.Cancel.class
        })
public final class BackfillCommand extends ParentCommand {

    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();

    /** Command for the backfills of one source. The source may be left out if there is only one. */
    abstract static class OfSource extends ClientCommand {

        @Option(names = "--source", paramLabel = "NAME", description = "Source of the table. Default: the only source.")
        private String source = "";

        final String source() {
            return orOnlySource(source, "--source");
        }

        final Sources client() {
            return session.client().sources();
        }
    }

    private static void print(Session session, List<Backfill> backfills) {
        if (session.isJson()) {
            backfills.forEach(backfill -> session.out().println(backfill.toJson()));
            return;
        }
        List<String> titles =
                List.of("id", "table", "state", "rows", "of about", "rows/s", "started", "reason", "group");
        int columns = titles.size() - (backfills.stream().allMatch(one -> one.group() == null) ? 1 : 0);
        TextTable table = new TextTable(titles.stream().limit(columns).toArray(String[]::new));
        backfills.forEach(one -> table.row(Stream.<Object>of(
                        one.id(),
                        one.table(),
                        one.state(),
                        one.rows(),
                        one.estimatedRows() == 0 ? "" : one.estimatedRows(),
                        one.averageRowsPerSecond(),
                        one.startedAt(),
                        one.reason() == null ? "" : one.reason(),
                        one.group() == null ? "" : one.group())
                .limit(columns)
                .toArray()));
        table.print(session.out());
    }

    @Command(
            name = "start",
            description = {
                "Starts a backfill, and returns at once unless --wait is given.",
                "Without --group only the sinks that keep a copy get the rows, and it is refused if there is none."
            },
            footer = {
                "",
                "Exit code 8 with --wait: a backfill failed, or was canceled.",
                "",
                "Example: penstock backfill start public.orders --group search --where \"status = 'open'\" --wait"
            })
    static final class Start extends OfSource implements Callable<Integer> {

        @Parameters(
                paramLabel = "SCHEMA.TABLE",
                description = "Table in the publication, with a primary key, or a pattern such as 'tenant_*.orders'.")
        private String table = "";

        @Option(
                names = "--where",
                paramLabel = "SQL",
                description = "Copy only rows for which this condition is true. Default: all rows.")
        private @Nullable String where;

        @Option(
                names = "--rate",
                paramLabel = "N",
                description =
                        "Maximum number of rows a second. Default: no limit. If the backfill already runs, its limit is"
                                + " changed. It begins again if a group may lack its first rows.")
        private @Nullable Integer rate;

        @Option(
                names = "--group",
                paramLabel = "NAME",
                description =
                        "Deliver the rows to this group, webhook or sink only. Default: to the sinks that keep a copy of the table.")
        private @Nullable String group;

        @Option(
                names = "--paced",
                description = "With --group: add rows only as quickly as its consumers take them, so that new changes"
                        + " do not wait behind them. It has no effect for a sink.")
        private boolean paced;

        @Option(names = "--accept", paramLabel = "RISK", split = ",", description = BackfillNotice.EVERYBODY)
        private List<String> accepted = List.of();

        @Option(names = "--wait", description = "Show the progress, and return when the backfill has ended.")
        private boolean waits;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public Integer call() {
            if (paced && group == null) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--paced needs the group whose pace the backfill follows", "add --group NAME");
            }
            boolean shared = BackfillNotice.isShared(accepted);
            String name = source();
            List<Backfill> started = start(name, shared);
            List<String> copies = started.stream()
                    .flatMap(one -> Stream.ofNullable(one.group()))
                    .distinct()
                    .toList();
            if (group == null && !copies.isEmpty()) {
                session.err().println(BackfillNotice.onlyFor(copies, name, table));
            }
            if (!waits) {
                print(session, started);
                session.err().println("next: penstock backfill ls");
                return ExitCode.OK;
            }
            List<Backfill> ended = started.stream().map(one -> await(name, one)).toList();
            print(session, ended);
            return ended.stream().allMatch(one -> one.state().equals("done")) ? ExitCode.OK : ExitCode.BACKFILL_FAILED;
        }

        private List<Backfill> start(String source, boolean shared) {
            if (group != null) {
                return paced
                        ? client().backfillPaced(source, group, table, where, rate)
                        : client().backfillForGroup(source, group, table, where, rate);
            }
            if (!shared) {
                return client().backfillAll(source, table, where, rate);
            }
            BackfillNotice.confirm(session, consent, source, table);
            return client().backfillShared(source, table, where, rate);
        }

        private Backfill await(String source, Backfill started) {
            Backfill now = started;
            String shown = "";
            while (!now.isOver()) {
                String progress = progress(now);
                if (!progress.equals(shown) && !session.isJson()) {
                    session.err().println(progress);
                }
                // The first request does not wait, because the backfill may have ended while another was awaited.
                if (!shown.isEmpty()) {
                    LockSupport.parkNanos(this, POLL_NANOS);
                }
                shown = progress;
                now = client().backfill(source, started.id());
            }
            return now;
        }

        private static String progress(Backfill now) {
            String of = now.estimatedRows() > 0 ? " of about " + now.estimatedRows() : "";
            return "backfill " + now.id() + " of " + now.table() + ": " + now.rows() + of + " rows, "
                    + (now.state().equals("paused")
                            ? "paused: it waits for penstock backfill resume " + now.id()
                            : now.averageRowsPerSecond() + " rows/s"
                                    + (now.reason() == null ? "" : "; it " + now.reason()));
        }
    }

    @Command(
            name = "ls",
            aliases = {"list", "status"},
            description = "Lists the backfills of a source, including those that have ended.")
    static final class Ls extends OfSource implements Runnable {

        @Override
        public void run() {
            String name = source();
            if (session.isJson()) {
                String path = "/v1/sources/" + Names.inPath(name) + "/backfills";
                session.out().println(session.client().json(path));
            } else {
                print(session, client().backfills(name));
            }
        }
    }

    /** Command that changes a backfill which has not ended. */
    abstract static class Change extends OfSource implements Runnable {

        @Parameters(paramLabel = "ID", description = "Number of the backfill, from backfill ls.")
        private long id;

        abstract Backfill change(String source, long id);

        @Override
        public final void run() {
            print(session, List.of(change(source(), id)));
        }
    }

    @Command(name = "pause", description = "Pauses a backfill.")
    static final class Pause extends Change {

        @Override
        Backfill change(String source, long id) {
            return client().pause(source, id);
        }
    }

    @Command(name = "resume", description = "Resumes a paused backfill where it stopped.")
    static final class Resume extends Change {

        @Override
        Backfill change(String source, long id) {
            return client().resume(source, id);
        }
    }

    @Command(name = "cancel", description = "Cancels a backfill. The rows that it has copied stay in the stream.")
    static final class Cancel extends Change {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        Backfill change(String source, long id) {
            if (consent.willAsk()) {
                Backfill backfill = client().backfill(source, id);
                if (!backfill.isOver()) {
                    consent.ask("backfill " + id + " of " + backfill.table() + " would end after " + backfill.rows()
                            + " rows. It cannot be resumed, and a new one starts at the first row");
                }
            }
            return client().cancel(source, id);
        }
    }
}
