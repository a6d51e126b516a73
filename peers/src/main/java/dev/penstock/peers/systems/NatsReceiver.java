package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.ConsumerContext;
import io.nats.client.IterableConsumer;
import io.nats.client.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Pulls continuously, with at most a batch asked for. Only the last acknowledgement of a round is confirmed, because the
 * server takes those of a connection in order.
 */
final class NatsReceiver implements Receiver {
    private final Connection connection;
    private final ConsumerContext consumer;
    private final int batch;
    private @Nullable IterableConsumer messages;
    private @Nullable Message last;

    NatsReceiver(Connection connection, String queue, int batch) throws Exception {
        this.connection = connection;
        this.batch = batch;
        consumer = connection.getConsumerContext(queue, queue);
    }

    @Override
    public void step(Listener listener) throws Exception {
        if (messages == null) {
            // A short expiry makes it notice a lost leader soon.
            messages = consumer.iterate(ConsumeOptions.builder()
                    .batchSize(batch)
                    .thresholdPercent(25)
                    .expiresIn(1000)
                    .build());
        }
        for (int i = 0; i < batch; i++) {
            Message message = messages.nextMessage(WAIT_MILLIS);
            if (message == null) {
                return;
            }
            listener.received(Bodies.id(message.getData()));
            message.ack();
            last = message;
        }
    }

    @Override
    public void settle(Listener listener) throws Exception {
        if (last != null) {
            if (connection.request(
                            last.getReplyTo(), "+ACK".getBytes(StandardCharsets.US_ASCII), Duration.ofSeconds(30))
                    == null) {
                throw new IllegalStateException("the last acknowledgement is not confirmed");
            }
            listener.confirmed();
            last = null;
        }
        if (messages != null) {
            messages.close();
            messages = null;
        }
    }

    @Override
    public void close() throws Exception {
        connection.close();
    }
}
