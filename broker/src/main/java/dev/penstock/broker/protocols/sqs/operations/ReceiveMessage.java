package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.penstock.broker.engine.delivery.Attempt;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.AttemptHeaders;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.RequestedAttributes;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.json.JsonString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** ReceiveMessage: up to ten messages, waiting up to 20 seconds for the first. */
final class ReceiveMessage implements RouteHandler {

    static final String VISIBILITY_RANGE = "Must be between 0 and 43200, if provided.";
    private static final long WAY_BACK_MILLIS = 500;

    private static final SerializedString MESSAGE_ID = new SerializedString("MessageId");
    private static final SerializedString RECEIPT_HANDLE = new SerializedString("ReceiptHandle");
    private static final SerializedString MD5_OF_BODY = new SerializedString("MD5OfBody");
    private static final SerializedString BODY = new SerializedString("Body");

    private final Queues queues;
    private final GroupService groups;
    private final ReceiveResponses responses;

    ReceiveMessage(Queues queues, GroupService groups, ReceiveResponses responses) {
        this.queues = queues;
        this.groups = groups;
        this.responses = responses;
    }

    private record Parameters(
            int max,
            OptionalLong waitMillis,
            OptionalLong visibilityMillis,
            List<String> systemNames,
            List<String> attributeNames) {

        static Parameters of(SqsInput input) {
            int max = input.integer("MaxNumberOfMessages", 1, 10, "Must be between 1 and 10, if provided.")
                    .orElse(1);
            OptionalInt wait = input.integer(
                    "WaitTimeSeconds", 0, RequestedAttributes.MAX_WAIT_SECONDS, "Must be >= 0 and <= 20, if provided.");
            OptionalInt visibility =
                    input.integer("VisibilityTimeout", 0, RequestedAttributes.MAX_VISIBILITY_SECONDS, VISIBILITY_RANGE);
            List<String> system = new ArrayList<>(input.texts("AttributeNames"));
            system.addAll(input.texts("MessageSystemAttributeNames"));
            return new Parameters(max, millis(wait), millis(visibility), system, input.texts("MessageAttributeNames"));
        }

        private static OptionalLong millis(OptionalInt seconds) {
            return seconds.isPresent() ? OptionalLong.of(seconds.getAsInt() * 1_000L) : OptionalLong.empty();
        }
    }

    /** The wait that the request or its queue names. The handler refuses an invalid one. */
    long waitMillis(Exchange exchange) {
        try {
            SqsInput input = SqsInput.of(exchange);
            OptionalInt seconds = input.integer("WaitTimeSeconds");
            if (seconds.isPresent()) {
                return Math.max(0, Math.min(seconds.getAsInt(), RequestedAttributes.MAX_WAIT_SECONDS)) * 1_000L;
            }
            long waitMillis = queues.defaultWaitMillis(input);
            return waitMillis > 0 ? waitMillis : -1;
        } catch (SqsFailure notWellFormed) {
            return -1;
        }
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input).thenCompose(queue -> receive(exchange, queue, input));
    }

    private CompletableFuture<Response> receive(Exchange exchange, Queues.Queue queue, SqsInput input) {
        Parameters parameters = Parameters.of(input);
        OptionalLong named = parameters.waitMillis();
        long waitMillis = named.isPresent() ? exchange.leftOf(named.getAsLong()) : defaultWait(exchange, queue);
        // AWS refuses above the in-flight limit on standard queues, and just has no messages on FIFO queues.
        ReceiveRequest request = new ReceiveRequest(
                        queue.group().name(),
                        parameters.max(),
                        waitMillis,
                        parameters.visibilityMillis(),
                        ResponseMemory.MAX_EVENT_BYTES,
                        queue.fifo(),
                        attempt(input, queue.fifo())
                                .or(() -> AttemptHeaders.ofAwsSdk(
                                        exchange.request().headers())))
                // A client of a standard queue may handle the messages of a response in parallel.
                .withOnePerKey(!queue.fifo());
        CompletableFuture<ReceiveResult> received = exchange.cancelling(groups.receive(request));
        return responses.respond(
                exchange, request, received, messages -> render(exchange, queue, parameters, messages));
    }

    private static Optional<Attempt> attempt(SqsInput input, boolean fifo) {
        // A standard queue ignores it.
        Optional<String> name = fifo ? input.text("ReceiveRequestAttemptId") : Optional.empty();
        if (name.isPresent() && !AttemptHeaders.isValidId(name.get())) {
            throw SqsFailure.invalidValue(
                    name.get(),
                    "ReceiveRequestAttemptId",
                    "ReceiveRequestAttemptId can only include alphanumeric and punctuation characters. 1 to 128 in length.");
        }
        // An application that repeats the call makes its SDK count from 1 again.
        return name.map(id -> new Attempt(id, 1));
    }

    /** The queue's own wait, within the time that the forwarding node waits for a response. */
    private static long defaultWait(Exchange exchange, Queues.Queue queue) {
        long left = TimeUnit.NANOSECONDS.toMillis(exchange.deadlineNanos() - System.nanoTime()) - WAY_BACK_MILLIS;
        return Math.max(0, Math.min(queue.group().receiveWaitMillis(), left));
    }

    private Response render(Exchange exchange, Queues.Queue queue, Parameters parameters, ReceiveResult received) {
        return SqsResponses.ok(exchange, received.logIndex(), out -> {
            out.writeStartObject();
            if (!received.deliveries().isEmpty()) {
                out.writeArrayFieldStart("Messages");
                for (DeliveredMessage delivery : received.deliveries()) {
                    write(out, queue, parameters, delivery);
                }
                out.writeEndArray();
            }
            out.writeEndObject();
        });
    }

    private void write(JsonGenerator out, Queues.Queue queue, Parameters parameters, DeliveredMessage delivery)
            throws IOException {
        ReceivedMessage message =
                ReceivedMessage.of(delivery, queue, !parameters.attributeNames().isEmpty());
        JsonString.Range body = message.body();
        out.writeStartObject();
        Json.writePlain(out, MESSAGE_ID, message.id());
        Json.writePlain(out, RECEIPT_HANDLE, delivery.receipt());
        Json.writePlain(out, MD5_OF_BODY, Digests.md5Hex(body.bytes(), body.from(), body.length()));
        out.writeFieldName(BODY);
        if (message.escapedBody().isPresent()) {
            JsonString.Range escaped = message.escapedBody().get();
            out.writeRawUTF8String(escaped.bytes(), escaped.from(), escaped.length());
        } else {
            out.writeUTF8String(body.bytes(), body.from(), body.length());
        }
        Map<String, String> system =
                SystemAttributes.selected(delivery, message, queues, queue.fifo(), parameters.systemNames());
        if (!system.isEmpty()) {
            out.writeObjectFieldStart("Attributes");
            for (Map.Entry<String, String> attribute : system.entrySet()) {
                out.writeStringField(attribute.getKey(), attribute.getValue());
            }
            out.writeEndObject();
        }
        Map<String, MessageAttribute> attributes =
                MessageAttributes.selected(message.attributes(), parameters.attributeNames());
        if (!attributes.isEmpty()) {
            MessageAttributes.write(out, attributes);
        }
        out.writeEndObject();
    }
}
