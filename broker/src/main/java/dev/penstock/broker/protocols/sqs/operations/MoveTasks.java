package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.RedrivePolicy;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.MoveTask.Phase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Message-move tasks: move dead letters from a dead-letter queue to their source queues, or to another queue, at a
 * rate. Tasks are stored in the log, and a leader task carries them out. Thread-safe.
 */
final class MoveTasks {

    /** Group id and number of the task: a group of the same name that is made later has another id. */
    private static final Pattern HANDLE = Pattern.compile("penstock-move:([0-9]{1,9}):([0-9]{1,18})");

    private static final int MAX_RATE = 500;
    private static final int MAX_LISTED = 10;

    /** AWS' own code: the queue that a message came from does not exist any more, or has another type. */
    private static final String NO_SOURCE = "CouldNotDetermineMessageSource";

    private final Queues queues;
    private final GroupService groups;
    private final ReaderPool readers;

    MoveTasks(Queues queues, GroupService groups, ReaderPool readers) {
        this.queues = queues;
        this.groups = groups;
        this.readers = readers;
    }

    // ---- StartMessageMoveTask ----

    CompletableFuture<Response> start(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String sourceArn = input.requiredText("SourceArn");
        Optional<String> destinationArn = input.text("DestinationArn").filter(arn -> !arn.isEmpty());
        int rate = input.integer("MaxNumberOfMessagesPerSecond", 1, MAX_RATE, "Must be between 1 and 500, if provided.")
                .orElse(0);
        return deadLetterQueue(sourceArn)
                .thenCompose(source -> destination(destinationArn, source)
                        .thenCompose(destination ->
                                groups.deadLetters().startMove(source.group().name(), destination, rate)))
                .thenApply(started -> {
                    MoveTask task = started.orElseThrow(() -> new SqsFailure(
                            SqsError.INVALID_PARAMETER_VALUE,
                            "There is already a task running. Only one active task is allowed for a source queue arn"
                                    + " at a given time."));
                    return SqsResponses.ok(exchange, out -> {
                        out.writeStartObject();
                        out.writeStringField("TaskHandle", handle(task));
                        out.writeEndObject();
                    });
                });
    }

