package dev.penstock.broker.features.sources.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.status.ClusterReport;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.BackfillState.Phase;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sources' part of the table of routes. Stateless. */
public final class SourceRoutes {

    private static final ErrorForm FORM = new ProblemForm();
    private static final String BACKFILLS = "/v1/sources/{source}/backfills";

    /** A slot may have to be created or dropped, or the database may not respond. */
    private static final long DATABASE_MILLIS = 30_000;

    private SourceRoutes() {}

    /** @param statuses of the sources that this node reads */
    public static List<Route> of(
            AppliedState state,
            ClusterReport cluster,
            SourceControl control,
            Supplier<List<SourceStatus>> statuses,
            SourceService service,
            BackfillService backfills,
            ReaderPool readers) {
        SourceApi sources = new SourceApi(
                state, cluster, control, new SourceFigures(service, statuses, Clock.systemUTC()), backfills, readers);
        SourceChanges changes = new SourceChanges(service, sources);
        BackfillApi backfillApi = new BackfillApi(backfills, readers);
        List<Route> own = List.of(
                monitor("/v1/sources", sources::list).onLeaderIfAny(),
                monitor("/v1/sources/{source}", sources::show).onLeaderIfAny(),
                // All of them are idempotent.
                admin("POST", "/v1/sources", changes::add).onLeader(Repeat.SAFE).waiting(exchange -> DATABASE_MILLIS),
                admin("PATCH", "/v1/sources/{source}", changes::update)
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> DATABASE_MILLIS),
                admin("POST", "/v1/sources/{source}/pause", exchange -> changes.pause(exchange, true))
                        .onLeader(Repeat.SAFE),
                admin("POST", "/v1/sources/{source}/resume", exchange -> changes.pause(exchange, false))
                        .onLeader(Repeat.SAFE),
                admin("POST", "/v1/sources/{source}/take-slot", changes::takeSlot)
                        .onLeader(Repeat.SAFE),
                admin("POST", "/v1/cluster/resume", changes::resumeCluster).onLeader(Repeat.SAFE),
                admin("POST", "/v1/sources/{source}/forget", changes::forget).onLeader(Repeat.SAFE),
                // A repetition after it was applied would respond that the source does not exist.
                admin("DELETE", "/v1/sources/{source}", changes::remove)
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> DATABASE_MILLIS),
                // A repetition after it was applied would respond that there is no gap.
                admin("POST", "/v1/sources/{source}/accept-gap", sources::acceptGap)
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> DATABASE_MILLIS),
                admin("POST", "/v1/sources/{source}/resync", sources::resync)
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> DATABASE_MILLIS),
                // A running backfill is returned, not started again.
                admin("POST", BACKFILLS, backfillApi::start).onLeader(Repeat.SAFE),
                monitor(BACKFILLS, backfillApi::list).onLeader(Repeat.SAFE),
                monitor(BACKFILLS + "/{backfill}", backfillApi::show).onLeader(Repeat.SAFE),
                admin("POST", BACKFILLS + "/{backfill}/pause", exchange -> backfillApi.change(exchange, Phase.PAUSED))
                        .onLeader(Repeat.SAFE),
                admin("POST", BACKFILLS + "/{backfill}/resume", exchange -> backfillApi.change(exchange, Phase.RUNNING))
                        .onLeader(Repeat.SAFE),
                admin(
                                "POST",
                                BACKFILLS + "/{backfill}/cancel",
                                exchange -> backfillApi.change(exchange, Phase.CANCELED))
                        .onLeader(Repeat.SAFE));
        return Stream.concat(own.stream(), new DoctorApi(service.doctor(), backfills.filterCheck()).routes().stream())
                .toList();
    }

    private static Route admin(String method, String path, RouteHandler handler) {
        return Route.of(method, path, Access.admin(), FORM, handler);
    }

    private static Route monitor(String path, RouteHandler handler) {
        return Route.of("GET", path, Access.monitor(), FORM, handler);
    }
}
