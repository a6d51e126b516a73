package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.storage.model.QueueConfig;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** SendMessage: responds once Postgres has committed the message, and the log has it if that does not take long. */
final class SendMessage implements RouteHandler {

    private final Queues queues;
    private final MessageSender sender;

    SendMessage(Queues queues, MessageSender sender) {
        this.queues = queues;
        this.sender = sender;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input).thenCompose(queue -> {
            SentMessage message = SentMessage.of(input, settingsOf(queue), queue.fifo())
                    .withTrace(SentMessage.traceOf(exchange.request()));
            UUID id = UUID.randomUUID();
            byte[] envelope = message.envelope(id);
            return sender.send(queue.group().name(), List.of(envelope), exchange.deadlineNanos())
                    .thenApplyAsync(
                            sent -> SqsResponses.ok(exchange, out -> {
                                out.writeStartObject();
                                SendResponse.of(message, id, queue.fifo(), sent, 0)
                                        .write(out);
                                out.writeEndObject();
                            }),
                            exchange.executor());
        });
    }

    /** Refused where nothing can be sent. */
    static QueueConfig settingsOf(Queues.Queue queue) {
        return queue.group().queue().orElseThrow(() -> SqsFailure.unsupported(takesNoSend(queue.name())));
    }

    /** Such a send usually comes from a framework that retries a message by sending it again. */
    static String takesNoSend(String queue) {
        return "The queue " + queue
                + " receives the changes of a Postgres database; nothing else can be sent to it, with any key."
                + " To retry a message, do not delete it: it comes again after its visibility timeout."
                + " In Symfony Messenger 7.4 or later, set retry_strategy.max_retries to 0 and the option delete_on_rejection to false.";
    }
}
