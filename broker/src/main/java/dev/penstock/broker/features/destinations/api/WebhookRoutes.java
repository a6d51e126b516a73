package dev.penstock.broker.features.destinations.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.destinations.webhook.WebhookSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.FreshPublication;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.Webhook;
import java.util.List;

/** The webhooks' part of the table of routes. Stateless. */
public final class WebhookRoutes {

    private WebhookRoutes() {}

    /** @param defaultStream of webhooks that name none */
    public static List<Route> of(
            GroupService groups,
            BackfillService backfills,
            WebhookService webhooks,
            WebhookSinks sinks,
            ReaderPool readers,
            DefaultStream defaultStream) {
        WebhookApi api = new WebhookApi(groups, backfills, webhooks, sinks, readers, defaultStream);
        FreshPublication fresh = new FreshPublication(backfills.filterCheck(), defaultStream);
        return List.of(
                viewed("", api::list).onLeader(Repeat.SAFE),
                // A repeated creation or rotation would not return the secret that is used.
                route("POST", "", fresh.before(api::create)).onLeader(Repeat.NEVER),
                route("POST", "/test", api::testUnsaved)
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> Webhook.MAX_TIMEOUT_MILLIS),
                viewed("/{webhook}", api::show).onLeader(Repeat.SAFE),
                route("PATCH", "/{webhook}", api::update).onLeader(Repeat.SAFE),
                route("DELETE", "/{webhook}", api::delete).onLeader(Repeat.NEVER),
                route("POST", "/{webhook}/pause", exchange -> api.pause(exchange, true))
                        .onLeader(Repeat.SAFE),
                route("POST", "/{webhook}/resume", exchange -> api.pause(exchange, false))
                        .onLeader(Repeat.SAFE),
                route("POST", "/{webhook}/retry-now", api::retryNow).onLeader(Repeat.NEVER),
                route("POST", "/{webhook}/test", api::test)
                        .onLeader(Repeat.NEVER)
                        .waiting(api::testMillis),
                viewed("/{webhook}/attempts", api::attempts).onLeader(Repeat.SAFE),
                route("POST", "/{webhook}/rotate-secret", api::rotate).onLeader(Repeat.NEVER),
                route("POST", "/{webhook}/recover", api::recover).onLeader(Repeat.NEVER));
    }

    private static Route route(String method, String path, RouteHandler handler) {
        return Route.of(method, "/v1/webhooks" + path, Access.admin(), new ProblemForm(), handler);
    }

    private static Route viewed(String path, RouteHandler handler) {
        return Route.of("GET", "/v1/webhooks" + path, Access.admin().orView(), new ProblemForm(), handler);
    }
}
