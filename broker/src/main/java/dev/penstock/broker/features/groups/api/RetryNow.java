package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.RetryService.Retried;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** {@code POST /v1/groups/{group}/retry-now}, and the same for a webhook. Stateless. */
public final class RetryNow {

    private RetryNow() {}

    public static CompletableFuture<Response> handle(
            Exchange exchange, String group, BiFunction<String, OptionalLong, CompletableFuture<Retried>> retry) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        OptionalLong offset = members.offset("offset");
        members.end();
        return retry.apply(group, offset)
                .thenApply(retried -> GroupResponses.json(200, retried.logIndex(), out -> {
                    out.writeStartObject();
                    out.writeNumberField("retried", retried.messages());
                    out.writeEndObject();
                }));
    }
}
