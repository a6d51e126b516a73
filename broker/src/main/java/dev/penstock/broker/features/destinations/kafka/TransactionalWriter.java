package dev.penstock.broker.features.destinations.kafka;

import dev.penstock.sinks.SinkBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Writes records in transactions, each of which also commits the sink's position. The position is an offset of the consumer group that is
 * named like the transactional id, so it needs no topic of its own. Kafka wants a partition for it, which is the first one of a topic in
 * the transaction. The highest of the group's offsets counts.
 */
final class TransactionalWriter implements RecordWriter {

    private final Producer<byte[], byte[]> producer;
    private final String group;
    private final Map<String, Long> nextByLog = new HashMap<>();
    private boolean keepsPosition;

    TransactionalWriter(Producer<byte[], byte[]> producer, String transactionalId) {
        this.producer = producer;
        this.group = transactionalId;
    }

    /** From here on Kafka refuses every earlier producer of this sink, and its open transaction is aborted. */
    void fence() {
        try {
            producer.initTransactions();
        } catch (TimeoutException e) {
            throw KnownFailure.noCoordinator();
        } catch (KafkaException e) {
            throw Failures.isUnsupported(e) ? Guarantee.Refused.noTransactions() : e;
        }
    }

    /** Reads the position, and makes each transaction commit it. It comes after {@link #fence}, so that nobody else can move it. */
    void keepPosition(GuardedClients clients, Admin admin) throws ExecutionException, InterruptedException {
        try {
            for (OffsetAndMetadata stored : clients.await(admin.listConsumerGroupOffsets(
                                    group, new ListConsumerGroupOffsetsOptions().requireStable(true))
                            .partitionsToOffsetAndMetadata())
                    .values()) {
                if (stored != null) {
                    nextByLog.merge(stored.metadata(), stored.offset(), Math::max);
                }
            }
        } catch (ExecutionException e) {
            if (Failures.refusesOffsets(e)) {
                throw Guarantee.Refused.noPosition(group);
            }
            if (e.getCause() instanceof TimeoutException) {
                throw KnownFailure.unavailable(
                        "Kafka has no coordinator for the group " + group + ", which holds the sink's position;"
                                + " check that at least as many brokers run as its offsets.topic.replication.factor demands");
            }
            throw e;
        }
        keepsPosition = true;
    }

    @Override
    public long writtenBelow(SinkBatch batch) {
        return nextByLog.getOrDefault(Position.logOf(batch), 0L);
    }

    @Override
    public void write(List<ProducerRecord<byte[], byte[]>> records, Optional<Position> position) {
        producer.beginTransaction();
        // The position comes first, so that its refusal leaves no aborted records behind.
        if (keepsPosition && position.isPresent()) {
            addPosition(position.get(), records.get(0).topic());
        }
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        for (ProducerRecord<byte[], byte[]> record : records) {
            var unused = producer.send(record, (stored, refusal) -> failure.compareAndSet(null, refusal));
        }
        // The position must not be committed past a record that the client has given up.
        producer.flush();
        if (failure.get() != null) {
            throw new KafkaException(failure.get());
        }
        producer.commitTransaction();
        position.ifPresent(reached -> nextByLog.put(reached.log(), reached.next()));
    }

    @SuppressWarnings(
            "removal") // The only other source of a group's metadata is a consumer, which the sink does not have.
    private void addPosition(Position position, String topic) {
        try {
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(position.next(), position.log())),
                    new ConsumerGroupMetadata(group));
        } catch (KafkaException e) {
            throw Failures.refusesOffsets(e) ? Guarantee.Refused.noPosition(group) : e;
        }
    }
}
