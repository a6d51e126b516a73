package dev.penstock.broker.features.streams.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * All routes of this feature.
 *
 * @param caughtUp as for {@link StreamEnd}
 */
public record StreamRoutes(
        AppliedState state,
        Supplier<CompletableFuture<Boolean>> caughtUp,
        CurrentReads current,
        EventPages pages,
        EventSearch search,
        FilterRuns filters,
        StreamRetention retention,
        StreamTokens tokens,
        LeaderWarnings warnings) {

    public List<Route> routes(FilterCheck check, ReaderPool readers, DefaultStream defaultStream, ReplayEnds ends) {
        StreamGrowth growth = new StreamGrowth(state);
        StreamEnd end = new StreamEnd(state, growth, caughtUp);
        FollowStream follow =
                new FollowStream(pages, state, growth, end, readers, current.contact(), FollowStream.HEARTBEAT);
        List<Route> routes =
                new ArrayList<>(new StreamApi(state, retention, readers, follow, warnings, tokens).routes());
        routes.add(new TokenApi(tokens, state, warnings, readers).route());
        routes.addAll(new EventApi(pages, search, state, growth, end, readers, current).routes());
        routes.add(new EndApi(state, ends).route());
        routes.addAll(new ClockApi(ends.sources(), readers).routes());
        routes.addAll(new TrialApi(filters, search, check, readers, defaultStream).routes());
        return routes;
    }
}
