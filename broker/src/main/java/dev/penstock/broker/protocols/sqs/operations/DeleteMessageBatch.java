package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** DeleteMessageBatch: up to ten acks in one. */
final class DeleteMessageBatch implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    DeleteMessageBatch(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input).thenCompose(queue -> {
            List<BatchEntries.Entry> entries = BatchEntries.of(input, "DeleteMessageBatchRequestEntry");
            List<String> handles =
                    entries.stream().map(BatchEntries.Entry::handle).toList();
            return groups.ack(queue.group().name(), handles, queue.receiptRule())
                    .thenApplyAsync(
                            decided -> BatchResponse.render(
                                    exchange, decided.logIndex(), results(queue, entries, decided)),
                            exchange.executor());
        });
    }

    private static List<BatchResponse.Result> results(
            Queues.Queue queue, List<BatchEntries.Entry> entries, ReceiptResults decided) {
        List<BatchResponse.Result> results = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            BatchEntries.Entry entry = entries.get(i);
            results.add(new BatchResponse.Result(
                    entry.id(), ReceiptHandleErrors.ofDelete(decided.results().get(i), entry.handle(), queue)));
        }
        return results;
    }
}
