package dev.penstock.broker.features.members.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.features.members.ClusterUpgrade;
import dev.penstock.broker.features.members.MemberControl;
import dev.penstock.broker.features.members.MemberControl.Change;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The routes that list and change the members of the cluster, and finish their upgrade. Thread-safe. */
public final class MemberRoutes {

    /** A handover, and then the time after which a change is reported as running. */
    private static final long CHANGE_MILLIS = 30_000;

    record AddNodeRequest(
            String id,
            @Doc("The host and HTTP port of the new node.") String http) {}

    record ReplaceNodeRequest(
            @Doc("The id of the new node, if it is not that of the member.")
            Optional<String> id,

            @Doc("The host and HTTP port of the new node, if they are not those of the member.")
            Optional<String> http) {}

    record TransferLeaderRequest(String to) {}

    record Members(
            @Safe @Doc("Whether a change of members is running.") @Words({"done", "running"})
            String state,

            @Safe @Nullable String leader,
            @Safe List<Member> members) {}

    record Member(
            @Safe String id,

            @Safe @Doc("Changes when the node is replaced under the same id.")
            String peerId,

            @Safe @Doc("The host and HTTP port.") String http,
            @Safe @Doc("The host and Raft port.") String raft) {}

    record FinishedUpgrade(
            @Doc("The feature level that all members support.")
            int featureLevel) {}

    private final MemberControl control;

    private MemberRoutes(MemberControl control) {
        this.control = control;
    }

    public static List<Route> of(MemberControl control, ClusterUpgrade upgrade) {
        MemberRoutes routes = new MemberRoutes(control);
        return List.of(
                Api.NODE
                        .get("/v1/cluster/nodes", Access.monitor())
                        .named("listMembers", "List the members with their addresses, also without a leader.")
                        .returns(200, Members.class, "The members.")
                        .handle(call -> Reply.ok(shown(control.members())).now())
                        .onLeaderIfAny(),
                routes.changing(
                        Api.NODE
                                .post("/v1/cluster/nodes", Access.admin())
                                .named("addNode", "Add a node that runs with `node.join: true` and without data.")
                                .body(AddNodeRequest.class),
                        call -> new MemberControl.Add(
                                call.body().id(), call.body().http())),
                routes.changing(
                        Api.NODE
                                .delete("/v1/cluster/nodes/{node}", Access.admin())
                                .named("removeNode", "Remove and stop a member, if the others keep a majority."),
                        call -> new MemberControl.Remove(call.exchange().parameter("node"))),
                routes.changing(
                        Api.NODE
                                .post("/v1/cluster/nodes/{node}/replace", Access.admin())
                                .named("replaceNode", "Replace one of at least three members with a new node.")
                                .body(ReplaceNodeRequest.class),
                        call -> replacement(call.exchange().parameter("node"), call.body())),
                routes.changing(
                        Api.NODE
                                .post("/v1/cluster/transfer-leader", Access.admin())
                                .named("transferLeader", "Make a member the leader, unless it leads already.")
                                .body(TransferLeaderRequest.class),
                        call -> new MemberControl.TransferLeader(call.body().to())),
                Api.NODE
                        .post("/v1/cluster/finalize-upgrade", Access.admin())
                        .named("finalizeUpgrade", "Finalize an upgrade. No node can then return to the old version.")
                        .returns(200, FinishedUpgrade.class, "The upgrade is finalized, or was finalized before.")
                        .fails(ErrorCode.UPGRADE_UNFINISHED)
                        .handle(call -> upgrade.finish().thenApply(level -> Reply.ok(new FinishedUpgrade(level))))
                        .onLeader(Route.Repeat.SAFE));
    }

    /** A repeated change does nothing a second time, and the leader may hand over while it handles one. */
    private <B> Route changing(Endpoint<None, B, None> endpoint, Function<Call<None, B>, Change> change) {
        return endpoint.returns(200, Members.class, "The change is done.")
                .returns(202, Members.class, "The change goes on after 12 seconds. Repeat the request to wait for it.")
                .fails(ErrorCode.UNKNOWN_NODE)
                .fails(ErrorCode.MEMBER_CHANGE_REFUSED, ErrorCode.MEMBER_CHANGE_RUNNING)
                .handle(call -> control.change(change.apply(call))
                        .thenApply(members -> Reply.of(members.changing() ? 202 : 200, shown(members))))
                .onLeader(Route.Repeat.SAFE)
                .waiting(exchange -> CHANGE_MILLIS);
    }

    private static Change replacement(String node, ReplaceNodeRequest request) {
        return new MemberControl.Replace(node, request.id().orElse(node), request.http());
    }

    private static Members shown(MemberControl.Members members) {
        List<Member> voters = members.voters().stream()
                .map(voter -> new Member(voter.id(), voter.peerId(), voter.http(), voter.raft()))
                .toList();
        return new Members(
                members.changing() ? "running" : "done", members.leader().orElse(null), voters);
    }
}
