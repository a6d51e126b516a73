package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.start.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeRulesTest {

    private static final UUID OLD = new UUID(0, 0);
    private static final UUID NEW = new UUID(-1, -1);
    private static final ChangeRules HEALTHY = cluster(3, "n1", "n2", "n3");

    static ChangeRules cluster(int size, String... inStep) {
        List<Member> members = IntStream.rangeClosed(1, size)
                .mapToObj(n -> new Member(NodeIdentity.peerId("n" + n, OLD), at("host" + n)))
                .toList();
        return new ChangeRules("c1", members, Set.of(inStep), Map.of());
    }

    private static NodeAddress at(String host) {
        return new NodeAddress(host + ":7800", host + ":7900");
    }

    private static Introduction node(String cluster, String id, UUID directory, String host, boolean joining) {
        PeerReport report = new PeerReport(PeerReport.State.FORMED, cluster, id, directory, Map.of(), NEW);
        return new Introduction(report, 5, 5, Optional.of(at(host)), true, joining, -1, List.of(), Optional.empty());
    }

    private static Member add(ChangeRules rules, String id, Introduction node) {
        return rules.admit(id, "there:7800", node, Optional.empty());
    }

    private static void assertRefused(ThrowingCallable check, ErrorCode code, String reason) {
        assertThatThrownBy(check)
                .isInstanceOfSatisfying(Refused.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(reason);
    }

    private static void assertRefused(ThrowingCallable check, String reason) {
        assertRefused(check, ErrorCode.MEMBER_CHANGE_REFUSED, reason);
    }

    @Test
    void shouldNameTheMembersForAWrongId() {
        String members = "'n9' is not a member; the members are n1, n2, n3";

        assertRefused(() -> HEALTHY.checkRemove("n9"), ErrorCode.UNKNOWN_NODE, members);
        assertRefused(() -> HEALTHY.checkReplace("n9", "n4"), ErrorCode.UNKNOWN_NODE, members);
        assertRefused(() -> HEALTHY.checkTransfer("n9"), ErrorCode.UNKNOWN_NODE, members);
        assertRefused(() -> ChangeRules.checkId("N 4\n"), ErrorCode.INVALID_REQUEST, "'N 4?'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "d", "http://d:7800", "0.0.0.0:7800", "a_b:7800", "a..b:7800", "d:70000", "[%]:1"})
    void shouldRefuseAnAddressThatNoNodeCanConnectTo(String http) {
        assertRefused(() -> ChangeRules.checkAddress(http), ErrorCode.INVALID_REQUEST, "such as d.example:7800");
    }

    @Test
    void shouldRemoveANodeOnlyIfAMajorityOfTheRestWorks() {
        assertThatCode(() -> {
                    HEALTHY.checkRemove("n1");
                    cluster(3, "n1", "n2").checkRemove("n3");
                    cluster(2, "n1", "n2").checkRemove("n2");
                    cluster(5, "n1", "n2", "n3").checkRemove("n5");
                })
                .doesNotThrowAnyException();
        assertRefused(
                () -> cluster(3, "n1", "n2").checkRemove("n2"),
                "without n2 only 1 of 2 members would work, which is no majority, because n3 is down or behind");
        assertRefused(() -> cluster(5, "n1", "n2", "n3").checkRemove("n1"), "because n4, n5 are down or behind");
    }

    @Test
    void shouldNotRemoveTheOnlyHealthyCopy() {
        assertRefused(() -> cluster(1, "n1").checkRemove("n1"), "n1 is the only member");
        assertRefused(() -> cluster(2, "n1").checkRemove("n1"), "n1 has the only healthy copy");
    }

    @Test
    void shouldRefuseAnIdThatIsTakenAndAnEighthMember() {
        assertRefused(() -> HEALTHY.checkAdd("n2"), "n2 is a member already");
        assertRefused(() -> HEALTHY.checkReplace("n1", "n2"), "n2 is a member already");
        assertRefused(() -> cluster(7).checkAdd("n8"), "7 members, which is the limit");
        assertRefused(() -> cluster(2, "n1", "n2").checkReplace("n1", "n3"), "add a node with a new id");
    }

    @Test
    void shouldNotLetANodeLeadThatIsDown() {
        assertRefused(() -> cluster(3, "n1", "n2").checkTransfer("n3"), "n3 is down or behind");
    }

    @Test
    void shouldAdmitAWaitingNodeAtTheAddressOfItsConfiguration() {
        assertThat(add(HEALTHY, "n4", node("c1", "n4", NEW, "host4", true)))
                .isEqualTo(new Member(NodeIdentity.peerId("n4", NEW), at("host4")));
        assertThat(HEALTHY.admit("n2", "host2:7800", node("c1", "n2", NEW, "host2", true), Optional.of("n2")))
                .isEqualTo(new Member(NodeIdentity.peerId("n2", NEW), at("host2")));
    }

    @Test
    void shouldAdmitNoOtherNode() {
        assertRefused(() -> add(HEALTHY, "n4", node("c2", "n4", NEW, "host4", true)), "belongs to the cluster c2");
        assertRefused(() -> add(HEALTHY, "n4", node("c1", "n5", NEW, "host4", true)), "has the id n5, not n4");
        assertRefused(() -> add(HEALTHY, "n4", node("c1", "n4", NEW, "host4", false)), "does not wait to be added");
        assertRefused(() -> add(HEALTHY, "n4", node("c1", "n4", NEW, "host2", true)), "an address of the member n2");
        assertRefused(
                () -> HEALTHY.admit("n2", "host2:7800", node("c1", "n2", OLD, "host2", false), Optional.of("n2")),
                "is the present member n2, with its data");
    }

    @Test
    void shouldNotMixLocalhostWithOtherMachines() {
        ChangeRules first =
                new ChangeRules("c1", List.of(new Member("n1-00000000", at("localhost"))), Set.of("n1"), Map.of());

        assertRefused(
                () -> add(first, "n2", node("c1", "n2", NEW, "host2", true)),
                "n1 has the address localhost:7800, which n2 cannot reach");
        assertRefused(() -> add(HEALTHY, "n4", node("c1", "n4", NEW, "localhost", true)), "give n4 a network address");
        assertThat(add(first, "n2", node("c1", "n2", NEW, "127.0.0.2", true)).nodeId())
                .isEqualTo("n2");
    }
}
