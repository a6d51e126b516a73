package dev.penstock.broker.cli.backups;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.node.NodeRestore;
import dev.penstock.storage.backup.BackupCatalog;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.BackupOwner;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DamagedBackupException;
import dev.penstock.storage.backup.LockHolder;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.backup.StoredBackup;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The backup commands that work on a target alone, without a running cluster. */
final class StoredBackupCommands {

    private StoredBackupCommands() {}

    @Command(mixinStandardHelpOptions = true)
    abstract static class OfTarget implements Runnable {

        @Mixin
        final BackupTargetOptions options = new BackupTargetOptions();

        @Spec
        private @Nullable CommandSpec spec;

        PrintWriter out() {
            return Objects.requireNonNull(spec).commandLine().getOut();
        }

        PrintWriter err() {
            return Objects.requireNonNull(spec).commandLine().getErr();
        }

        /** Returns the backup of that name, or all if the name is null; at least one. */
        static List<BackupId> find(BackupTarget target, @Nullable String name) throws IOException {
            List<BackupId> found = BackupId.allIn(target).stream()
                    .filter(id -> name == null || id.toString().equals(name))
                    .toList();
            if (found.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.NOT_FOUND,
                        target + "/backups has no " + (name == null ? "complete backup" : "backup " + Excerpt.of(name)),
                        name == null ? "check the target" : "penstock backup ls shows the names");
            }
            return found;
        }

