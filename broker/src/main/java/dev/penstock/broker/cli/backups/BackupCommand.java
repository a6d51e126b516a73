package dev.penstock.broker.cli.backups;

import dev.penstock.base.config.BackupSettings;
import dev.penstock.base.config.Sizes;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.features.backups.PacedSnapshot;
import dev.penstock.client.Backups;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupWriter;
import java.io.PrintWriter;
import java.time.Clock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock backup}, and those of its commands that need a running cluster. */
@Command(
        name = "backup",
        description = "Makes, checks and restores backups.",
        subcommands = {
            BackupCommand.Create.class,
            StoredBackupCommands.ListAll.class,
            StoredBackupCommands.Verify.class,
            StoredBackupCommands.Prune.class,
            StoredBackupCommands.Restore.class,
            BackupCommand.Status.class,
            BackupCommand.StartOver.class
        })
public final class BackupCommand extends ParentCommand {

    @Command(
            name = "create",
            description = {
                "Makes a backup of the running cluster.",
                "It copies only the events that the previous backup in the target lacks."
            },
            footer = {"", "Example: penstock backup create /mnt/backups"})
    static final class Create extends ClientCommand implements Runnable {

        private static final long MIN_RATE_BYTES = 1 << 20;

        @Mixin
        private final BackupTargetOptions options = new BackupTargetOptions();

        @Option(
                names = "--rate",
                paramLabel = "SIZE",
                description = "How much to read per second at most. Default: " + BackupSettings.DEFAULT_RATE + ".")
        private String rate = BackupSettings.DEFAULT_RATE;

        @Option(
                names = "--start-over",
                description = "Make it although the target's backups with this cluster's id have another history ID.")
        private boolean startsOver;

        @Override
        public void run() {
            long bytesPerSecond = rateBytes();
            Backups api = session.client().backups();
            options.run(target -> print(BackupWriter.write(
                    target,
                    () -> new PacedSnapshot(RemoteSnapshot.take(api), bytesPerSecond),
                    BackupWriter.Options.ofCommand(startsOver),
                    Clock.systemUTC())));
        }

        private long rateBytes() {
            long bytes;
            try {
                bytes = Sizes.parseBytes(rate);
            } catch (IllegalArgumentException e) {
                bytes = 0;
            }
            if (bytes < MIN_RATE_BYTES) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected --rate to be a size of at least 1MiB, but got '" + Excerpt.of(rate) + "'",
                        "");
            }
            return bytes;
        }

        private void print(BackupWriter.Written written) {
            BackupSummary backup = written.summary();
            if (session.isJson()) {
                session.out()
                        .println(StoredBackupCommands.json(backup, written.bytes())
                                .put("new_bytes", written.writtenBytes()));
            } else {
                session.out()
                        .println("created " + backup.id() + ": " + Quantities.count(backup.events(), "event") + ", "
                                + Quantities.bytes(written.bytes()) + ", " + Quantities.bytes(written.writtenBytes())
                                + " new");
            }
        }
    }

    @Command(
            name = "status",
            description = "Shows the scheduled backups, and the WAL that waits for one.",
            footer = {"", "Example: penstock backup status"})
    static final class Status extends ClientCommand implements Runnable {

        @Override
        public void run() {
            Backups.Status status = session.client().backups().status();
            if (session.isJson()) {
                session.out().println(status.toJson());
            } else if (status.target() == null) {
                session.out().println("no backups are scheduled; set backup.target in the configuration of the nodes");
            } else {
                print(status, session.out());
            }
        }

        private static void print(Backups.Status status, PrintWriter out) {
            String time = status.newestAt();
            out.println("target   " + status.target());
            if (status.history() != null) {
                out.println("history  " + status.history());
            }
            out.println("newest   " + (time == null ? "none" : status.newest() + " of " + Quantities.time(time)));
            out.println("no_gap   " + status.noGap());
            if (status.failure() != null) {
                out.println("failure  " + status.failure());
            }
            if (status.obstacle() != null) {
                out.println("fix      "
                        + ("foreign".equals(status.obstacle())
                                ? "run penstock backup restore for each node"
                                : "bring the backups back")
                        + ", or run penstock backup start-over");
            }
            TextTable table = new TextTable("SOURCE", "AFTER A RESTORE", "WAL HELD", "WAL RETAINED");
            for (Backups.Slot slot : status.sources()) {
                Long retained = slot.retainedWalBytes();
                table.row(
                        slot.name(),
                        slot.covered() ? "no gap" : "gap",
                        Quantities.bytes(slot.heldWalBytes()),
                        retained == null ? "unknown" : Quantities.bytes(retained));
            }
            out.println();
            table.print(out);
        }
    }

    @Command(
            name = "start-over",
            description = {
                "Lets scheduled backups go on without the earlier ones.",
                "Use it if the cluster started empty on purpose, or if its backups are gone for good. It deletes no backup with another history ID."
            },
            footer = {"", "Example: penstock backup start-over --yes"})
    static final class StartOver extends ClientCommand implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require("", "the slots will advance, so a restore of an earlier backup will have a gap", "");
            boolean changed = session.client().backups().startOver();
            if (session.isJson()) {
                session.out().println("{\"changed\":" + changed + "}");
            } else if (changed) {
                session.out().println("the backups start over; penstock backup status shows the first one");
            } else {
                session.out()
                        .println(
                                "nothing was changed, because the leader has found no other history and misses no backup");
            }
        }
    }
}
