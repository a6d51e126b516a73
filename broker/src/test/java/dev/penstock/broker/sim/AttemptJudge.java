package dev.penstock.broker.sim;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.storage.model.LeaseRef;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A lost response costs a {@link RepeatingConsumer} nothing. Each lease in its group reaches exactly one handler or is
 * released uncounted, so none has to run out and no delivery is used up unseen.
 */
final class AttemptJudge {

    /** In calm times a consumer has repeated its receive long before this. */
    private static final long UNSEEN_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Place(int group, long offset) {}

    private final World world;
    private final History history;
    private final ReceiptHandles receiptHandles;

    /** How often each message has reached a handler. */
    private final Map<Place, Integer> handled = new HashMap<>();

    /** The leases that no handler had at the last look, and since when that is known. */
    private Map<LeaseRef, Long> unseen = Map.of();

    AttemptJudge(World world, History history, ReceiptHandles receiptHandles) {
        this.world = world;
        this.history = history;
        this.receiptHandles = receiptHandles;
    }

    boolean knows(Clients.Group group) {
        return history.group(group.name()).isPresent();
    }

    /** A message has reached a handler, which holds it until the log has its ack or its nack. */
    void handled(DeliveredMessage delivery) {
        ReceiptHandles.Opened opened = receiptHandles.open(delivery.receipt()).orElseThrow();
        LeaseRef lease = opened.lease();
        GroupLedger group = history.group(opened.groupId()).orElseThrow();
        MessageFate message = group.messages().get(lease.offset());
        if (message == null || !message.isNewest(lease) || !message.isLeased()) {
            throw new AssertionError(group.at(lease.offset()) + " reaches a handler by a lease that does not run");
        }
        if (message.handled) {
            throw new AssertionError(group.at(lease.offset()) + " reaches two handlers by one lease");
        }
        if (group.filter().fails(message.event)) {
            throw new AssertionError(group.at(lease.offset()) + " reaches a handler, but the filter fails on it");
        }
        message.handled = true;
        int times = handled.merge(new Place(group.id, lease.offset()), 1, Integer::sum);
        if (delivery.deliveryCount() != times) {
            throw new AssertionError(group.at(lease.offset()) + " has used up " + delivery.deliveryCount()
                    + " deliveries, but handlers have seen " + times);
        }
        world.totals.handledAfterRepetition += message.repeated ? 1 : 0;
    }

    /** For calm times. A run does not end before all is settled, so it comes to every lease that was left behind. */
    void checkLeases() {
        Map<LeaseRef, Long> now = new LinkedHashMap<>();
        for (Clients.Group wanted : Clients.OF_REPEATING) {
            history.group(wanted.name())
                    .ifPresent(group -> group.messages().forEach((offset, message) -> {
                        if (message.isLeased() && !message.handled) {
                            LeaseRef lease = message.lease(offset);
                            long sinceNanos = unseen.getOrDefault(lease, world.nowNanos);
                            if (world.nowNanos - sinceNanos > UNSEEN_NANOS) {
                                throw new AssertionError(group.at(offset)
                                        + " has a lease that no handler has seen, and must run out: " + lease);
                            }
                            now.put(lease, sinceNanos);
                        }
                    }));
        }
        unseen = now;
    }
}