        void failFor(Collection<String> problems, int exitCode, String message, String remedy) {
            if (!problems.isEmpty()) {
                out().flush();
                problems.forEach(err()::println);
                throw new CommandFailed(exitCode, message, remedy);
            }
        }
    }

    static ObjectNode json(BackupSummary backup, long bytes) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", backup.id().toString())
                .put("cluster_id", backup.id().cluster())
                .put("created_at", time(backup))
                .put("events", backup.events())
                .put("bytes", bytes);
    }

    /** The first group of digits of a history's id, which is enough to tell those of one cluster apart. */
    private static String label(String history) {
        return history.isEmpty() ? "none" : history.split("-", 2)[0];
    }

    private static String time(BackupSummary backup) {
        return Quantities.time(Instant.ofEpochMilli(backup.createdMillis()).toString());
    }

    @Command(
            name = "ls",
            aliases = "list",
            description = "Lists the backups in a target, the oldest first.",
            footer = {"", "Example: penstock backup ls /mnt/backups"})
    static final class ListAll extends OfTarget {

        @Option(names = "--json", description = "Print JSON.")
        private boolean asJson;

        @Override
        public void run() {
            options.run(this::list);
        }

        private void list(BackupTarget target) throws IOException {
            TextTable table = new TextTable("NAME", "CREATED", "EVENTS", "SIZE", "HISTORY", "EARLY");
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            var unused = find(target, null);
            BackupCatalog catalog = BackupCatalog.read(target);
            Collection<String> problems = new TreeMap<>(catalog.damaged()).values();
            for (BackupCatalog.Entry backup : catalog.entries()) {
                String history = catalog.historyOf(backup.id());
                table.row(
                        backup.id(),
                        time(backup.summary()),
                        backup.summary().events(),
                        Quantities.bytes(backup.bytes()),
                        label(history),
                        backup.early() ? "yes" : "no");
                all.add(json(backup.summary(), backup.bytes())
                        .put("history", history.isEmpty() ? null : history)
                        .put("early", backup.early()));
            }
            if (asJson) {
                out().println("{\"backups\":" + all + "}");
            } else {
                table.print(out());
            }
            failFor(problems, ExitCode.FAILURE, Quantities.count(problems.size(), "backup") + " cannot be read", "");
        }
    }

    @Command(
            name = "verify",
            description = "Reads backups, and names each damaged or missing file.",
            footer = {"", "Example: penstock backup verify /mnt/backups"})
    static final class Verify extends OfTarget {

        @Option(names = "--backup", paramLabel = "NAME", description = "The backup to check. Default: all.")
        private @Nullable String name;

        @Override
        public void run() {
            options.run(this::verify);
        }

        private void verify(BackupTarget target) throws IOException {
            Set<String> whole = new HashSet<>();
            Set<String> problems = new LinkedHashSet<>();
            for (BackupId id : find(target, name)) {
                List<String> found = problemsOf(target, id, whole);
                if (found.isEmpty()) {
                    out().println(id + " is whole");
                } else if (name == null && !BackupId.allIn(target).contains(id)) {
                    out().println(id + " was pruned meanwhile");
                } else {
                    out().println(id + " cannot be restored");
                    problems.addAll(found);
                }
            }
            failFor(
                    problems,
                    ExitCode.FAILURE,
                    Quantities.count(problems.size(), "file") + " cannot be used",
                    "delete each damaged file, so that no later backup counts on it, and make a new backup");
        }

        private static List<String> problemsOf(BackupTarget target, BackupId id, Set<String> whole) throws IOException {
            try {
                return StoredBackup.open(target, id).verify(whole);
            } catch (DamagedBackupException e) {
                return List.of(String.valueOf(e.getMessage()));
            }
        }
    }

    @Command(
            name = "prune",
            description = "Deletes old backups, and the files that no backup needs.",
            footer = {"", "Example: penstock backup prune /mnt/backups --keep 7"})
    static final class Prune extends OfTarget {

        @Option(
                names = "--keep",
                paramLabel = "N",
                required = true,
                description = "How many of the newest backups are kept for each history ID.")
        private int keep;

        @Option(
                names = "--cluster",
                paramLabel = "ID",
                description = "Delete only backups of this cluster. It allows --keep 0.")
        private @Nullable String cluster;

        @Option(
                names = "--history",
                paramLabel = "ID",
                description = "Delete only backups with this history ID, as the list shows it.")
        private @Nullable String history;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            if (keep < (cluster == null ? 1 : 0)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected --keep to be at least 1, but got " + keep,
                        "to delete all backups of one cluster, give --keep 0 and --cluster");
            }
            options.run(this::prune);
        }

        private boolean isChosen(BackupOwner owner) {
            return (cluster == null || cluster.equals(owner.cluster()))
                    && (history == null || history.equals(owner.history()) || history.equals(label(owner.history())));
        }

        private String scope() {
            return (history == null ? "" : "history " + history + " of ")
                    + (cluster == null ? "any cluster" : "cluster " + cluster);
        }

        private void prune(BackupTarget target) throws IOException {
            BackupCatalog catalog = BackupCatalog.read(target);
            if (find(target, null).stream().map(catalog::ownerOf).noneMatch(this::isChosen)) {
                throw new CommandFailed(ExitCode.NOT_FOUND, target + " has no backup of " + scope(), "");
            }
            consent.ask(
                    "all but the newest " + Quantities.count(keep, "backup") + " of " + scope() + " will be deleted");
            Pruning.Pruned pruned =
                    Pruning.prune(target, this::isChosen, keep, LockHolder.ofCommand(), Clock.systemUTC());
            pruned.deleted().forEach(id -> out().println("deleted " + id));
            out().println("kept " + Quantities.count(pruned.kept(), "backup") + ", freed "
                    + Quantities.bytes(pruned.freedBytes()));
        }
    }

    @Command(
            name = "restore",
            description = {
                "Restores a backup for one node of a new cluster.",
                "Run it for each node before you start them. Their configuration needs a new cluster.id and cluster.secret, and the old cluster.master_key.",
                "The cluster connects to no source, webhook, sink or target of backups until 'penstock cluster resume'."
            },
            footer = {
                "",
                "Example: penstock backup restore /mnt/backups --config n1/penstock.yaml",
                "See docs/production/backup.md for all steps."
            })
    static final class Restore extends OfTarget {

        private static final String NEXT_STEPS = """
                Restore the same backup on the other nodes, if any, and start them all.
                The cluster is paused: it connects to no source, webhook, sink or target of
                backups. If it is to replace the old cluster, stop that one and run:
                  penstock cluster resume
                Sinks and saved offsets may be ahead of the backup: see docs/production/backup.md#after-a-restore.""";

        @Option(names = "--backup", paramLabel = "NAME", description = "The backup to restore. Default: the newest.")
        private @Nullable String name;

        @Override
        public void run() {
            NodeConfig config = options.node();
            options.run(Optional.of(config), target -> restore(target, config));
        }

        /** The newest of all may be the empty backup of a cluster that has started over, so only a person can choose a history. */
        private BackupId choose(BackupTarget target) throws IOException {
            List<BackupId> found = find(target, name);
            if (found.size() > 1) {
                BackupCatalog catalog = BackupCatalog.read(target);
                Map<BackupOwner, String> newest = new LinkedHashMap<>();
                found.forEach(id -> newest.put(catalog.ownerOf(id), id.toString()));
                if (newest.size() > 1) {
                    throw new CommandFailed(
                            ExitCode.USAGE,
                            target + " has backups of several clusters or histories",
                            "compare them with penstock backup ls, and choose one with --backup; the newest of each are "
                                    + String.join(", ", newest.values()));
                }
            }
            return found.get(found.size() - 1);
        }

        private void restore(BackupTarget target, NodeConfig config) throws IOException {
            BackupId id = choose(target);
            StoredBackup backup = StoredBackup.open(target, id);
            failFor(
                    NodeRestore.obstacles(config, backup, BackupId.allIn(target)),
                    ExitCode.CONFLICT,
                    "the restore is refused; nothing was changed",
                    "");
            err().println("checking and restoring " + Quantities.bytes(backup.bytes()));
            failFor(
                    backup.verify(new HashSet<>()),
                    ExitCode.FAILURE,
                    "backup " + id + " is damaged; nothing was changed",
                    "find a whole one with penstock backup verify, and name it with --backup");
            NodeRestore.restore(config, backup);
            out().println("restored " + id + " of " + time(backup.summary()) + " for node "
                    + config.node().id());
            backup.summary()
                    .sources()
                    .forEach(source ->
                            out().println("source " + source.name() + " has the changes up to LSN " + source.bound()));
            out().flush();
            err().println(NEXT_STEPS);
        }
    }
}
