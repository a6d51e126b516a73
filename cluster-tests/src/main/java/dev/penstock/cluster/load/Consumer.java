package dev.penstock.cluster.load;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.BrokerApi.Acked;
import dev.penstock.cluster.api.BrokerApi.Message;
import dev.penstock.cluster.api.BrokerApi.Received;
import dev.penstock.cluster.check.Delivery;
import dev.penstock.cluster.check.Settlement;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A consumer as a user would write it: receive, do the work, ack; on a failure the next node. Runs on its own thread. Writes
 * down what it was given and what it acked.
 */
public final class Consumer implements Runnable {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Consumer.class);
    /** The most that a receive can ask for. */
    public static final int MAX_MESSAGES = 1_000;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    /** A consumer that does nothing would ask again for each single event of a trickle, and keep three nodes busy with it. */
    private static final Duration WORK = Duration.ofMillis(20);

    private final Supplier<List<BrokerApi>> nodes;
    private final String group;
    private final int max;
    private final Duration wait;
    private final Ledger ledger;
    private final ConsumerRecord record;
    private int index;
    private BrokerApi node;
    private volatile boolean stopping;

    /**
     * @param nodes asked in turn, each until it fails
     * @param first index of the node to begin with
     * @param max messages of a receive
     * @param wait long poll
     */
    public Consumer(
            List<BrokerApi> nodes,
            int first,
            String group,
            int max,
            Duration wait,
            Ledger ledger,
            ConsumerRecord record) {
        this(() -> nodes, first, group, max, wait, ledger, record);
    }

    /** The same for a cluster whose members change. */
    public Consumer(
            Supplier<List<BrokerApi>> nodes,
            int first,
            String group,
            int max,
            Duration wait,
            Ledger ledger,
            ConsumerRecord record) {
        this.nodes = nodes;
        this.index = first;
        this.node = nodes.get().get(first);
        this.group = group;
        this.max = max;
        this.wait = wait;
        this.ledger = ledger;
        this.record = record;
    }

    public void stop() {
        stopping = true;
    }

    @Override
    public void run() {
        try {
            while (!stopping) {
                round();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void round() throws InterruptedException {
        long asked = System.nanoTime();
        Received received;
        try {
            received = node.receive(group, max, wait);
        } catch (IOException | BrokerApi.RefusedException e) {
            record.failed(node.url(), e);
            tryNext(e);
            return;
        }
        long answered = System.nanoTime();
        Instant now = Instant.now();
        if (received.messages().isEmpty()) {
            return;
        }
        for (Message message : received.messages()) {
            record.delivered(
                    new Delivery(
                            message.event().offset(), message.deliveryCount(), received.logIndex(), asked, answered),
                    Duration.between(message.event().commitTime(), now));
        }
        Message newest = received.messages().get(received.messages().size() - 1);
        record.lag(Duration.between(newest.event().commitTime(), now));
        LockSupport.parkNanos(WORK.toNanos());
        ack(received.messages());
    }

    /** Repeats an ack without an answer until one comes: it may have been applied, and says so again. */
    private void ack(List<Message> messages) throws InterruptedException {
        List<String> receipts = messages.stream().map(Message::receipt).toList();
        long asked = System.nanoTime();
        while (!stopping) {
            try {
                Acked acked = node.ack(group, receipts);
                long answered = System.nanoTime();
                settle(messages, acked, asked, answered);
                return;
            } catch (IOException | BrokerApi.RefusedException e) {
                record.failed(node.url(), e);
                tryNext(e);
            }
        }
    }

    private void settle(List<Message> messages, Acked acked, long asked, long answered) {
        List<Settlement> settlements = new ArrayList<>(messages.size());
        for (int i = 0; i < messages.size(); i++) {
            if (acked.results().get(i)) {
                Message message = messages.get(i);
                settlements.add(new Settlement(message.event().offset(), acked.logIndex(), asked, answered));
                EventChange.of(message.event()).ifPresent(ledger::acked);
            }
        }
        record.settled(settlements);
    }

    private void tryNext(Exception cause) throws InterruptedException {
        LOG.debug("{} did not answer, trying the next node", node.url(), cause);
        List<BrokerApi> members = nodes.get();
        index = (index + 1) % members.size();
        node = members.get(index);
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
