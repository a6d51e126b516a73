package dev.penstock.broker.protocols.sqs.attributes;

import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The attributes in a CreateQueue or SetQueueAttributes request, as settings of the queue's group. A queue over changes
 * has some that are fixed: their own value is accepted, another one refused. Throws {@link SqsFailure}. Stateless.
 */
public final class RequestedAttributes {

    public static final int MAX_WAIT_SECONDS = 20;
    public static final int MAX_VISIBILITY_SECONDS = (int) (ReceiveRequest.MAX_VISIBILITY_MILLIS / 1_000);

    private static final Set<String> FLAGS = Set.of("FifoQueue", "ContentBasedDeduplication", "SqsManagedSseEnabled");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private RequestedAttributes() {}

    /** The attributes of a request. SQS takes {@code True} for {@code true}, as Python writes it. */
    public static Map<String, String> of(SqsInput input) {
        Map<String, String> wanted = new TreeMap<>(input.map("Attributes"));
        wanted.replaceAll((name, value) -> FLAGS.contains(name) ? value.toLowerCase(Locale.ROOT) : value);
        return wanted;
    }

    /**
     * The configuration of a new queue.
     *
     * @param deadLetterGroup of the requested redrive policy, if there is one
     */
    public static GroupConfig config(boolean fifo, Map<String, String> wanted, Optional<String> deadLetterGroup) {
        QueueConfig defaults = QueueConfig.defaults().withRetention(QueueConfig.NO_RETENTION);
        GroupConfig made = new GroupConfig.Builder()
                .ordering(fifo ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE)
                .queue(defaults)
                .build();
        return change(fifo, Optional.of(defaults), wanted, Map.of(), deadLetterGroup)
                .applyTo(made);
    }

    /**
     * The change of a queue's group.
     *
     * @param settings of a queue that is sent to; empty for a queue over changes
     * @param present current attributes of the queue
     * @param deadLetterGroup of the requested redrive policy, if there is one
     */
    public static GroupChange change(
            boolean fifo,
            Optional<QueueConfig> settings,
            Map<String, String> wanted,
            Map<String, String> present,
            Optional<String> deadLetterGroup) {
        GroupChange.Builder change = new GroupChange.Builder();
        Map<String, String> others = new TreeMap<>(wanted);
        RedrivePolicy.takeFrom(others, change, present, deadLetterGroup);
        Optional<QueueConfig> changed = settings;
        for (Map.Entry<String, String> attribute : others.entrySet()) {
            String name = attribute.getKey();
            String value = attribute.getValue();
            if (applyTime(change, name, value)) {
                continue;
            }
            if (settings.isEmpty()) {
                checkFixed(name, value, present);
            }
            changed = changed.map(queue -> changed(queue, fifo, name, value));
        }
        if (!changed.equals(settings)) {
            changed.ifPresent(change::queue);
        }
        return change.build();
    }

    /** Applies an attribute that is a time; false if it is another one. */
    private static boolean applyTime(GroupChange.Builder change, String name, String value) {
        switch (name) {
            case "VisibilityTimeout" ->
                change.visibilityMillis(number(name, value, 0, MAX_VISIBILITY_SECONDS) * 1_000L);
            case "ReceiveMessageWaitTimeSeconds" ->
                change.receiveWaitMillis(number(name, value, 0, MAX_WAIT_SECONDS) * 1_000L);
            case "DelaySeconds" -> change.delayMillis(number(name, value, 0, SendOptions.MAX_DELAY_SECONDS) * 1_000L);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static QueueConfig changed(QueueConfig queue, boolean fifo, String name, String value) {
        int maxBytes = queue.maxMessageBytes();
        long retentionMillis = queue.retentionMillis();
        boolean byContent = queue.contentBasedDeduplication();
        switch (name) {
            case "MaximumMessageSize" -> maxBytes = messageBytes(name, value);
            case "MessageRetentionPeriod" -> retentionMillis = retentionSeconds(name, value) * 1_000L;
            case "ContentBasedDeduplication" -> {
                if (!fifo) {
                    throw SqsFailure.unknownAttribute(name);
                }
                byContent = flag(name, value);
            }
            case "FifoQueue" -> {
                if (flag(name, value) != fifo) {
                    throw otherType(name, fifo);
                }
            }
            default -> throw SqsFailure.unknownAttribute(name);
        }
        return new QueueConfig(maxBytes, retentionMillis, byContent);
    }

    private static void checkFixed(String name, String value, Map<String, String> present) {
        checkName(name, present);
        switch (name) {
            case "MaximumMessageSize" -> messageBytes(name, value);
            case "MessageRetentionPeriod" -> retentionSeconds(name, value);
            case "FifoQueue", "ContentBasedDeduplication" -> flag(name, value);
            default -> {}
        }
        if (isPresent(name, value, present)) {
            return;
        }
        if (name.equals("FifoQueue")) {
            throw otherType(name, present.containsKey(name));
        }
        throw SqsFailure.invalidAttribute(
                name,
                "This queue is a view of changes in Postgres, whose value is " + present.getOrDefault(name, "not set")
                        + ".");
    }

    /**
     * Refuses a name that no queue has, or that this kind of queue cannot have set. Callers take out the
     * {@link VerbatimAttributes} first.
     */
    public static void checkName(String name, Map<String, String> present) {
        boolean settable = switch (name) {
            case "VisibilityTimeout",
                    "ReceiveMessageWaitTimeSeconds",
                    "DelaySeconds",
                    "MaximumMessageSize",
                    "MessageRetentionPeriod",
                    "FifoQueue",
                    RedrivePolicy.NAME -> true;
            case "ContentBasedDeduplication" -> present.containsKey("FifoQueue");
            default -> false;
        };
        if (!settable) {
            throw SqsFailure.unknownAttribute(name);
        }
    }

    /** Whether the queue is as wanted already: an absent attribute is as good as an empty one. */
    public static boolean isPresent(String name, String value, Map<String, String> present) {
        if (name.equals("FifoQueue")) {
            return Boolean.parseBoolean(value) == present.containsKey(name);
        }
        if (name.equals(RedrivePolicy.NAME)) {
            return RedrivePolicy.isSame(value, present.getOrDefault(name, ""));
        }
        return value.equals(present.getOrDefault(name, ""));
    }

    /** A standard queue has no such attribute in AWS. */
    private static SqsFailure otherType(String name, boolean fifo) {
        return fifo
                ? SqsFailure.invalidAttribute(name, "Modifying queue type is not supported.")
                : SqsFailure.unknownAttribute(name);
    }

    private static int messageBytes(String name, String value) {
        return number(name, value, QueueConfig.MIN_MESSAGE_BYTES, QueueConfig.MAX_MESSAGE_BYTES);
    }

    private static int retentionSeconds(String name, String value) {
        return number(name, value, (int) (QueueConfig.MIN_RETENTION_MILLIS / 1_000), (int)
                (QueueConfig.MAX_RETENTION_MILLIS / 1_000));
    }

    private static boolean flag(String name, String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw SqsFailure.invalidAttribute(name, "");
        };
    }

    static int number(String name, String value, int min, int max) {
        int number = NUMBER.matcher(value).matches() ? Integer.parseInt(value) : -1;
        if (number < min || number > max) {
            throw SqsFailure.invalidAttribute(name, "");
        }
        return number;
    }
}
