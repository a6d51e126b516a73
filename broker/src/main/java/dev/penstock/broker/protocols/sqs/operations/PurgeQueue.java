package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.storage.model.StartPosition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * PurgeQueue: acknowledges all messages up to now, those in flight included, by a seek to the end. Only the leader
 * remembers the time of the last purge: after a change of leader a queue may be purged at once. Thread-safe.
 */
final class PurgeQueue implements RouteHandler {

    private static final int MAX_REMEMBERED = 10_000;

    private final Queues queues;
    private final GroupService groups;
    private final long intervalMillis;
    private final Map<String, Long> purgedNanos = new ConcurrentHashMap<>();

    /** @param intervalMillis 0 = as often as one likes */
    PurgeQueue(Queues queues, GroupService groups, long intervalMillis) {
        this.queues = queues;
        this.groups = groups;
        this.intervalMillis = intervalMillis;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return queues.ofUrl(input).thenCompose(queue -> {
            checkInterval(queue.name());
            return groups.seek(queue.group().name(), new StartPosition.Latest(), false)
                    .thenApply(result -> {
                        remember(queue.name());
                        return SqsResponses.done(exchange, result.logIndex());
                    });
        });
    }

    private void checkInterval(String queue) {
        Long last = purgedNanos.get(queue);
        if (last != null && System.nanoTime() - last < TimeUnit.MILLISECONDS.toNanos(intervalMillis)) {
            throw new SqsFailure(
                    SqsError.PURGE_IN_PROGRESS,
                    "Only one PurgeQueue operation on " + queue + " is allowed every " + intervalMillis / 1_000
                            + " seconds.");
        }
    }

    private void remember(String queue) {
        if (intervalMillis > 0) {
            if (purgedNanos.size() >= MAX_REMEMBERED) {
                purgedNanos.clear();
            }
            purgedNanos.put(queue, System.nanoTime());
        }
    }
}
