package dev.penstock.broker.node.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.features.deadletters.api.DeadLetterApi;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.GroupRoutes;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.history.api.HistoryApi;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.features.streams.api.EventPages;
import dev.penstock.broker.features.streams.api.FilterRuns;
import dev.penstock.broker.features.streams.api.LeaderWarnings;
import dev.penstock.broker.features.streams.api.StreamRoutes;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.expressions.settings.SettingCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Joins the routes of groups, dead letters, streams and the row history. Stateless. */
public final class ApiRoutes {

    /**
     * Ports of the handlers.
     *
     * @param caughtUp true once this node has applied all that was committed when it was asked; false if it cannot know
     * @param defaultStream of groups that name none
     */
    public record Ports(
            GroupService groups,
            SettingCodec settings,
            Sampler sampler,
            BackfillService backfills,
            EventPages pages,
            EventSearch search,
            StreamTokens tokens,
            LeaderWarnings warnings,
            FilterRuns filters,
            AppliedState state,
            Supplier<CompletableFuture<Boolean>> caughtUp,
            CurrentReads current,
            StreamRetention retention,
            SourceCommits commits,
            DefaultStream defaultStream) {}

    private ApiRoutes() {}

    public static List<Route> of(Ports ports, ReaderPool readers, ReceiveResponses responses) {
        GroupService groups = ports.groups();
        ReplayEnds ends = new ReplayEnds(ports.state(), ports.commits(), readers);
        List<Route> routes = new ArrayList<>();
        routes.addAll(new GroupRoutes(groups, ports.backfills(), ports.settings(), ports.sampler(), ports.search())
                .routes(responses, readers, ports.defaultStream(), ends));
        routes.addAll(
                new DeadLetterApi(groups.deadLetters(), readers, new WebhookGuard(groups.appliedState())).routes());
        routes.addAll(new StreamRoutes(
                        ports.state(),
                        ports.caughtUp(),
                        ports.current(),
                        ports.pages(),
                        ports.search(),
                        ports.filters(),
                        ports.retention(),
                        ports.tokens(),
                        ports.warnings())
                .routes(ports.backfills().filterCheck(), readers, ports.defaultStream(), ends));
        routes.addAll(new HistoryApi(ports.search(), readers, ports.current()).routes());
        return routes;
    }
}