    private static String handle(MoveTask task) {
        byte[] text = ("penstock-move:" + task.groupId() + ":" + task.id()).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text);
    }

    /** The queue of that ARN, if it is a dead-letter queue of another one. */
    private CompletableFuture<Queues.Queue> deadLetterQueue(String arn) {
        return queues.find(RedrivePolicy.queueOf(arn))
                .thenApply(found -> found.orElseThrow(() -> noSuchResource("SourceArn")))
                .thenCompose(queue -> queues.sourcesOf(queue, any -> true).thenApply(sources -> {
                    if (sources.isEmpty()) {
                        throw RedrivePolicy.notADeadLetterQueue();
                    }
                    return queue;
                }));
    }

    private CompletableFuture<Optional<String>> destination(Optional<String> arn, Queues.Queue source) {
        if (arn.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return queues.find(RedrivePolicy.queueOf(arn.get())).thenApply(found -> {
            Queues.Queue queue = found.orElseThrow(() -> noSuchResource("DestinationArn"));
            if (queue.fifo() != source.fifo()
                    || queue.group().name().equals(source.group().name())) {
                throw SqsFailure.invalidValue(
                        arn.get(), "DestinationArn", "Must be another queue of the same type as the source.");
            }
            return Optional.of(queue.group().name());
        });
    }

    // ---- ListMessageMoveTasks, CancelMessageMoveTask ----

    CompletableFuture<Response> list(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        String arn = input.requiredText("SourceArn");
        int max = input.integer("MaxResults", 1, MAX_LISTED, "Must be between 1 and 10, if provided.")
                .orElse(1);
        return deadLetterQueue(arn)
                .thenCompose(queue -> readers.read(() -> {
                    List<MoveTask> tasks =
                            groups.deadLetters().moves(queue.group().name());
                    return SqsResponses.ok(exchange, out -> {
                        out.writeStartObject();
                        out.writeArrayFieldStart("Results");
                        for (MoveTask task : tasks.subList(0, Math.min(max, tasks.size()))) {
                            write(out, queue, task);
                        }
                        out.writeEndArray();
                        out.writeEndObject();
                    });
                }));
    }

    private void write(JsonGenerator out, Queues.Queue source, MoveTask task) throws IOException {
        out.writeStartObject();
        if (task.isRunning()) {
            out.writeStringField("TaskHandle", handle(task));
        }
        out.writeStringField("Status", task.phase().name());
        out.writeStringField("SourceArn", queues.arn(source.name()));
        if (!task.destination().isEmpty()) {
            out.writeStringField("DestinationArn", queues.arn(Queues.nameOf(task.destination(), source.fifo())));
        }
        if (task.perSecond() > 0) {
            out.writeNumberField("MaxNumberOfMessagesPerSecond", task.perSecond());
        }
        out.writeNumberField("ApproximateNumberOfMessagesMoved", task.moved());
        out.writeNumberField("ApproximateNumberOfMessagesToMove", Math.max(task.toMove(), task.moved()));
        if (task.phase() == Phase.FAILED) {
            boolean gone = !task.destination().isEmpty()
                    && groups.state(task.destination()).isEmpty();
            out.writeStringField("FailureReason", gone ? SqsError.QUEUE_DOES_NOT_EXIST.code() : NO_SOURCE);
        }
        out.writeNumberField("StartedTimestamp", task.startedWallMillis());
        out.writeEndObject();
    }

    CompletableFuture<Response> cancel(Exchange exchange) {
        String decoded = decoded(SqsInput.of(exchange).requiredText("TaskHandle"));
        Matcher handle = HANDLE.matcher(decoded);
        if (!handle.matches()) {
            return unknown(decoded);
        }
        return groups.deadLetters()
                .cancelMove(Integer.parseInt(handle.group(1)), Long.parseLong(handle.group(2)))
                .thenApply(cancelled -> {
                    MoveTask task = cancelled.orElseThrow(MoveTasks::noSuchTask);
                    return SqsResponses.ok(exchange, out -> {
                        out.writeStartObject();
                        out.writeNumberField("ApproximateNumberOfMessagesMoved", task.moved());
                        out.writeEndObject();
                    });
                });
    }

    /** A handle of AWS names a task and its queue, which is looked for first. Anything else is no handle. */
    private CompletableFuture<Response> unknown(String decoded) {
        String sourceArn = "";
        try {
            sourceArn = Json.object(decoded.getBytes(StandardCharsets.UTF_8))
                    .path("sourceArn")
                    .asText("");
        } catch (HttpFailure notAMap) {
            // No handle either.
        }
        if (sourceArn.isEmpty()) {
            throw new SqsFailure(SqsError.INVALID_PARAMETER_VALUE, "Value for parameter TaskHandle is invalid.");
        }
        return queues.find(RedrivePolicy.queueOf(sourceArn))
                .thenCompose(found ->
                        CompletableFuture.failedFuture(found.isPresent() ? noSuchTask() : noSuchResource("SourceArn")));
    }

    private static SqsFailure noSuchTask() {
        return new SqsFailure(SqsError.RESOURCE_NOT_FOUND, "Task does not exist.");
    }

    /** Accepts both alphabets of base64. */
    private static String decoded(String handle) {
        try {
            return new String(
                    Base64.getUrlDecoder().decode(handle.replace('+', '-').replace('/', '_')), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    private static SqsFailure noSuchResource(String parameter) {
        return new SqsFailure(
                SqsError.RESOURCE_NOT_FOUND,
                "The resource that you specified for the " + parameter + " parameter doesn't exist.");
    }
}
