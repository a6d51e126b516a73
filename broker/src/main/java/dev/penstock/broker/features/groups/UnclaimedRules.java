package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The alert for messages that were sent to a queue which does not exist. Stateless. */
public final class UnclaimedRules {

    /** How long the alert tells of messages that no new queue can get, because nothing else could end it. */
    private static final long SHOWN_MILLIS = TimeUnit.DAYS.toMillis(1);

    private UnclaimedRules() {}

    /**
     * Returns what the alert names, by stream. The offsets are those that clients see.
     *
     * @param isSource false for the name of a source that was removed, whose queues get nothing any more
     */
    public static Map<String, List<UnclaimedMessages>> survey(
            MachineView view, Predicate<String> isSource, long wallMillis) {
        Map<String, List<UnclaimedMessages>> byStream = new TreeMap<>();
        for (StreamState stream : view.streams()) {
            List<UnclaimedMessages> named = view.unclaimed(stream.id()).stream()
                    .filter(one -> wallMillis - one.lastWallMillis() < SHOWN_MILLIS
                            || one.canBeClaimed(name -> view.group(name).isPresent()))
                    .filter(one -> view.receiverOf(stream.id(), one)
                            .map(SourceState::name)
                            .filter(isSource)
                            .isEmpty())
                    .map(one -> new UnclaimedMessages(
                            one.queue(),
                            stream.shown(one.firstOffset()),
                            stream.shown(one.lastOffset()),
                            one.count(),
                            one.lastWallMillis()))
                    .toList();
            if (!named.isEmpty()) {
                byStream.put(stream.name(), named);
            }
        }
        return byStream;
    }

    public static List<Finding> evaluate(StateSurvey state) {
        return state.unclaimed().entrySet().stream()
                .map(
                        stream -> new Finding(
                                AlertCode.QUEUE_MISSING,
                                new Subject(Subject.Kind.STREAM, stream.getKey()),
                                "Stream " + stream.getKey() + " has messages for queues that it does not have: "
                                        + Words.names(stream.getValue().stream()
                                                .map(UnclaimedRules::described)
                                                .toList())
                                        + ".",
                                stream.getValue().stream()
                                                .filter(one -> one.canBeClaimed(_ -> false))
                                                .findFirst()
                                                .map(one -> creation(one.queue(), stream.getKey()) + ". ")
                                                .orElse("")
                                        + "Each queue that you create on this stream gets its messages, unless another consumer has its name."
                                        + " If a name is wrong, correct the sender, then create that queue, empty it and delete it."))
                .toList();
    }

    /** Throws {@link Refused} if messages wait for a queue with this name, which another consumer with it would prevent. */
    static void requireNotAwaited(MachineView view, String name) {
        for (StreamState stream : view.streams()) {
            if (view.unclaimed(stream.id()).stream()
                    .anyMatch(one -> one.queue().equals(name) && one.canBeClaimed(_ -> false))) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        creation(name, stream.name()) + "\nReason: messages wait for a queue named " + name
                                + ". A consumer of changes would not get them, and would take the name.\nOr: Give this consumer another name.");
            }
        }
    }

    private static String creation(String queue, String stream) {
        return "Create the queue " + queue + " on the console's page Groups, or with `curl -s \"${PENSTOCK_URL%%,*}\""
                + " -H \"Authorization: Bearer $PENSTOCK_TOKEN\" -H 'X-Amz-Target: AmazonSQS.CreateQueue'"
                + " -H 'Content-Type: application/x-amz-json-1.0' -d '{\"QueueName\":\"" + queue
                + "\",\"tags\":{\"penstock:stream\":\"" + stream + "\"}}'`";
    }

    private static String described(UnclaimedMessages messages) {
        String count = Words.count(messages.count(), "message");
        return messages.queue().equals(UnclaimedMessages.OTHERS)
                ? "invalid or too many names (" + count + ", the last at offset " + messages.lastOffset() + ")"
                : messages.queue() + " (" + count + ")";
    }
}
