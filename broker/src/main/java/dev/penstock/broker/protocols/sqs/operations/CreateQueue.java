package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter.Created;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.RedrivePolicy;
import dev.penstock.broker.protocols.sqs.attributes.RequestedAttributes;
import dev.penstock.broker.protocols.sqs.attributes.VerbatimAttributes;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * CreateQueue: a group that receives what is sent to it from then on, by way of the default source or of that whose stream a tag
 * names. Of a queue that is there, over changes or not, its URL, unless an attribute is to be another.
 */
public final class CreateQueue implements RouteHandler {

    private static final String FIFO = "FifoQueue";

    private final Queues queues;
    private final GroupService groups;
    private final DefaultStream defaultStream;

    /** @param defaultStream of the default source */
    CreateQueue(Queues queues, GroupService groups, DefaultStream defaultStream) {
        this.queues = queues;
        this.groups = groups;
        this.defaultStream = defaultStream;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String name = input.requiredText("QueueName");
        Map<String, String> wanted = RequestedAttributes.of(input);
        SortedMap<String, String> tags = input.map("tags");
        checkName(name, wanted);
        return queues.find(name)
                .thenCompose(found -> found.isPresent()
                        ? existing(exchange, found.get(), wanted, tags)
                        : create(exchange, name, GroupName.ofQueue(name), wanted, tags));
    }

    private static void checkName(String name, Map<String, String> wanted) {
        if (!Queues.isName(name)) {
            throw notAName();
        }
        boolean fifo = GroupName.isFifo(name);
        String asked = wanted.getOrDefault(FIFO, Boolean.toString(fifo));
        if (asked.equals("true") && !fifo) {
            throw new SqsFailure(
                    SqsError.INVALID_PARAMETER_VALUE,
                    "The name of a FIFO queue can only include alphanumeric characters, hyphens, or underscores, must"
                            + " end with .fifo suffix and be 1 to 80 in length.");
        }
        if (asked.equals("false") && fifo) {
            throw notAName();
        }
    }

    private static SqsFailure notAName() {
        return new SqsFailure(
                SqsError.INVALID_PARAMETER_VALUE,
                "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length");
    }

    private CompletableFuture<Response> existing(
            Exchange exchange, Queues.Queue queue, Map<String, String> wanted, Map<String, String> tags) {
        return queues.describe(queue).thenApply(described -> {
            if (!tags.getOrDefault(TagQueue.STREAM, described.stream()).equals(described.stream())) {
                throw exists(TagQueue.STREAM);
            }
            return compare(exchange, queue, described, wanted);
        });
    }

    private Response compare(
            Exchange exchange, Queues.Queue queue, GroupDescription described, Map<String, String> wanted) {
        Map<String, String> present = queues.attributes(queue, described);
        Map<String, String> others = new TreeMap<>(wanted);
        SortedMap<String, String> verbatim = VerbatimAttributes.takeFrom(others, queue.fifo(), described.attributes());
        others.keySet().forEach(name -> RequestedAttributes.checkName(name, present));
        if (!verbatim.isEmpty()) {
            throw exists(verbatim.firstKey());
        }
        others.forEach((name, value) -> {
            if (!RequestedAttributes.isPresent(name, value, present)) {
                throw exists(name);
            }
        });
        return url(exchange, queue.name(), described.logIndex());
    }

    private static SqsFailure exists(String attribute) {
        return new SqsFailure(
                SqsError.QUEUE_NAME_EXISTS,
                "A queue already exists with the same name and a different value for attribute " + attribute);
    }

    /** @param groupNames that its group may have: the first, unless it is taken by the queue of the other type */
    private CompletableFuture<Response> create(
            Exchange exchange,
            String name,
            List<String> groupNames,
            Map<String, String> wanted,
            SortedMap<String, String> tags) {
        boolean fifo = GroupName.isFifo(name);
        TagQueue.check(name, tags, Set.of());
        String stream = tags.getOrDefault(TagQueue.STREAM, defaultStream.name());
        String group = groupNames.get(0);
        Map<String, String> others = new TreeMap<>(wanted);
        SortedMap<String, String> verbatim = VerbatimAttributes.takeFrom(others, fifo, Map.of());
        VerbatimAttributes.refuseNewKey(verbatim);
        return queues.deadLetterGroup(fifo, stream, group, wanted.getOrDefault(RedrivePolicy.NAME, ""))
                .thenCompose(target -> {
                    GroupConfig config = RequestedAttributes.config(fifo, others, target);
                    return groups.create(
                            group,
                            stream,
                            new StartPosition.Latest(),
                            config,
                            new TreeMap<>(),
                            GroupParts.ofAttributes(verbatim));
                })
                .thenCompose(created -> tagged(created, tags))
                .thenApply(created -> {
                    queues.changed(created.group());
                    return url(exchange, name, created.logIndex());
                })
                .exceptionallyCompose(failure ->
                        notCreated(exchange, name, groupNames.subList(1, groupNames.size()), wanted, tags, failure));
    }

    /** Two steps: a queue that is made twice at once has the tags of both. */
    private CompletableFuture<Created> tagged(Created created, SortedMap<String, String> tags) {
        if (tags.isEmpty() || created.existed()) {
            return CompletableFuture.completedFuture(created);
        }
        GroupChange change = new GroupChange.Builder().tags(tags).build();
        return groups.update(created.group().name(), change)
                .thenApply(updated -> new Created(updated.logIndex(), updated.group(), false));
    }

    /** Somebody else may have made one of that name meanwhile, or its group's name is taken by the queue of the other type. */
    private CompletableFuture<Response> notCreated(
            Exchange exchange,
            String name,
            List<String> otherNames,
            Map<String, String> wanted,
            SortedMap<String, String> tags,
            Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof Refused refused && refused.code() == ErrorCode.GROUP_EXISTS) {
            return queues.find(name).thenCompose(found -> {
                if (found.isPresent()) {
                    return existing(exchange, found.get(), wanted, tags);
                }
                return otherNames.isEmpty()
                        ? CompletableFuture.failedFuture(exists(FIFO))
                        : create(exchange, name, otherNames, wanted, tags);
            });
        }
        if (cause instanceof Refused refused && refused.code() == ErrorCode.UNKNOWN_STREAM) {
            return CompletableFuture.failedFuture(
                    SqsFailure.unsupported("Queues are made on the stream of a source, and this cluster has no source '"
                            + tags.getOrDefault(TagQueue.STREAM, defaultStream.name()) + "': the tag " + TagQueue.STREAM
                            + " names another."));
        }
        return CompletableFuture.failedFuture(cause);
    }

    private Response url(Exchange exchange, String name, long logIndex) {
        return SqsResponses.ok(exchange, logIndex, out -> {
            out.writeStartObject();
            out.writeStringField("QueueUrl", queues.url(exchange, name));
            out.writeEndObject();
        });
    }
}
