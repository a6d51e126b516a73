package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.util.concurrent.CompletableFuture;

/** ListQueueTags. */
final class ListQueueTags implements RouteHandler {

    private final Queues queues;

    ListQueueTags(Queues queues) {
        this.queues = queues;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input)
                .thenCompose(queue -> queues.tags(queue)
                        .thenApply(tags -> SqsResponses.ok(exchange, tags.logIndex(), out -> {
                            out.writeStartObject();
                            if (!tags.tags().isEmpty()) {
                                SqsResponses.writeMap(out, "Tags", tags.tags());
                            }
                            out.writeEndObject();
                        })));
    }
}
