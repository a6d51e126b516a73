package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.machine.MessageOutcomes;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the leader remembers of a group's {@link ReadyMessages} between rounds. It decides only which of them go first, because a
 * pass finds them all. One thread.
 */
public final class ReadyMessageCursor {

    static final long NOWHERE = Long.MAX_VALUE;

    /**
     * A pass over all ready messages, by which every retry gets a turn.
     *
     * @param from the offset at which it continues
     * @param left the messages that it may still read, so that it ends although further ones fail all the time
     * @param emptyAtIndex the applied index at which it began, as long as it has taken no message; else -1
     */
    record Pass(long from, long left, long emptyAtIndex) {
        static final Pass ENDED = new Pass(0, 0, -1);
    }

    public final ReplayCursor replay;

    final RetryShare share;
    Pass pass = Pass.ENDED;
    RetryRank[] ranks = new RetryRank[RetryRank.COUNT];

    /** No message below this offset is untried, ready and free. */
    long untriedFrom;

    boolean hasRetried;

    /** The newest messages that were granted for their last delivery. One that is ready again was withheld. */
    final Deque<Long> lastDeliveries = new ArrayDeque<>();

    /** The first untried message that waits for each key. */
    private final Map<Long, Long> heldBack = new HashMap<>();

    public ReadyMessageCursor(GroupConfig config) {
        this.share = new RetryShare(DeliveryLimits.of(config));
        this.replay = new ReplayCursor(DeliveryLimits.of(config));
        Arrays.fill(ranks, RetryRank.UNSEARCHED);
    }

    public boolean hasRetried() {
        return hasRetried;
    }

    public void note(MessageOutcomes outcomes) {
        replay.changed(outcomes.replayed());
        if (!outcomes.replayed().isEmpty()) {
            // A group without an order holds back the messages behind a fence, and these have no keys.
            freed(KeyOrder.NONE.subject());
        }
        for (MessageOutcomes.Message ready : outcomes.ready()) {
            if (ready.failures() == 0) {
                untried(ready.offset());
            } else {
                int rank = RetryRank.of(ready.failures());
                ranks[rank] = ranks[rank].withReady(ready.offset());
            }
        }
        for (MessageOutcomes.Message recovered : outcomes.recovered()) {
            int rank = RetryRank.of(recovered.failures());
            ranks[rank] = ranks[rank].afterSuccess();
            share.succeeded(recovered.offset());
        }
    }

    /** Notes that any message may be ready. */
    public void searchAll() {
        search(RetryRank.Span.ALL);
    }

    void search(RetryRank.Span offsets) {
        untriedFrom = offsets.isEmpty() ? NOWHERE : offsets.first();
        Arrays.setAll(ranks, rank -> ranks[rank].searching(offsets));
    }

    private void untried(long offset) {
        untriedFrom = Math.min(untriedFrom, offset);
    }

    /** Notes that a message of this key is settled. */
    public void freed(long key) {
        if (!heldBack.isEmpty()) {
            Optional.ofNullable(heldBack.remove(key)).ifPresent(this::untried);
        }
    }

    void holdBack(UnsettledMessage untried) {
        for (long key : untried.order().waitingKeys()) {
            heldBack.merge(key, untried.offset(), Math::min);
        }
    }
}
