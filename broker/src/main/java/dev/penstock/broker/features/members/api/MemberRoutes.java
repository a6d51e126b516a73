package dev.penstock.broker.features.members.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.members.MemberControl;
import dev.penstock.broker.features.members.MemberControl.Change;
import dev.penstock.broker.features.members.MemberControl.Members;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The routes that list and change the members of the cluster. Stateless. */
public final class MemberRoutes {

    private static final ErrorForm FORM = new ProblemForm();
    private static final String NODES = "/v1/cluster/nodes";

    /** A handover, and then the time after which a change is reported as running. */
    private static final long CHANGE_MILLIS = 30_000;

    private MemberRoutes() {}

    public static List<Route> of(MemberControl control) {
        return List.of(
                Route.of("GET", NODES, Access.monitor(), FORM, exchange -> {
                            exchange.request().onlyQuery();
                            return CompletableFuture.completedFuture(response(200, control.members()));
                        })
                        .onLeaderIfAny(),
                changing("POST", NODES, control, MemberRoutes::add),
                changing("DELETE", NODES + "/{node}", control, exchange -> new MemberControl.Remove(node(exchange))),
                changing("POST", NODES + "/{node}/replace", control, MemberRoutes::replace),
                changing("POST", "/v1/cluster/transfer-leader", control, MemberRoutes::transferLeader));
    }

    /** A repeated change does nothing a second time, and the leader may hand over while it handles one. */
    private static Route changing(String method, String path, MemberControl control, Function<Exchange, Change> read) {
        return Route.of(method, path, Access.admin(), FORM, exchange -> {
                    exchange.request().onlyQuery();
                    return control.change(read.apply(exchange))
                            .thenApply(members -> response(members.changing() ? 202 : 200, members));
                })
                .onLeader(Route.Repeat.SAFE)
                .waiting(exchange -> CHANGE_MILLIS);
    }

    private static Change add(Exchange exchange) {
        JsonMembers body = JsonMembers.ofBody(exchange.request());
        Change change = new MemberControl.Add(body.requiredText("id"), body.requiredText("http"));
        body.end();
        return change;
    }

    private static Change replace(Exchange exchange) {
        JsonMembers body = JsonMembers.ofBody(exchange.request());
        Change change =
                new MemberControl.Replace(node(exchange), body.text("id").orElse(node(exchange)), body.text("http"));
        body.end();
        return change;
    }

    private static Change transferLeader(Exchange exchange) {
        JsonMembers body = JsonMembers.ofBody(exchange.request());
        Change change = new MemberControl.TransferLeader(body.requiredText("to"));
        body.end();
        return change;
    }

    private static String node(Exchange exchange) {
        return exchange.parameter("node");
    }

    private static Response response(int status, Members members) {
        return Response.of(status, Response.JSON, Json.bytes(out -> write(out, members)));
    }

    private static void write(JsonGenerator out, Members members) throws IOException {
        out.writeStartObject();
        out.writeStringField("state", members.changing() ? "running" : "done");
        out.writeStringField("leader", members.leader().orElse(null));
        out.writeArrayFieldStart("members");
        for (MemberControl.Voter voter : members.voters()) {
            out.writeStartObject();
            out.writeStringField("id", voter.id());
            out.writeStringField("peer_id", voter.peerId());
            out.writeStringField("http", voter.http());
            out.writeStringField("raft", voter.raft());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }
}
