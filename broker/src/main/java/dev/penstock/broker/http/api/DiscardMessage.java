package dev.penstock.broker.http.api;

import dev.penstock.broker.groups.DiscardService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/groups/{group}/discard}. */
final class DiscardMessage implements RouteHandler {

    private final DiscardService discards;

    DiscardMessage(DiscardService discards) {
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
