package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.base.kinds.PulseMark;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.storage.model.GroupChange;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** TagQueue: up to fifty tags a queue; a tag that is there gets the new value. */
public final class TagQueue implements RouteHandler {

    /** Selects the stream of a new queue. A tag, because some tools know AWS' own attributes only. */
    static final String STREAM = "penstock:stream";

    private static final int MAX_KEY_CHARACTERS = 128;
    private static final int MAX_VALUE_CHARACTERS = 256;

    private final Queues queues;
    private final GroupService groups;

    TagQueue(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        Map<String, String> tags = input.map("Tags");
        if (tags.isEmpty()) {
            throw SqsFailure.missing("Tags");
        }
        return queues.ofUrl(input)
                .thenCompose(queue -> queues.tags(queue).thenCompose(present -> {
                    if (tags.containsKey(STREAM)
                            && !tags.get(STREAM).equals(present.tags().get(STREAM))) {
                        throw streamStays();
                    }
                    if (tags.containsKey(PulseMark.TAG)
                            && !tags.get(PulseMark.TAG).equals(present.tags().get(PulseMark.TAG))) {
                        refuseMark(groups, queue);
                    }
                    check(queue.name(), tags, present.tags().keySet());
                    GroupChange change = new GroupChange.Builder().tags(tags).build();
                    return groups.update(queue.group().name(), change)
                            .thenApply(updated -> SqsResponses.done(exchange, updated.logIndex()));
                }));
    }

    static SqsFailure streamStays() {
        return new SqsFailure(
                SqsError.INVALID_PARAMETER_VALUE,
                "The tag " + STREAM + " says on which stream a queue is made, and stays as it was then.");
    }

    /** On a queue that is sent to, the name of the mark is an ordinary tag. */
    static void refuseMark(GroupService groups, Queues.Queue queue) {
        if (groups.state(queue.group().name())
                .map(group -> PulseMark.fits(group.config()))
                .orElse(true)) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "The tag " + PulseMark.TAG + " marks the groups that Prisma Pulse's streams have created, and"
                            + " cannot be set or removed.");
        }
    }

    public static void check(String queue, Map<String, String> tags, Set<String> present) {
        tags.forEach((key, value) -> {
            if (key.isEmpty() || key.length() > MAX_KEY_CHARACTERS) {
                throw new SqsFailure(
                        SqsError.INVALID_PARAMETER_VALUE, "Tag keys must be between 1 and 128 characters in length.");
            }
            if (value.length() > MAX_VALUE_CHARACTERS) {
                throw new SqsFailure(
                        SqsError.INVALID_PARAMETER_VALUE, "Tag values must be between 0 and 256 characters in length.");
            }
        });
        Set<String> all = new TreeSet<>(present);
        all.addAll(tags.keySet());
        if (all.size() > GroupChange.MAX_TAGS) {
            throw new SqsFailure(SqsError.INVALID_PARAMETER_VALUE, "Too many tags added for queue " + queue + ".");
        }
    }
}
