package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.Choice;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.RedrivePolicy;
import dev.penstock.broker.protocols.sqs.attributes.RequestedAttributes;
import dev.penstock.broker.protocols.sqs.attributes.VerbatimAttributes;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** SetQueueAttributes: all of them, or none. */
final class SetQueueAttributes implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    SetQueueAttributes(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        Map<String, String> wanted = RequestedAttributes.of(input);
        if (!input.has("Attributes")) {
            throw SqsFailure.missing("Attributes");
        }
        return queues.ofUrl(input)
                .thenCompose(queue ->
                        queues.describe(queue).thenCompose(described -> set(exchange, queue, described, wanted)));
    }

    private CompletableFuture<Response> set(
            Exchange exchange, Queues.Queue queue, GroupDescription described, Map<String, String> wanted) {
        Map<String, String> others = new TreeMap<>(wanted);
        SortedMap<String, String> verbatim = VerbatimAttributes.takeFrom(others, queue.fifo(), described.attributes());
        VerbatimAttributes.refuseNewKey(verbatim);
        return queues.deadLetterGroup(
                        queue.fifo(),
                        described.stream(),
                        queue.group().name(),
                        wanted.getOrDefault(RedrivePolicy.NAME, ""))
                .thenCompose(target -> set(
                        exchange,
                        queue,
                        described,
                        naming(
                                wanted,
                                RequestedAttributes.change(
                                        queue.fifo(),
                                        queue.group().queue(),
                                        others,
                                        queues.attributes(queue, described),
                                        target)),
                        verbatim));
    }

    private static GroupChange naming(Map<String, String> wanted, GroupChange change) {
        return wanted.containsKey("MessageRetentionPeriod") && change.queue().isPresent()
                ? Choice.MESSAGE_RETENTION.namedBy(change)
                : change;
    }

    private CompletableFuture<Response> set(
            Exchange exchange,
            Queues.Queue queue,
            GroupDescription described,
            GroupChange change,
            SortedMap<String, String> verbatim) {
        if (change.equals(new GroupChange.Builder().build()) && verbatim.isEmpty()) {
            return CompletableFuture.completedFuture(SqsResponses.done(exchange, described.logIndex()));
        }
        return groups.update(queue.group().name(), change, group -> GroupParts.ofAttributes(verbatim))
                .thenApply(updated -> {
                    queues.changed(updated.group());
                    return SqsResponses.done(exchange, updated.logIndex());
                });
    }
}
