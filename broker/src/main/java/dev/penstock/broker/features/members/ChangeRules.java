package dev.penstock.broker.features.members;

import dev.penstock.base.config.Address;
import dev.penstock.base.config.IdentitySettings;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether the members may be changed. Each check throws {@link Refused} with the reason and the remedy. Pure.
 *
 * @param members sorted by node id
 * @param inStep node ids of the members that answer and have the leader's log
 * @param unfit by node id, why a member would not keep the leadership
 */
record ChangeRules(String clusterId, List<Member> members, Set<String> inStep, Map<String, String> unfit) {

    /** Raft does not replace half of its voters in one step. */
    private static final int MIN_TO_REPLACE = 3;

    ChangeRules {
        members = List.copyOf(members);
        inStep = Set.copyOf(inStep);
        unfit = Map.copyOf(unfit);
    }

    // ---- the request ----

    static void checkId(String id) {
        if (!id.matches(IdentitySettings.ID)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "expected the id of a node, such as n4, but got '" + HttpFailure.shown(id) + "'");
        }
    }

    static void checkAddress(String http) {
        try {
            Address address = Address.parse(http);
            if (!address.isWildcard() && !address.hasUnderscore() && MemberUrls.isUsable(http)) {
                return;
            }
        } catch (IllegalArgumentException e) {
            throw unusable(http);
        }
        throw unusable(http);
    }

    private static Refused unusable(String http) {
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                "expected the host and HTTP port at which other nodes reach the new one, such as d.example:7800, but got '"
                        + HttpFailure.shown(http) + "'");
    }

    Member member(String id) {
        return find(id).orElseThrow(() -> new Refused(
                ErrorCode.UNKNOWN_NODE,
                "'" + HttpFailure.shown(id) + "' is not a member; the members are " + String.join(", ", ids())));
    }

    Optional<Member> find(String id) {
        return members.stream().filter(member -> member.nodeId().equals(id)).findFirst();
    }

    private List<String> ids() {
        return members.stream().map(Member::nodeId).toList();
    }

    // ---- the members ----

    void checkAdd(String id) {
        checkFree(id);
        if (members.size() >= IdentitySettings.MAX_NODES) {
            throw refused("the cluster has " + members.size()
                    + " members, which is the limit; remove one first, or use `penstock cluster replace-node`");
        }
    }

    /** The new node catches up before it votes, so a replacement never lowers the number of members in step. */
    void checkReplace(String oldId, String newId) {
        member(oldId);
        if (!newId.equals(oldId)) {
            checkFree(newId);
        }
        if (members.size() < MIN_TO_REPLACE) {
            throw refused("a cluster of fewer than " + MIN_TO_REPLACE + " members cannot replace one in a single step;"
                    + " add a node with a new id, and then run `penstock cluster remove-node " + oldId + "`");
        }
    }

    private void checkFree(String id) {
        if (find(id).isPresent()) {
            throw refused(id + " is a member already; give the new node another id, or put it in the place of " + id
                    + " with `penstock cluster replace-node " + id + "`");
        }
    }

    void checkRemove(String id) {
        member(id);
        List<String> rest = ids().stream().filter(other -> !other.equals(id)).toList();
        if (rest.isEmpty()) {
            throw refused(id + " is the only member, and has the only copy of the data; add another node first");
        }
        List<String> failed =
                rest.stream().filter(other -> !inStep.contains(other)).toList();
        int working = rest.size() - failed.size();
        if (working <= rest.size() / 2) {
            String outcome = working == 0
                    ? id + " has the only healthy copy of the data"
                    : "without " + id + " only " + working + " of " + rest.size()
                            + " members would work, which is no majority";
            throw refused(outcome + ", because " + String.join(", ", failed) + (failed.size() == 1 ? " is" : " are")
                    + " down or behind; repair, replace or remove " + String.join(", ", failed) + " first");
        }
    }

    void checkTransfer(String id) {
        member(id);
        if (!inStep.contains(id)) {
            throw refused(id + " is down or behind, so it cannot lead; `penstock status` says why");
        }
        if (unfit.containsKey(id)) {
            throw refused(unfit.get(id) + "; `penstock status` says how to repair it");
        }
    }

    // ---- the new node ----

    /**
     * Checks the node that answered at the address of a request, and returns it as a member.
     *
     * @param replaced node id of the member that leaves in the same step
     */
    Member admit(String id, String http, Introduction node, Optional<String> replaced) {
        String there = "the node at " + http;
        if (!node.report().clusterId().equals(clusterId)) {
            throw refused(there + " belongs to the cluster " + node.report().clusterId() + ", not to " + clusterId
                    + "; give it this cluster's configuration and an empty data directory");
        }
        if (!node.report().nodeId().equals(id)) {
            throw refused(there + " has the id " + node.report().nodeId() + ", not " + id);
        }
        NodeAddress address = node.address()
                .orElseThrow(() -> refused(there + " runs an older version; start it with the version of the others"));
        if (members.stream().anyMatch(member -> member.peerId().equals(node.peerId()))) {
            throw refused(there + " is the present member " + id + ", with its data; start the node that replaces it"
                    + " with an empty data directory and `node.join: true`, and give its address");
        }
        if (!node.takesPart()) {
            throw refused(there + " has not finished starting; its log says what it waits for");
        }
        if (!node.joining()) {
            throw refused(
                    there + " does not wait to be added; start it with an empty data directory and `node.join: true`");
        }
        members.stream()
                .filter(member -> replaced.filter(member.nodeId()::equals).isEmpty())
                .forEach(member -> checkBeside(member, id, address));
        return new Member(node.peerId(), address);
    }

    private static void checkBeside(Member member, String id, NodeAddress address) {
        String memberHttp = MemberUrls.http(member.address());
        if (address.http().equals(memberHttp)
                || address.raft().equals(member.address().raft())) {
            throw refused("`peers` of " + id + " gives it an address of the member " + member.nodeId()
                    + "; correct that entry, or run `penstock cluster replace-node " + member.nodeId() + " --with " + id
                    + "`");
        }
        boolean newIsLocal = isLoopback(address);
        if (newIsLocal != isLoopback(member.address())) {
            String local = newIsLocal ? id : member.nodeId();
            throw refused(local + " has the address " + (newIsLocal ? address.http() : memberHttp) + ", which "
                    + (newIsLocal ? member.nodeId() : id) + " cannot reach from another machine; give " + local
                    + " a network address in its `peers`, `http.bind` and `raft.bind`, and restart it"
                    + " (docs/production/members.md#from-one-node-to-three)");
        }
    }

    private static boolean isLoopback(NodeAddress address) {
        return Address.parse(MemberUrls.http(address)).isLoopback()
                || Address.parse(address.raft()).isLoopback();
    }

    static Refused refused(String reason) {
        return new Refused(ErrorCode.MEMBER_CHANGE_REFUSED, reason);
    }
}
