package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.QueueNames;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** ListQueues: by prefix, in pages where MaxResults was given. The token is the last name of the page before. */
final class ListQueues implements RouteHandler {

    /** AWS' own bound, with and without pages. */
    static final int MAX_RESULTS = 1_000;

    private final Queues queues;
    private final GroupService groups;
    private final ReaderPool readers;

    ListQueues(Queues queues, GroupService groups, ReaderPool readers) {
        this.queues = queues;
        this.groups = groups;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String prefix = input.text("QueueNamePrefix").orElse("");
        OptionalInt maxResults = input.integer(
                "MaxResults", 1, MAX_RESULTS, "Must be an integer value between 1 and 1000, if provided.");
        String after = input.text("NextToken").map(ListQueues::decode).orElse("");
        return readers.read(groups::list).thenApply(all -> {
            QueueNames named =
                    QueueNames.among(all.stream().map(GroupDescription::group).toList());
            List<String> names = all.stream()
                    .filter(described -> QueueAccess.mayList(exchange.identity(), described))
                    .flatMap(described -> named.of(described.group()).stream())
                    .filter(name -> name.startsWith(prefix) && name.compareTo(after) > 0)
                    .sorted()
                    .toList();
            return render(exchange, names, maxResults);
        });
    }

    private Response render(Exchange exchange, List<String> names, OptionalInt maxResults) {
        int count = Math.min(names.size(), maxResults.orElse(MAX_RESULTS));
        return SqsResponses.ok(exchange, out -> {
            out.writeStartObject();
            if (count > 0) {
                out.writeArrayFieldStart("QueueUrls");
                for (String name : names.subList(0, count)) {
                    out.writeString(queues.url(exchange, name));
                }
                out.writeEndArray();
            }
            if (maxResults.isPresent() && count < names.size()) {
                out.writeStringField("NextToken", encode(names.get(count - 1)));
            }
            out.writeEndObject();
        });
    }

    /** The last name of a page as the token for the next one. */
    static String encode(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    static String decode(String token) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            if (token.isEmpty() || Queues.isName(name)) {
                return name;
            }
        } catch (IllegalArgumentException notBase64) {
            // No token of ours either.
        }
        throw SqsFailure.invalidValue(token, "NextToken", "Invalid or expired next token.");
    }
}
