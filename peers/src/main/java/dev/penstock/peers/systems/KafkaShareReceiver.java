package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** A member of a share group. The next fetch carries the acknowledgements; a callback reports their outcome. */
final class KafkaShareReceiver implements Receiver {
    private static final int COMMITS_BEFORE_POLLING = 20;
    private static final int MAX_COMMITS = 5000;

    private final KafkaShareConsumer<byte[], byte[]> consumer;
    private Listener listener = id -> {};
    private long unconfirmed;
    private @Nullable Exception refusal;

    KafkaShareReceiver(String topic, Map<String, Object> common) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.put("share.acknowledgement.mode", "explicit");
        consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.setAcknowledgementCommitCallback((offsets, failure) -> {
            offsets.values().forEach(some -> unconfirmed -= some.size());
            if (failure == null) {
                listener.confirmed();
            } else {
                refusal = new IllegalStateException("acknowledgements were refused: " + offsets.values(), failure);
            }
        });
        consumer.subscribe(List.of(topic));
    }

    @Override
    public void step(Listener listener) throws Exception {
        this.listener = listener;
        poll(WAIT_MILLIS);
    }

    private void poll(int waitMillis) throws Exception {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(waitMillis))) {
            listener.received(Bodies.id(record.value()));
            consumer.acknowledge(record, AcknowledgeType.ACCEPT);
            unconfirmed++;
        }
        throwRefusal();
    }

    @Override
    public void settle(Listener listener) throws Exception {
        for (int i = 0; unconfirmed != 0; i++) {
            if (i == MAX_COMMITS) {
                throw new IllegalStateException(unconfirmed + " acknowledgements are not confirmed");
            }
            consumer.commitSync();
            throwRefusal();
            if (i < COMMITS_BEFORE_POLLING) {
                Thread.sleep(1);
            } else {
                // Acknowledgements that an earlier poll has taken may still wait for a fetch to carry them.
                poll(1);
            }
        }
    }

    private void throwRefusal() throws Exception {
        Exception failure = refusal;
        refusal = null;
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
