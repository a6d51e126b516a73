package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.QueueAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** GetQueueAttributes: those that the request names, or all. */
final class GetQueueAttributes implements RouteHandler {

    private final Queues queues;

    GetQueueAttributes(Queues queues) {
        this.queues = queues;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        List<String> names = input.texts("AttributeNames");
        return queues.ofUrl(input)
                .thenCompose(queue ->
                        queues.describe(queue).thenApply(described -> render(exchange, queue, described, names)));
    }

    private Response render(Exchange exchange, Queues.Queue queue, GroupDescription described, List<String> names) {
        Map<String, String> attributes = queues.attributes(queue, described);
        for (String name : names) {
            boolean known = attributes.containsKey(name) || QueueAttributes.OPTIONAL.contains(name);
            if (!known && !name.equals("All")) {
                throw SqsFailure.unknownAttribute(name);
            }
        }
        if (!names.contains("All")) {
            attributes.keySet().retainAll(names);
        }
        return SqsResponses.ok(exchange, described.logIndex(), out -> {
            out.writeStartObject();
            if (!attributes.isEmpty()) {
                SqsResponses.writeMap(out, "Attributes", attributes);
            }
            out.writeEndObject();
        });
    }
}
