package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import java.util.Optional;

/**
 * One delivered message.
 *
 * @param receipt opaque text naming its lease
 * @param lease what the receipt names
 * @param firstDeliveredWallMillis wall clock, milliseconds since 1970 UTC
 * @param deadLetterOrigin origin of a dead letter that came from another group; usually empty
 * @param order its keys; {@link KeyOrder#NONE} in an unordered group
 * @param mayHaveExpired whether an earlier lease may have run out, as it does when a consumer crashes
 * @param isReplay whether a replay has sent it, also if it has been a dead letter since
 */
public record DeliveredMessage(
        String receipt,
        ReceiptHandles.Opened lease,
        int deliveryCount,
        long firstDeliveredWallMillis,
        RenderedEvent event,
        Optional<DeadLetterOrigin> deadLetterOrigin,
        KeyOrder order,
        boolean mayHaveExpired,
        boolean isReplay) {

    /** Returns the message without the JSON of its event, for a holder that only has to settle it. */
    public DeliveredMessage withoutJson() {
        RenderedEvent metadata = new RenderedEvent(
                event.offset(),
                event.id(),
                new byte[0],
                event.action(),
                event.schema(),
                event.table(),
                event.commitLsn(),
                event.commitMicros());
        return new DeliveredMessage(
                receipt,
                lease,
                deliveryCount,
                firstDeliveredWallMillis,
                metadata,
                deadLetterOrigin,
                order,
                mayHaveExpired,
                isReplay);
    }

    /**
     * @param group whose deliveries it exhausted; empty if that group is deleted
     * @param deadLetter the message as it left that group
     */
    public record DeadLetterOrigin(Optional<GroupState> group, DeadLetter deadLetter) {}
}
