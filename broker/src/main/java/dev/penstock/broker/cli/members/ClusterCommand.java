package dev.penstock.broker.cli.members;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Lines;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.health.ClusterNotices;
import dev.penstock.broker.cli.health.StatusCommand;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.PenstockClient;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows each node of the cluster. */
@Command(
        name = "cluster",
        description = "Shows the members of the cluster, and changes them.",
        subcommands = {
            PrepareNodeCommand.class,
            MemberCommands.Add.class,
            MemberCommands.Replace.class,
            MemberCommands.Remove.class,
            MemberCommands.TransferLeader.class,
            MemberCommands.Peers.class,
            ClusterCommand.FinalizeUpgrade.class,
            ClusterCommand.Resume.class,
            SkipEntryCommand.class,
            RecoverCommand.class
        })
public final class ClusterCommand extends ClientCommand implements Callable<Integer> {

    @Override
    public Integer call() {
        PrintWriter out = session.out();
        PenstockClient client = session.client();
        ClusterInfo cluster = client.cluster();
        int exitCode = cluster.leader() == null ? ExitCode.UNAVAILABLE : ExitCode.OK;
        if (session.isJson()) {
            out.println(client.json("/v1/cluster"));
            return exitCode;
        }
        printRoles(out, cluster);
        out.println();
        printProgress(out, cluster);
        out.println();
        printHealth(out, cluster);
        PrintWriter err = Lines.wrapping(session.err(), StatusCommand.INDENT);
        ClusterNotices.upgrade(cluster).ifPresent(err::println);
        ClusterNotices.skipped(cluster).forEach(err::println);
        return exitCode;
    }

    private static void printRoles(PrintWriter out, ClusterInfo cluster) {
        TextTable table = new TextTable("node", "role", "http", "term", "level", "version");
        for (ClusterInfo.Node node : cluster.nodes()) {
            table.row(
                    node.id(),
                    node.role(),
                    node.http(),
                    node.term(),
                    Objects.requireNonNullElse(node.featureLevel(), ""),
                    node.version() == null ? "" : node.version() + " (" + node.commit() + ")");
        }
        table.print(out);
    }

    private static void printProgress(PrintWriter out, ClusterInfo cluster) {
        TextTable table = new TextTable("node", "applied", "log end", "digest");
        for (ClusterInfo.Node node : cluster.nodes()) {
            ClusterInfo.Digest digest = node.digest();
            table.row(
                    node.id(),
                    node.appliedIndex(),
                    Objects.requireNonNullElse(node.logEndOffset(), ""),
                    digest == null ? "" : digest.value() + " @ " + digest.offset());
        }
        table.print(out);
    }

    private static void printHealth(PrintWriter out, ClusterInfo cluster) {
        TextTable table = new TextTable("node", "in step", "lag (entries)", "disk");
        for (ClusterInfo.Node node : cluster.nodes()) {
            table.row(
                    node.id(),
                    Boolean.TRUE.equals(node.inStep()) ? "yes" : "no",
                    Objects.requireNonNullElse(node.lagEntries(), ""),
                    disk(node.disk()));
        }
        table.print(out);
    }

    private static String disk(ClusterInfo.@Nullable Disk disk) {
        if (disk == null || disk.totalBytes() == 0) {
            return "";
        }
        return Quantities.bytes(disk.freeBytes()) + " free of " + Quantities.bytes(disk.totalBytes())
                + (disk.full() ? ", full" : "") + (disk.stalled() ? ", stalled" : "");
    }

    @Command(
            name = "finalize-upgrade",
            description = {
                "Finalizes an upgrade, once all nodes run the new version.",
                "The cluster then uses its new features, and no node can return to the old version."
            })
    static final class FinalizeUpgrade extends ClientCommand implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.ask("after this no node could return to the old version");
            int level = session.client().finalizeUpgrade();
            if (session.isJson()) {
                session.out().println("{\"feature_level\":" + level + "}");
            } else {
                session.out().println("the upgrade is finished: the cluster has feature level " + level);
            }
        }
    }

    @Command(
            name = "resume",
            description = {
                "Resumes a cluster that was restored from a backup.",
                "It then reads its sources, sends to its webhooks and sinks, and makes its scheduled backups. Stop the old cluster first."
            })
    static final class Resume extends ClientCommand implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.ask("this cluster will use the sources, webhooks and sinks of the one that made the backup");
            boolean wasPaused = session.client().backups().resumeCluster();
            if (session.isJson()) {
                session.out().println("{\"was_paused\":" + wasPaused + "}");
            } else {
                session.out().println(wasPaused ? "the cluster is resumed" : "the cluster is not paused");
                if (wasPaused) {
                    session.err().println("next: penstock status, which says whether a source has stopped at a gap");
                }
            }
        }
    }
}
