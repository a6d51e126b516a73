package dev.penstock.broker.http.api;

import dev.penstock.broker.groups.GroupDescription;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.groups.ReaderPool;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.sources.BackfillService;
import java.util.concurrent.CompletableFuture;

/** {@code GET /v1/groups}. */
final class ListGroups implements RouteHandler {

    private final GroupService groups;
    private final BackfillService backfills;
    private final ReaderPool readers;

    ListGroups(GroupService groups, BackfillService backfills, ReaderPool readers) {
        this.groups = groups;
        this.backfills = backfills;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(groups::list)
                .thenApply(all -> GroupResponses.json(
                        200,
                        all.stream().mapToLong(GroupDescription::logIndex).max().orElse(0),
                        out -> {
                            out.writeStartObject();
                            out.writeArrayFieldStart("groups");
                            for (GroupDescription group : all) {
                                if (exchange.identity()
                                        .sees(Scope.CONSUME, group.group().name())) {
                                    GroupResponses.writeDescribed(out, group, backfills);
                                }
                            }
                            out.writeEndArray();
                            out.writeEndObject();
                        }));
    }
}
