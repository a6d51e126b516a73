package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.concurrent.CompletableFuture;

/** {@code GET /v1/groups/{group}}. */
public final class DescribeGroup implements RouteHandler {

    private final GroupService groups;
    private final ActivityMember activity;
    private final BackfillService backfills;
    private final ReaderPool readers;

    public DescribeGroup(GroupService groups, Sampler sampler, BackfillService backfills, ReaderPool readers) {
        this.groups = groups;
        this.activity = new ActivityMember(groups.activities(), sampler);
        this.backfills = backfills;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = GroupNames.ofGroup(exchange);
        return readers.read(() -> groups.describe(name))
                .thenApply(group -> GroupResponses.json(
                        200, group.logIndex(), out -> GroupResponses.writeDescribed(out, group, backfills, activity)));
    }
}
