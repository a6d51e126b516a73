package dev.penstock.broker.protocols.sequin;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.http.route.WebhookGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The routes that clients of Sequin call. Stateless. */
public final class SequinRoutes {

    private static final Api API = new Api(
            "sequin",
            "The pull API of Sequin, for its unchanged clients. Unknown members are ignored. Numbers may be strings.",
            new SequinForm(),
            SequinSchemas.SequinProblem.class);

    /** @param id the beginning of its operations' ids */
    private record Prefix(String path, String id) {
        Endpoint<None, None, None> route(String method, String action, String name, String text) {
            return API.route(method, path + action, Access.group())
                    .named(id + name, text)
                    .fails(ErrorCode.UNKNOWN_GROUP);
        }
    }

    /** The one that Sequin's SDKs use, and the one that its console shows. */
    private static final List<Prefix> PREFIXES = List.of(
            new Prefix("/api/http_pull_consumers/{group}/", "sequinConsumer"),
            new Prefix("/api/sequin_streams/{group}/", "sequinStream"));

    private SequinRoutes() {}

    /** @param hostOf where the database of a stream's source is, if anybody reads it */
    public static List<Route> of(
            GroupService groups, ReceiveResponses responses, Function<String, Optional<String>> hostOf) {
        List<Route> routes = new ArrayList<>();
        WebhookGuard guard = new WebhookGuard(groups.appliedState());
        RouteHandler receive = guard.around(new ReceiveSequinMessages(groups, responses, hostOf));
        RouteHandler ack = guard.around(AcknowledgeSequinMessages.ack(groups));
        RouteHandler nack = guard.around(AcknowledgeSequinMessages.nack(groups));
        for (Prefix prefix : PREFIXES) {
            var byBody = prefix.route("POST", "receive", "Receive", "Receive messages.");
            var byQuery = prefix.route("GET", "receive", "ReceiveByQuery", "Receive messages.");
            routes.add(receiving(byBody.body(SequinSchemas.SequinReceiveRequest.class), receive));
            routes.add(receiving(byQuery.parameters(SequinSchemas.ReceiveQuery.class), receive));
            routes.add(settling(prefix.route("POST", "ack", "Ack", "Acknowledge messages."), ack, Repeat.SAFE));
            // A repetition after it was applied could release a message that another consumer has by then.
            routes.add(settling(prefix.route("POST", "nack", "Nack", "Release messages."), nack, Repeat.NEVER));
        }
        return routes;
    }

    private static Route receiving(Endpoint<?, ?, None> endpoint, RouteHandler handler) {
        return endpoint.returns(200, SequinSchemas.SequinReceived.class, "The messages that came in time, if any.")
                .fails(ErrorCode.IN_FLIGHT_LIMIT)
                .handleUnbound(handler)
                .onLeader(Repeat.WITH_ATTEMPT)
                .waiting(ReceiveSequinMessages::waitMillis);
    }

    private static Route settling(Endpoint<None, None, None> endpoint, RouteHandler handler, Repeat repeat) {
        return endpoint.body(SequinSchemas.SequinAckIds.class)
                .returns(200, SequinSchemas.SequinSettled.class, "Unknown and acknowledged ids are no error.")
                .handleUnbound(handler)
                .onLeader(repeat)
                .withBatchBody();
    }
}
