package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** ListDeadLetterSourceQueues: the queues whose redrive policy names this one, in pages where MaxResults was given. */
final class ListDeadLetterSourceQueues implements RouteHandler {

    private final Queues queues;

    ListDeadLetterSourceQueues(Queues queues) {
        this.queues = queues;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        OptionalInt maxResults = input.integer(
                "MaxResults", 1, ListQueues.MAX_RESULTS, "Must be an integer value between 1 and 1000, if provided.");
        String after = input.text("NextToken").map(ListQueues::decode).orElse("");
        return queues.ofUrl(input)
                .thenCompose(
                        queue -> queues.sourcesOf(queue, source -> QueueAccess.mayList(exchange.identity(), source)))
                .thenApply(sources -> {
                    List<String> left = sources.stream()
                            .filter(name -> name.compareTo(after) > 0)
                            .toList();
                    int count = Math.min(left.size(), maxResults.orElse(ListQueues.MAX_RESULTS));
                    return SqsResponses.ok(exchange, out -> {
                        out.writeStartObject();
                        // The casing is AWS' own; the member is required.
                        out.writeArrayFieldStart("queueUrls");
                        for (String name : left.subList(0, count)) {
                            out.writeString(queues.url(exchange, name));
                        }
                        out.writeEndArray();
                        if (maxResults.isPresent() && count < left.size()) {
                            out.writeStringField("NextToken", ListQueues.encode(left.get(count - 1)));
                        }
                        out.writeEndObject();
                    });
                });
    }
}
