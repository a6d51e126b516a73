package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.Membership;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.start.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkingMajorityTest {

    private static final UUID ID = new UUID(0, 0);
    private static final NodeIdentity SELF = new NodeIdentity("c1", "n1", ID, Map.of());

    private static List<String> peers(int size) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(n -> NodeIdentity.peerId("n" + n, ID))
                .toList();
    }

    private static Optional<String> evidence(int size, Introduction... answers) {
        List<Member> voters = peers(size).stream()
                .map(peer -> new Member(peer, new NodeAddress("", "")))
                .toList();
        return WorkingMajority.evidence(SELF, new Membership(7, voters, List.of()), List.of(answers));
    }

    private static PeerReport report(String cluster, String node, UUID directory) {
        return new PeerReport(PeerReport.State.FORMED, cluster, node, directory, Map.of(), ID);
    }

    private static Introduction released(String cluster, String node, UUID directory) {
        return Introduction.decode(KeyValueLines.encode(report(cluster, node, directory)));
    }

    private static Introduction knowing(String node, long index, int size, Optional<String> leader) {
        return new Introduction(
                report("c1", node, ID), 5, 5, Optional.empty(), true, false, index, peers(size), leader);
    }

    @Test
    void shouldFindNoneIfTooFewAnswer() {
        assertThat(evidence(1)).isEmpty();
        assertThat(evidence(3)).isEmpty();
        assertThat(evidence(5, released("c1", "n2", ID))).isEmpty();
    }

    @Test
    void shouldCountTheStoppedNode() {
        assertThat(evidence(3, released("c1", "n2", ID)))
                .contains("n2 answers, so 2 of 3 members are left, which is a majority");
    }

    @Test
    void shouldNotCountAnEmptiedNodeOrOneOfAnotherCluster() {
        assertThat(evidence(3, released("c1", "n2", new UUID(-1, -1)), released("c2", "n3", ID)))
                .isEmpty();
    }

    @Test
    void shouldBelieveANodeThatKnowsALeader() {
        assertThat(evidence(5, knowing("n2", 7, 5, Optional.of("n4"))))
                .contains("the cluster has a working majority, and n4 leads it");
    }

    @Test
    void shouldUseTheNewestMembers() {
        assertThat(evidence(5, knowing("n2", 9, 3, Optional.empty()))).isPresent();
        assertThat(evidence(3, knowing("n2", 9, 5, Optional.empty()))).isEmpty();
    }
}
