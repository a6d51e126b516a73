package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.util.concurrent.CompletableFuture;

/** GetQueueUrl. */
final class GetQueueUrl implements RouteHandler {

    private final Queues queues;

    GetQueueUrl(Queues queues) {
        this.queues = queues;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.named(input.requiredText("QueueName"))
                .thenApply(queue -> SqsResponses.ok(exchange, out -> {
                    out.writeStartObject();
                    out.writeStringField("QueueUrl", queues.url(exchange, queue.name()));
                    out.writeEndObject();
                }));
    }
}
