package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.send.SendService.Sent;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.storage.model.QueueConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * SendMessageBatch: entries that are wrong fail by themselves, the others go out in one transaction, in their order: all of
 * them or none. Where an entry for a FIFO queue lacks its ids the request is refused, so that no client overlooks it.
 */
final class SendMessageBatch implements RouteHandler {

    private static final String ENTRY = "SendMessageBatchRequestEntry";

    private final Queues queues;
    private final MessageSender sender;

    SendMessageBatch(Queues queues, MessageSender sender) {
        this.queues = queues;
        this.sender = sender;
    }

    private record Entry(String id, SentMessage message, UUID messageId) {}

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input).thenCompose(queue -> {
            QueueConfig settings = SendMessage.settingsOf(queue);
            List<BatchEntries.Structure> structures = BatchEntries.structures(input, ENTRY);
            checkSize(structures);
            if (queue.fifo()) {
                structures.forEach(structure -> requireIds(structure, settings));
            }
            Optional<MessageAttribute> trace = SentMessage.traceOf(exchange.request());
            List<Entry> entries = new ArrayList<>();
            List<BatchResponse.Result> failures = new ArrayList<>();
            for (BatchEntries.Structure structure : structures) {
                try {
                    SentMessage message = SentMessage.of(structure.members(), settings, queue.fifo())
                            .withTrace(trace);
                    entries.add(new Entry(structure.id(), message, UUID.randomUUID()));
                } catch (SqsFailure wrong) {
                    failures.add(BatchResponse.Result.failed(structure.id(), wrong));
                }
            }
            return send(exchange, queue, entries)
                    .thenApplyAsync(sent -> render(exchange, queue, entries, failures, sent), exchange.executor());
        });
    }

    /** AWS has another code for a missing id than in SendMessage. */
    private static void requireIds(BatchEntries.Structure structure, QueueConfig settings) {
        try {
            SentMessage.requireIds(structure.members(), settings);
        } catch (SqsFailure missing) {
            throw new SqsFailure(SqsError.INVALID_PARAMETER_VALUE, missing.text());
        }
    }

    /** Checks the size of all bodies and attributes together, valid or not, before anything is sent. */
    private static void checkSize(List<BatchEntries.Structure> structures) {
        long bytes = structures.stream()
                .mapToLong(structure -> SentMessage.bytesOf(structure.members()))
                .sum();
        if (bytes > QueueConfig.MAX_MESSAGE_BYTES) {
            throw new SqsFailure(
                    SqsError.BATCH_TOO_LONG,
                    "Batch requests cannot be longer than " + QueueConfig.MAX_MESSAGE_BYTES + " bytes. You have sent "
                            + bytes + " bytes.");
        }
    }

    private CompletableFuture<Sent> send(Exchange exchange, Queues.Queue queue, List<Entry> entries) {
        if (entries.isEmpty()) {
            return CompletableFuture.completedFuture(new Sent(List.of()));
        }
        List<byte[]> envelopes = entries.stream()
                .map(entry -> entry.message().envelope(entry.messageId()))
                .toList();
        return sender.send(queue.group().name(), envelopes, exchange.deadlineNanos());
    }

    private static Response render(
            Exchange exchange,
            Queues.Queue queue,
            List<Entry> entries,
            List<BatchResponse.Result> failures,
            Sent sent) {
        List<BatchResponse.Result> results = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            SendResponse response = SendResponse.of(entry.message(), entry.messageId(), queue.fifo(), sent, i);
            results.add(BatchResponse.Result.done(entry.id(), response::write));
        }
        results.addAll(failures);
        return BatchResponse.render(exchange, results);
    }
}
