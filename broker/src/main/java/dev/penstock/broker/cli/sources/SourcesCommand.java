package dev.penstock.broker.cli.sources;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.BackfillPreview;
import dev.penstock.client.SourceInfo;
import dev.penstock.client.Sources;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Manages sources. */
@Command(
        name = "sources",
        description = "Lists, adds, checks, pauses and removes source databases.",
        subcommands = {
            SourcesCommand.Ls.class,
            SourceChangeCommands.Add.class,
            SourceChangeCommands.Update.class,
            SourceTableCommands.Check.class,
            SourceTableCommands.Tables.class,
            SourceTableCommands.AddTable.class,
            ReplicaIdentityCommand.class,
            SourceTableCommands.ExcludeColumn.class,
            SourceTableCommands.IncludeColumn.class,
            SourceChangeCommands.Pause.class,
            SourceChangeCommands.Resume.class,
            SourceChangeCommands.TakeSlot.class,
            SourceChangeCommands.Forget.class,
            SourceChangeCommands.Remove.class,
            SourcesCommand.AcceptGap.class,
            SourcesCommand.Resync.class
        })
public final class SourcesCommand extends ParentCommand {

    @Command(name = "ls", aliases = "list", description = "Lists all sources.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/sources"));
            } else {
                print(session, session.client().sources().list());
            }
        }
    }

    /** Prints the data to standard output, and hints for operators to standard error. */
    static void print(Session session, List<SourceInfo> sources) {
        TextTable table = new TextTable(
                "source", "database", "slot", "publication", "state", "code", "epoch", "lag", "confirmed");
        sources.forEach(one -> table.row(
                one.name(),
                one.database(),
                one.slot(),
                one.publication(),
                one.state(),
                one.code(),
                one.epoch(),
                Quantities.lag(one.state(), one.lagBytes()),
                one.confirmedLsn()));
        table.print(session.out());
        for (SourceInfo one : sources) {
            if (one.stopReason() != null) {
                session.err().println(one.name() + " is stopped: " + one.stopReason());
                session.err()
                        .println(
                                "  fix: penstock sources accept-gap " + one.name()
                                        + " --yes (continues without the missing changes), or"
                                        + " penstock sources resync " + one.name()
                                        + " --yes (also sends all rows again to the sinks that keep a copy, and to each --group NAME)");
            } else if (one.detail() != null) {
                session.err().println(one.name() + ": " + one.detail());
            }
        }
    }

    @Command(
            name = "accept-gap",
            description =
                    "Resumes a source that was stopped by a gap, without the missing changes. The gap event in the stream"
                            + " has their range. A missing or unusable slot is replaced; a missing publication is created only"
                            + " if the nodes' configuration has its tables.",
            footer = {"", "Example: penstock sources accept-gap main --yes"})
    static final class AcceptGap extends ClientCommand.OfSource implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require(
                    source,
                    "changes of source '" + source + "' may be lost",
                    "; penstock sources resync also sends all rows again to those that need them");
            show(session, source, session.client().sources().acceptGap(source, false));
        }
    }

    @Command(
            name = "resync",
            description =
                    "Resumes a source that was stopped by a gap, and sends all rows again to the sinks that keep a copy, and to the"
                            + " consumers that you name. It is refused if nobody would get them. Rows that were deleted within the gap are not reported.",
            footer = {"", "Example: penstock sources resync main --group search --yes"})
    static final class Resync extends ClientCommand.OfSource implements Runnable {
        @Option(
                names = "--group",
                paramLabel = "NAME",
                description = "Group, webhook or sink that gets the rows too. Can be repeated.")
        private List<String> groups = List.of();

        @Option(names = "--accept", paramLabel = "RISK", split = ",", description = BackfillNotice.EVERYBODY)
        private List<String> accepted = List.of();

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            boolean shared = BackfillNotice.isShared(accepted);
            String named = groups.isEmpty() ? "" : String.join(", ", groups) + " and to ";
            consent.require(
                    source,
                    "all rows of source '" + source + "' would be sent again to "
                            + (shared ? "every consumer" : named + "the sinks that keep a copy"),
                    "");
            Sources sources = session.client().sources();
            show(session, source, shared ? sources.resyncShared(source) : sources.resync(source, groups));
        }
    }

    private static void show(Session session, String source, Sources.Accepted accepted) {
        if (session.isJson()) {
            session.out().println(accepted.toJson());
            return;
        }
        session.out()
                .println("source " + source + " continues at " + accepted.fromLsn() + " in epoch " + accepted.epoch()
                        + (accepted.slotCreated() ? ", with a new slot" : ""));
        List<Long> backfills = accepted.backfills();
        if (backfills != null) {
            session.out()
                    .println("backfills: "
                            + backfills.stream().map(String::valueOf).collect(Collectors.joining(", "))
                            + "; penstock backfill ls shows their progress");
        }
        BackfillPreview.Recipients recipients = accepted.recipients();
        if (recipients != null) {
            List<String> names = Stream.concat(recipients.groups().stream(), recipients.webhooks().stream())
                    .toList();
            session.out()
                    .println(
                            names.isEmpty()
                                    ? "no consumer selects these rows"
                                    : BackfillNotice.onlyFor(names, source, "*.*"));
        }
    }
}
