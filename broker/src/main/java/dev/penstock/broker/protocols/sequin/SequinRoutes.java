package dev.penstock.broker.protocols.sequin;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.http.route.WebhookGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The part of the table of routes that clients of Sequin call. Stateless. */
public final class SequinRoutes {

    /** The one that Sequin's SDKs use, and the one that its console shows. */
    private static final List<String> PREFIXES =
            List.of("/api/http_pull_consumers/{group}", "/api/sequin_streams/{group}");

    private static final ErrorForm FORM = new SequinForm();

    private SequinRoutes() {}

    /** @param hostOf where the database of a stream's source is, if anybody reads it */
    public static List<Route> of(
            GroupService groups, ReceiveResponses responses, Function<String, Optional<String>> hostOf) {
        List<Route> routes = new ArrayList<>();
        WebhookGuard guard = new WebhookGuard(groups.appliedState());
        RouteHandler receive = guard.around(new ReceiveSequinMessages(groups, responses, hostOf));
        for (String prefix : PREFIXES) {
            routes.add(receiving("POST", prefix, receive));
            routes.add(receiving("GET", prefix, receive));
            routes.add(route("POST", prefix + "/ack", guard.around(AcknowledgeSequinMessages.ack(groups)))
                    .onLeader(Repeat.SAFE)
                    .withBatchBody());
            // A repetition after it was applied could release a message that another consumer has by then.
            routes.add(route("POST", prefix + "/nack", guard.around(AcknowledgeSequinMessages.nack(groups)))
                    .onLeader(Repeat.NEVER)
                    .withBatchBody());
        }
        return routes;
    }

    private static Route receiving(String method, String prefix, RouteHandler receive) {
        return route(method, prefix + "/receive", receive)
                .onLeader(Repeat.NEVER)
                .waiting(ReceiveSequinMessages::waitMillis);
    }

    private static Route route(String method, String path, RouteHandler handler) {
        return Route.of(method, path, Access.group(), FORM, handler);
    }
}
