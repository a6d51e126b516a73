package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** DeleteMessage: an ack. */
final class DeleteMessage implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    DeleteMessage(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String handle = input.requiredText("ReceiptHandle");
        return queues.ofUrl(input)
                .thenCompose(queue -> groups.ack(queue.group().name(), List.of(handle), queue.receiptRule())
                        .thenApplyAsync(
                                decided -> SqsResponses.ofReceipt(
                                        exchange,
                                        decided.logIndex(),
                                        ReceiptHandleErrors.ofDelete(
                                                decided.results().get(0), handle, queue)),
                                exchange.executor()));
    }
}
