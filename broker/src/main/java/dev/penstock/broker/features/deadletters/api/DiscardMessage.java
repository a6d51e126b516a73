package dev.penstock.broker.features.deadletters.api;

import dev.penstock.broker.features.deadletters.DiscardService;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/groups/{group}/discard}. */
public final class DiscardMessage implements RouteHandler {

    private final DiscardService discards;

    public DiscardMessage(DiscardService discards) {
        this.discards = discards;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String group = GroupNames.ofGroup(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        OptionalLong offset = members.offset("offset");
        members.end();
        return discards.discard(group, offset.orElseThrow(() -> HttpFailure.invalid("the member 'offset' is missing")))
                .thenApply(logIndex -> GroupResponses.json(200, logIndex, out -> {
                    out.writeStartObject();
                    out.writeNumberField("discarded", 1);
                    out.writeEndObject();
                }));
    }
}
