package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.base.kinds.PulseMark;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.storage.model.GroupChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** UntagQueue: tags that are not there are no error. */
final class UntagQueue implements RouteHandler {

    private final Queues queues;
    private final GroupService groups;

    UntagQueue(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        List<String> keys = input.texts("TagKeys");
        if (keys.isEmpty()) {
            throw SqsFailure.missing("TagKeys");
        }
        GroupChange change = new GroupChange.Builder().removedTags(keys).build();
        return queues.ofUrl(input).thenCompose(queue -> {
            if (keys.contains(TagQueue.STREAM)) {
                throw TagQueue.streamStays();
            }
            if (keys.contains(PulseMark.TAG)) {
                TagQueue.refuseMark(groups, queue);
            }
            return groups.update(queue.group().name(), change)
                    .thenApply(updated -> SqsResponses.done(exchange, updated.logIndex()));
        });
    }
}
