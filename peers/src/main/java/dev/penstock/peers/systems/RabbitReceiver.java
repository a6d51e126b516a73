package dev.penstock.peers.systems;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Two batches are prefetched, and one frame acknowledges a batch. */
final class RabbitReceiver implements Receiver {
    private final Connection connection;
    private final Channel channel;
    private final String queue;
    private final int batch;
    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    private @Nullable String subscription;
    private boolean unconfirmed;

    RabbitReceiver(Connection connection, String queue, int batch) throws Exception {
        this.connection = connection;
        this.queue = queue;
        this.batch = batch;
        channel = connection.createChannel();
        channel.basicQos(2 * batch);
    }

    @Override
    public void step(Listener listener) throws Exception {
        if (subscription == null) {
            subscription =
                    channel.basicConsume(queue, false, (ignored, delivery) -> deliveries.add(delivery), ignored -> {});
        }
        long tag = -1;
        for (int i = 0; i < batch; i++) {
            Delivery delivery = deliveries.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS);
            if (delivery == null) {
                break;
            }
            listener.received(Bodies.id(delivery.getBody()));
            tag = delivery.getEnvelope().getDeliveryTag();
        }
        if (tag >= 0) {
            channel.basicAck(tag, true);
            unconfirmed = true;
        }
    }

    /** AMQP confirms no acknowledgement. But a get goes through the queue's Raft log after them, and has an answer. */
    @Override
    public void settle(Listener listener) throws Exception {
        if (unconfirmed) {
            if (channel.basicGet(queue, false) != null) {
                throw new IllegalStateException("the queue is not empty");
            }
            listener.confirmed();
            unconfirmed = false;
        }
        if (subscription != null) {
            channel.basicCancel(subscription);
            subscription = null;
        }
    }

    @Override
    public void close() throws Exception {
        connection.close();
    }
}
