package dev.penstock.broker.features.sources.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.replicator.flow.SourceStatus;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sources' part of the table of routes. Stateless. */
public final class SourceRoutes {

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
        SourceApi sources =
                new SourceApi(state, cluster, control, new SourceFigures(service, statuses), backfills, readers);
        SourceChanges changes = new SourceChanges(service, sources, backfills.filterCheck());
        DoctorApi doctor = new DoctorApi(service, backfills.filterCheck());
        OldValuesApi oldValues = new OldValuesApi(service.oldValues(), backfills.filterCheck());
        BackfillApi backfillApi = new BackfillApi(backfills, readers);
        return Stream.of(
                        sources.routes(),
                        changes.routes(),
                        changes.commands(),
                        doctor.routes(),
                        oldValues.routes(),
                        backfillApi.routes())
                .flatMap(List::stream)
                .toList();
    }
}
