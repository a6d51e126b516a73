package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.LossService;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/groups/{group}/accept-loss}: ends the alert {@code messages_lost} of a group or webhook. */
public final class AcceptLoss implements RouteHandler {

    private final LossService losses;

    public AcceptLoss(GroupService groups, AppliedState state) {
        this.losses = new LossService(groups, state);
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = GroupNames.ofGroup(exchange);
        JsonMembers.ofBody(exchange.request()).end();
        return losses.accept(name)
                .thenApply(updated -> GroupResponses.json(200, updated.logIndex(), out -> {
                    out.writeStartObject();
                    out.writeNumberField("accepted", updated.group().losses().atMost());
                    out.writeEndObject();
                }));
    }
}
