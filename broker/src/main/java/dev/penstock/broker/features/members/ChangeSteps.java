package dev.penstock.broker.features.members;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.broker.features.members.MemberControl.Change;
import dev.penstock.broker.features.members.MemberControl.Members;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.RaftStatus;
import dev.penstock.raft.members.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a change of members on the leader, if {@link ChangeRules} allow it. A leader that is to leave hands over first, and
 * the request goes to its successor. Blocks the calling thread.
 */
public record ChangeSteps(
        String clusterId,
        RaftNode raft,
        MemberUrls urls,
        Introductions introductions,
        ClusterReport report,
        Handover handover,
        UpgradeTask upgrade)
        implements MemberChanges.Steps {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeSteps.class);

    /** A follower responds to its leader several times a second. */
    private static final long SILENT_MILLIS = 3_000;

    /** A node opens its HTTP port before it starts Raft. */
    private static final long START_MILLIS = 5_000;

    /** A script checks the cluster or makes the next change at once, so a change ends when the nodes show it, or after this. */
    static final long SETTLE_MILLIS = 10_000;

    /** A new leader first finishes a change that its predecessor began. */
    private static final long INHERITED_MILLIS = 1_000;

    /** Never blocks. */
    public Members members() {
        return members(raft.members().isChanging(), leader());
    }

    private Members members(boolean changing, Optional<String> leader) {
        List<MemberControl.Voter> voters = urls.book().members().stream()
                .map(member -> new MemberControl.Voter(
                        member.nodeId(),
                        member.peerId(),
                        MemberUrls.http(member.address()),
                        member.address().raft()))
                .toList();
        return new Members(changing, leader, voters);
    }

    private Optional<String> leader() {
        return raft.leaderView().leadership().leader();
    }

    @Override
    public Members run(Change change) {
        if (change instanceof MemberControl.TransferLeader transfer) {
            new LeaderTransfer(raft.status().nodeId(), this::rules, this::handOverTo, this::leader, Poller.SYSTEM)
                    .to(transfer.to());
            return members(false, Optional.of(transfer.to()));
        }
        if (change instanceof MemberControl.Add add) {
            add(add);
        } else if (change instanceof MemberControl.Replace replace) {
            replace(replace);
        } else if (change instanceof MemberControl.Remove remove) {
            remove(remove.id());
        }
        return members(false, leader());
    }

    private void add(MemberControl.Add add) {
        ChangeRules.checkId(add.id());
        ChangeRules.checkAddress(add.http());
        ChangeRules rules = rules();
        rules.checkAdd(add.id());
        takeIn(rules, add.id(), add.http(), Optional.empty());
    }

    private void replace(MemberControl.Replace replace) {
        ChangeRules.checkId(replace.newId());
        replace.http().ifPresent(ChangeRules::checkAddress);
        ChangeRules rules = rules();
        rules.checkReplace(replace.oldId(), replace.newId());
        String http = replace.http()
                .orElseGet(() -> MemberUrls.http(rules.member(replace.oldId()).address()));
        takeIn(rules, replace.newId(), http, Optional.of(replace.oldId()));
    }

    private void remove(String id) {
        ChangeRules rules = rules();
        rules.checkRemove(id);
        leaveToSuccessor(rules, id);
        LOG.info("Removing node {} from the cluster", id);
        join(raft.members().change(Optional.empty(), Optional.of(id)));
    }

    private void takeIn(ChangeRules rules, String id, String http, Optional<String> replaced) {
        Introduction node = introduce(http);
        Member added = rules.admit(id, http, node, replaced);
        replaced.ifPresent(old -> leaveToSuccessor(rules, old));
        upgrade.admit(node.level()).ifPresent(reason -> {
            throw ChangeRules.refused(reason);
        });
        try {
            LOG.info(
                    "Adding node {} at {}{}",
                    id,
                    added.address().http(),
                    replaced.map(old -> " in place of " + old).orElse(""));
            join(raft.members().change(Optional.of(added), replaced));
        } finally {
            upgrade.joined(node.level());
        }
        Poller.SYSTEM.until(SETTLE_MILLIS, this::inStep, nodes -> nodes.contains(id));
    }

    /** Asks the node at an address who it is. One that answers but is still starting gets a few seconds. */
    private Introduction introduce(String http) {
        return Poller.SYSTEM.until(START_MILLIS, () -> ask(http), Introduction::takesPart);
    }

    private Introduction ask(String http) {
        try {
            return introductions.ask(urls.at(http)).join();
        } catch (CompletionException e) {
            throw ChangeRules.refused("no node of this cluster answers at " + http
                    + "; start the new node there, with this cluster's configuration ("
                    + Optional.ofNullable(e.getCause()).orElse(e).getMessage() + ")");
        }
    }

    /** If this leader is the node that leaves, it hands over, and has the request sent to the new leader. */
    private void leaveToSuccessor(ChangeRules rules, String leaving) {
        if (isThisNode(leaving)) {
            Set<String> successors = new HashSet<>(rules.inStep());
            successors.remove(leaving);
            handOverTo(successors);
            throw notLeader();
        }
    }

    private void handOverTo(Set<String> nodes) {
        if (!join(handover.to(nodes))) {
            requireLeader();
            throw ChangeRules.refused("no other node took over the leadership in time; `penstock status` says"
                    + " whether one is down or behind");
        }
    }

    private boolean isThisNode(String id) {
        return raft.status().nodeId().equals(id);
    }

    private ChangeRules rules() {
        Poller.SYSTEM.until(INHERITED_MILLIS, raft.members()::isChanging, changing -> !changing);
        ClusterReport.Cluster cluster = join(report.report());
        Set<String> inStep = inStep(cluster);
        requireLeader();
        raft.members().requireNoChange();
        return new ChangeRules(clusterId, urls.book().members(), inStep, cluster.unfit());
    }

    /** Asks the members, because an alert takes seconds to appear, and a node that has just failed must not count. */
    private Set<String> inStep() {
        return inStep(join(report.report()));
    }

    private Set<String> inStep(ClusterReport.Cluster cluster) {
        Set<String> healthy = cluster.nodes().stream()
                .filter(ClusterReport.Node::inStep)
                .map(ClusterReport.Node::id)
                .collect(Collectors.toSet());
        return raft.status().members().stream()
                .filter(member -> member.silentMillis().orElse(0) <= SILENT_MILLIS)
                .map(RaftStatus.Member::nodeId)
                .filter(healthy::contains)
                .collect(Collectors.toSet());
    }

    private void requireLeader() {
        if (!raft.leaderView().leadership().leads()) {
            throw notLeader();
        }
    }

    private static Refused notLeader() {
        return new Refused(ErrorCode.NO_LEADER, "this node does not lead");
    }

    private static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Refused refused ? refused : e;
        }
    }
}
