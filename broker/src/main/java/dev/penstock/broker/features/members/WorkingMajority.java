package dev.penstock.broker.features.members;

import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.Membership;
import java.net.URI;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out for a stopped node whether its cluster can go on without a recovery, which would then make two clusters. */
public final class WorkingMajority {

    private WorkingMajority() {}

    /** Asks the members and the nodes in {@code peers}, and waits up to two seconds. Returns the evidence, if there is any. */
    public static Optional<String> find(NodeIdentity self, MemberUrls urls, Introductions introductions) {
        Set<URI> nodes = new HashSet<>(urls.all().values());
        nodes.addAll(urls.configured().values());
        return evidence(self, urls.book().stored(), introductions.askAll(nodes).join());
    }

    /** The stopped node counts as a voter, because starting it again is all that such a cluster needs. Pure. */
    static Optional<String> evidence(NodeIdentity self, Membership stored, List<Introduction> answers) {
        List<Introduction> others = answers.stream()
                .filter(other -> other.report().clusterId().equals(self.clusterId()))
                .filter(other -> !other.peerId().equals(self.peerId()))
                .toList();
        Optional<String> leader =
                others.stream().flatMap(other -> other.leader().stream()).findFirst();
        if (leader.isPresent()) {
            return Optional.of("the cluster has a working majority, and " + leader.get() + " leads it");
        }
        List<String> voters = others.stream()
                .filter(other -> other.membersIndex() > stored.index())
                .max(Comparator.comparingLong(Introduction::membersIndex))
                .map(Introduction::members)
                .orElseGet(() -> stored.voters().stream().map(Member::peerId).toList());
        List<String> answering = voters.stream()
                .filter(peer -> others.stream().anyMatch(other -> other.peerId().equals(peer)))
                .map(NodeIdentity::nodeIdOf)
                .sorted()
                .toList();
        int available = answering.size() + (voters.contains(self.peerId()) ? 1 : 0);
        if (answering.isEmpty() || available <= voters.size() / 2) {
            return Optional.empty();
        }
        return Optional.of(String.join(", ", answering) + (answering.size() == 1 ? " answers" : " answer") + ", so "
                + available + " of " + voters.size() + " members are left, which is a majority");
    }
}
