package dev.penstock.storage.model;

import java.util.List;

/**
 * Settings of a message queue: a group that receives the logical messages of its own name, and gaps. The machine stores
 * them; the leader and the protocols apply them.
 *
 * @param maxMessageBytes limit for body and attributes of a message sent through the API
 * @param retentionMillis age at which a message that has failed becomes a dead letter, and any other is deleted. With
 *     {@link #NO_RETENTION} none is deleted.
 * @param contentBasedDeduplication a message without a deduplication id has the digest of its body
 */
public record QueueConfig(int maxMessageBytes, long retentionMillis, boolean contentBasedDeduplication) {

    /** Limits and defaults of SQS. */
    public static final int MIN_MESSAGE_BYTES = 1_024;

    public static final int MAX_MESSAGE_BYTES = 1_048_576;
    public static final long MIN_RETENTION_MILLIS = 60_000;
    public static final long MAX_RETENTION_MILLIS = 1_209_600_000;
    private static final long DEFAULT_RETENTION_MILLIS = 345_600_000;

    /** Nobody has chosen a retention. A message then stays until it is settled, or fails at the age of the default one. */
    public static final long NO_RETENTION = 0;

    /** Deduplication interval of SQS, from the first message on. */
    public static final long DEDUPLICATION_MILLIS = 300_000;

    /** Prefix of logical messages whose content is the message body; the queue's name follows. */
    private static final String RAW_PREFIX = "penstock:q:";

    /** Prefix of logical messages whose content is an envelope. */
    private static final String ENVELOPE_PREFIX = "penstock:m:";

    /** How the prefixes of messages to queues begin. */
    public static final List<String> PREFIXES = List.of(RAW_PREFIX, ENVELOPE_PREFIX);

    private static final String FIFO_SUFFIX = ".fifo";

    /** Returns the defaults of SQS. */
    public static QueueConfig defaults() {
        return new QueueConfig(MAX_MESSAGE_BYTES, DEFAULT_RETENTION_MILLIS, false);
    }

    public QueueConfig withRetention(long millis) {
        return new QueueConfig(maxMessageBytes, millis, contentBasedDeduplication);
    }

    /** Returns the retention that users see. */
    public long periodMillis() {
        return retentionMillis == NO_RETENTION ? DEFAULT_RETENTION_MILLIS : retentionMillis;
    }

    /** Returns the age from which a failed message is not delivered again. It is at least the deduplication interval. */
    public long retriedMillis() {
        return Math.max(periodMillis(), DEDUPLICATION_MILLIS);
    }

    /** Returns the age at which every message leaves the queue, or {@link Long#MAX_VALUE}. */
    public long keptMillis() {
        return retentionMillis == NO_RETENTION ? Long.MAX_VALUE : retriedMillis();
    }

    /** True if messages with the prefix belong to queues, whether or not the queue exists. */
    public static boolean isPrefix(String prefix) {
        return prefix.startsWith(RAW_PREFIX) || prefix.startsWith(ENVELOPE_PREFIX);
    }

    public static boolean isEnvelopePrefix(String prefix) {
        return prefix.startsWith(ENVELOPE_PREFIX);
    }

    /** Queue that the prefix names, without the suffix of FIFO queues. */
    public static String groupOf(String prefix) {
        String queue = queueOf(prefix);
        return queue.endsWith(FIFO_SUFFIX) ? queue.substring(0, queue.length() - FIFO_SUFFIX.length()) : queue;
    }

    /** Queue that the prefix names, with its suffix: also a group's name where queues of both types exist. */
    public static String queueOf(String prefix) {
        return prefix.substring(RAW_PREFIX.length());
    }

    /** Prefix of messages in an envelope for the group. */
    public static String envelopePrefix(String group, boolean ordered) {
        return ENVELOPE_PREFIX + group + (ordered && !group.endsWith(FIFO_SUFFIX) ? FIFO_SUFFIX : "");
    }

    /** True if messages with the prefix belong to the group: they name it, or its FIFO queue. */
    public static boolean isPrefixOf(String prefix, String group, boolean ordered) {
        if (!isPrefix(prefix)) {
            return false;
        }
        return queueOf(prefix).equals(group) || (ordered && groupOf(prefix).equals(group));
    }
}
