package dev.penstock.broker.features.destinations.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.SinkTester;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.FreshPublication;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.List;

/** The sinks' part of the table of routes. Stateless. */
public final class SinkRoutes {

    private SinkRoutes() {}

    /** @param defaultStream of sinks that name none */
    public static List<Route> of(
            GroupService groups,
            BackfillService backfills,
            SinkService service,
            StoredSinks sinks,
            ReaderPool readers,
            DefaultStream defaultStream) {
        SinkApi api = new SinkApi(groups, backfills, service, sinks, readers, defaultStream);
        FreshPublication fresh = new FreshPublication(backfills.filterCheck(), defaultStream);
        return List.of(
                viewed("/v1/sink-types", api::types),
                viewed("/v1/sinks", api::list).onLeader(Repeat.SAFE),
                route("POST", "", fresh.before(api::create, groups::state)).onLeader(Repeat.SAFE),
                route("POST", "/test", api::testUnsaved)
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> SinkTester.MAX_MILLIS),
                viewed("/v1/sinks/{sink}", api::show).onLeader(Repeat.SAFE),
                route("PATCH", "/{sink}", fresh.beforeChange("sink", groups, readers, api::update))
                        .onLeader(Repeat.SAFE),
                route("DELETE", "/{sink}", api::delete).onLeader(Repeat.NEVER),
                route("POST", "/{sink}/pause", exchange -> api.pause(exchange, true))
                        .onLeader(Repeat.SAFE),
                route("POST", "/{sink}/resume", exchange -> api.pause(exchange, false))
                        .onLeader(Repeat.SAFE),
                route("POST", "/{sink}/accept-gap", api::acceptGap).onLeader(Repeat.NEVER),
                route("POST", "/{sink}/test", api::test)
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> SinkTester.MAX_MILLIS));
    }

    private static Route route(String method, String path, RouteHandler handler) {
        return Route.of(method, "/v1/sinks" + path, Access.admin(), new ProblemForm(), handler);
    }

    private static Route viewed(String path, RouteHandler handler) {
        return Route.of("GET", path, Access.admin().orView(), new ProblemForm(), handler);
    }
}
