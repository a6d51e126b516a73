package dev.penstock.peers.systems;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.PenstockClient;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** The consumer loop of Penstock's Java client, which runs on its own from the first step until it is settled. */
final class PenstockConsumer implements Receiver {
    private final PenstockClient client;
    private final String group;
    private final ConsumeOptions options;
    private @Nullable Running running;

    private record Running(GroupConsumer consumer, FutureTask<Void> outcome) {}

    PenstockConsumer(PenstockClient client, String group, ConsumeOptions options) {
        this.client = client;
        this.group = group;
        this.options = options;
    }

    @Override
    public void step(Listener listener) throws Exception {
        if (running == null) {
            GroupConsumer consumer = client.consumer(
                    group,
                    message -> listener.received(
                            Bodies.id(message.event().row().path("content").asText())),
                    options);
            running = new Running(consumer, new FutureTask<>(consumer, null));
            new Thread(running.outcome).start();
        } else if (running.outcome.isDone()) {
            running.outcome.get();
        }
        Thread.sleep(WAIT_MILLIS);
    }

    @Override
    public void settle(Listener listener) throws Exception {
        close();
        listener.confirmed();
    }

    @Override
    public void close() throws Exception {
        if (running != null) {
            running.consumer.stop();
            running.outcome.get();
            running = null;
        }
    }
}
