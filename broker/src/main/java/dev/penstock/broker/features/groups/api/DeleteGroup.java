package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.concurrent.CompletableFuture;

/** {@code DELETE /v1/groups/{group}}: 204. */
public final class DeleteGroup implements RouteHandler {

    private final GroupService groups;

    public DeleteGroup(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        return groups.delete(GroupNames.ofGroup(exchange)).thenApply(Response.empty(204)::withLogIndex);
    }
}
