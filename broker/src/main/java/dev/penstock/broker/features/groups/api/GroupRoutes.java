package dev.penstock.broker.features.groups.api;

import dev.penstock.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.expressions.settings.SettingCodec;
import java.util.ArrayList;
import java.util.List;

/** The routes of groups and their messages. */
public record GroupRoutes(
        GroupService groups, BackfillService backfills, SettingCodec codec, Sampler sampler, EventSearch search) {

    public List<Route> routes(
            ReceiveResponses responses, ReaderPool readers, DefaultStream defaultStream, ReplayEnds ends) {
        WebhookGuard guard = new WebhookGuard(groups.appliedState());
        FreshPublication fresh = new FreshPublication(backfills.filterCheck(), defaultStream, false);
        List<Route> routes = new ArrayList<>();
        routes.addAll(new CreationApi(groups, backfills, codec, readers, defaultStream, ends).routes(fresh));
        routes.addAll(new GroupApi(groups, backfills, codec, sampler, readers).routes(fresh));
        routes.addAll(new RepairApi(groups, search, readers, ends).routes());
        routes.addAll(new MessageApi(groups, responses, guard).routes());
        routes.add(new InspectionApi(groups, readers, guard).route());
        routes.add(new TraceApi(groups, readers).route());
        return routes;
    }
}
