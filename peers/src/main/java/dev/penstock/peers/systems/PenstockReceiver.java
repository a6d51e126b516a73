package dev.penstock.peers.systems;

import dev.penstock.client.ItemResult;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.time.Duration;
import java.util.List;

/** Consumes a group with Penstock's Java client. Each receive carries the acknowledgements of the one before. */
final class PenstockReceiver implements Receiver {
    private final PenstockClient client;
    private final String group;
    private final ReceiveOptions options;
    private List<String> receipts = List.of();

    PenstockReceiver(PenstockClient client, String group, int batch) {
        this.client = client;
        this.group = group;
        this.options = ReceiveOptions.upTo(batch).waiting(Duration.ofMillis(WAIT_MILLIS));
    }

    @Override
    public void step(Listener listener) {
        Received received = client.receive(group, options.acking(receipts));
        List<String> sent = receipts;
        receipts = received.receipts();
        for (Message message : received.messages()) {
            listener.received(Bodies.id(message.event().row().path("content").asText()));
        }
        check(sent, received.ackResults(), listener);
    }

    @Override
    public void settle(Listener listener) {
        if (!receipts.isEmpty()) {
            check(receipts, client.ack(group, receipts).results(), listener);
            receipts = List.of();
        }
    }

    private static void check(List<String> sent, List<ItemResult> results, Listener listener) {
        if (results.size() != sent.size() || !results.stream().allMatch(ItemResult::ok)) {
            throw new IllegalStateException("acknowledgements were refused: " + results);
        }
        if (!sent.isEmpty()) {
            listener.confirmed();
        }
    }
}
