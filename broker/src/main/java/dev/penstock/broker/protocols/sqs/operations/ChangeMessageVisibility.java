package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.RequestedAttributes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** ChangeMessageVisibility: extends the lease, or ends it (0). */
final class ChangeMessageVisibility implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    ChangeMessageVisibility(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String handle = input.requiredText("ReceiptHandle");
        if (!input.has("VisibilityTimeout")) {
            throw SqsFailure.missing("VisibilityTimeout");
        }
        return queues.ofUrl(input)
                .thenCompose(queue -> groups.extend(
                                queue.group().name(), List.of(handle), seconds(input) * 1_000L, queue.receiptRule())
                        .thenApplyAsync(
                                decided -> SqsResponses.ofReceipt(
                                        exchange,
                                        decided.logIndex(),
                                        ReceiptHandleErrors.ofChange(
                                                decided.results().get(0), handle, seconds(input), queue.fifo())),
                                exchange.executor()));
    }

    private static int seconds(SqsInput input) {
        return input.integer(
                        "VisibilityTimeout",
                        0,
                        RequestedAttributes.MAX_VISIBILITY_SECONDS,
                        ReceiveMessage.VISIBILITY_RANGE)
                .orElse(0);
    }
}
