package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.util.concurrent.CompletableFuture;

/** DeleteQueue: the group goes, the stream keeps its events. */
final class DeleteQueue implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    DeleteQueue(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input)
                .thenCompose(queue -> groups.delete(queue.group().name()).thenApply(logIndex -> {
                    queues.deleted(queue);
                    return SqsResponses.done(exchange, logIndex);
                }));
    }
}
