package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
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
                .map(stream -> new Finding(
                        AlertCode.QUEUE_MISSING,
                        new Subject(Subject.Kind.STREAM, stream.getKey()),
                        "Stream " + stream.getKey() + " has messages for queues that it does not have: "
                                + Words.names(stream.getValue().stream()
                                        .map(UnclaimedRules::described)
                                        .toList())
                                + ".",
                        "Create each queue on this stream, and it gets its messages. If a name is wrong, correct the sender, then"
                                + " create that queue, empty it and delete it."))
                .toList();
    }

    private static String described(UnclaimedMessages messages) {
        String count = Words.count(messages.count(), "message");
        return messages.queue().equals(UnclaimedMessages.OTHERS)
                ? "invalid or too many names (" + count + ", the last at offset " + messages.lastOffset() + ")"
                : messages.queue() + " (" + count + ")";
    }
}
