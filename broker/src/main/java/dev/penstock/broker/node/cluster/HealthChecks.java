package dev.penstock.broker.node.cluster;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.LeaderView.Leadership;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.broker.features.health.ClusterDescription;
import dev.penstock.broker.features.health.LeaderStatus;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.replicator.doctor.Check;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The health checks of this node, from the same facts as its alerts. Thread-safe, never blocks. */
public final class HealthChecks implements NodeHealth {

    private static final String OK = "ok";

    private final String self;
    private final Optional<String> configuredSource;
    private final LeaderView leaderView;
    private final OwnStatus own;
    private final LeaderStatus leaderStatus;
    private final Supplier<AlertList> alerts;

    HealthChecks(
            NodeConfig config,
            LeaderView leaderView,
            OwnStatus own,
            LeaderStatus leaderStatus,
            Supplier<AlertList> alerts) {
        this.self = config.node().id();
        this.configuredSource = config.source().map(source -> source.name());
        this.leaderView = leaderView;
        this.own = own;
        this.leaderStatus = leaderStatus;
        this.alerts = alerts;
    }

    @Override
    public NodeAlerts alerts() {
        return new NodeAlerts(self, alerts.get());
    }

    @Override
    public CompletableFuture<Health> ready() {
        return own.read(List.of()).thenApply(status -> {
            Details details = status.details();
            return new Health(List.of(member(details), leader(), log(details), disk(details), keys(details)));
        });
    }

    private static Check passed(String name) {
        return new Check(name, true, OK, "");
    }

    private Check member(Details details) {
        if (own.raft().isEmpty()) {
            DiskGuard disk = own.parts().disk();
            return new Check(
                    "member",
                    false,
                    "starting",
                    disk.hasSpaceToStart()
                            ? "the node has not joined its cluster yet"
                            : "the node starts as soon as " + disk.startBytes()
                                    + " bytes are free on the disk of its data directory");
        }
        return details.membership().isMember()
                ? passed("member")
                : new Check("member", false, "not_a_member", "the node is joining, or the cluster has removed it");
    }

    private Check leader() {
        Leadership leadership = leaderView.leadership();
        return leadership.leads() || leadership.leader().isPresent()
                ? passed("leader")
                : new Check("leader", false, ClusterDescription.NOT_LED, "no leader is known");
    }

    /** A node that falls behind forwards consumers to the leader, so it stays ready. */
    private Check log(Details details) {
        if (!details.caughtUp()) {
            return new Check(
                    "log", false, "catching_up", "the node has not applied yet what was committed before its start");
        }
        return alerts.get().find(AlertCode.NODE_BEHIND, self).isPresent()
                ? new Check("log", true, AlertCode.NODE_BEHIND.word(), "the node is behind the others")
                : passed("log");
    }

    /** A node with a full disk can still serve consumers, so it stays ready. */
    private static Check disk(Details details) {
        if (details.speed().stalled()) {
            return new Check("disk", false, AlertCode.DISK_STALLED.word(), "the disk finishes no writes");
        }
        return details.disk().full()
                ? new Check(
                        "disk", true, AlertCode.DISK_FULL.word(), details.disk().shortage())
                : passed("disk");
    }

    /** Anybody may read this, so it has no ids and fingerprints, which the log has. */
    private static Check keys(Details details) {
        return details.keysReadable()
                ? passed("keys")
                : new Check(
                        "keys",
                        false,
                        "master_key",
                        "the cluster's keys cannot be opened with this node's cluster.master_key; see its log");
    }

    @Override
    public CompletableFuture<Health> sources() {
        Leadership leadership = leaderView.leadership();
        CompletableFuture<Optional<NodeStatus>> ofLeader = leadership
                .leader()
                .filter(leader -> !leader.equals(self))
                .map(leaderStatus::of)
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
        // Without an answer of a leader this node still knows which sources there are, and that nobody reads them.
        return ofLeader.thenCompose(
                        answer -> answer.map(CompletableFuture::completedFuture).orElseGet(() -> own.read(List.of())))
                .thenApply(status -> new Health(ClusterDescription.sourceNames(configuredSource, status.log()).stream()
                        .map(name -> source(name, status.sources().get(name), alerts.get()))
                        .toList()));
    }

    /** A source that fails again and again seems to work for a moment after each reconnect; its alert outlasts that. */
    public static Check source(String name, @Nullable SourceReport reported, AlertList alerts) {
        if (reported == null) {
            return new Check(name, false, ClusterDescription.NOT_LED, ClusterDescription.NOBODY_READS);
        }
        SourceProgress source = ClusterDescription.judged(name, reported.progress(), alerts);
        Optional<Coverage> coverage =
                Optional.of(new Coverage(source.tables(), source.uncovered(), reported.missing()));
        return alerts.find(AlertCode.SOURCE_RETRYING, name)
                .filter(alert -> source.code().equals(SourceProgress.OK))
                .map(alert -> new Check(name, false, "connecting", alert.summary(), coverage))
                .orElseGet(() -> new Check(name, source.isWell(), source.code(), source.detail(), coverage));
    }
}
