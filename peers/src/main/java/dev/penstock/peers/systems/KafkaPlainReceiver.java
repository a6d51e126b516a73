package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Commits after each batch without waiting. Only one consumer of each partition gets anything. */
final class KafkaPlainReceiver implements Receiver {
    private final KafkaConsumer<byte[], byte[]> consumer;
    private boolean uncommitted;

    KafkaPlainReceiver(String topic, Map<String, Object> common) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.putAll(
                Map.of("enable.auto.commit", false, "auto.offset.reset", "earliest", "group.protocol", "consumer"));
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
    }

    @Override
    public void step(Listener listener) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(WAIT_MILLIS));
        records.forEach(record -> listener.received(Bodies.id(record.value())));
        if (!records.isEmpty()) {
            consumer.commitAsync();
            uncommitted = true;
        }
    }

    @Override
    public void settle(Listener listener) {
        if (uncommitted) {
            consumer.commitSync();
            listener.confirmed();
            uncommitted = false;
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
