package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.RetryService.Retried;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.Reply;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** {@code POST /v1/groups/{group}/retry-now}, and the same for a webhook. Stateless. */
public final class RetryNow {

    public record RetryRequest(
            @Doc("Retries only the message of this event.") @As(Codecs.Offset.class)
            Optional<Long> offset) {

        public OptionalLong only() {
            return offset.stream().mapToLong(Long::longValue).findFirst();
        }
    }

    public record RetriedMessages(
            @Doc("The number of messages whose delay has ended.")
            long retried) {}

    private RetryNow() {}

    public static Reply<RetriedMessages> reply(Retried retried) {
        return Reply.ok(new RetriedMessages(retried.messages())).withLogIndex(retried.logIndex());
    }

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
