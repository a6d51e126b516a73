package dev.penstock.sinks.types.kafka;

import java.util.Optional;

/**
 * All that a {@link KafkaSink} needs to know.
 *
 * @param transactionalId is the same for each leader of this sink, and differs from that of every other producer
 * @param newTopics is empty if the sink must not create topics
 * @param compression a value of Kafka's {@code compression.type}
 * @param timeoutMillis the time that a batch may take
 * @param isStrict whether the truncate of a table with a compacted topic holds the sink, and does not only raise an alert
 * @param lacksDeletes whether the sink may get no deletes only because of its body or format, so that a compacted topic holds it
 */
public record KafkaSettings(
        KafkaAccess access,
        String transactionalId,
        ExactlyOnce exactlyOnce,
        RecordRules records,
        Optional<NewTopics> newTopics,
        String compression,
        long timeoutMillis,
        boolean isStrict,
        boolean lacksDeletes) {

    /** Says whether the sink uses transactions that hold its position, and whether it writes if Kafka refuses them. */
    public enum ExactlyOnce {
        PREFERRED,
        REQUIRED,
        NEVER
    }

    /** Says how the sink creates a topic. The number 0 stands for the broker's default. */
    public record NewTopics(int partitions, int replicationFactor, boolean compact) {}

    /** A batch may wait for the transaction before it, for its topics and for its own transaction. */
    int clientTimeoutMillis() {
        return Math.toIntExact(timeoutMillis / 3);
    }
}
