package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayWindow;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the leader remembers of a group's {@link ReplayedMessages} between rounds, so that a round reads only those that have changed. Applying
 * refuses a grant that rests on a wrong memory, which is then read again. Times are log time. One thread.
 */
public final class ReplayCursor {

    ReplayWindow window = new ReplayWindow();

    /** The subject whose live events wait, so that its handlers finish and a replayed barrier can go; else 0. */
    long claimedSubject;

    /** Retries take turns from this offset on, so that one which always fails does not use up the allowance. */
    long retryFrom;

    private final int maxLeased;
    private final RateWindow rate;
    private ReplayPace pace = new ReplayPace();
    private final Set<Long> changed = new LinkedHashSet<>();

    /** The times of this leader's grants whose leases still run. */
    private final Map<Long, Long> grantedMillis = new HashMap<>();

    /** The replay as it was at the last round; null if the window must be read again. */
    private @Nullable Replay seen;

    private long pacedId;

    /** A replay leaves half of each limit to the live messages. */
    ReplayCursor(DeliveryLimits limits) {
        this.maxLeased = limits.maxInFlight() == 0 ? Integer.MAX_VALUE : Math.max(1, limits.maxInFlight() / 2);
        this.rate = new RateWindow(limits.maxRate() / 2);
    }

    /** Returns whether the group had replayed messages at the last round. */
    public boolean hasMessages() {
        return !window.isEmpty();
    }

    /** Forgets the messages, because a plan that took some was not committed. */
    public void forget() {
        seen = null;
    }

    void changed(List<Long> offsets) {
        changed.addAll(offsets);
        // A group that nobody plans must not collect them for ever.
        if (changed.size() > 2 * Replay.WINDOW) {
            changed.clear();
            seen = null;
        }
    }

    /** Brings the window up to the view. Returns the replay, or null if the group has no message of one. */
    @Nullable
    Replay refresh(MachineView view, GroupState group, long nowMillis) {
        Replay now =
                group.redriven() == 0 ? null : view.replays().newest(group.id()).orElse(null);
        Replay before = seen;
        if (now != null && now.id() != pacedId) {
            pacedId = now.id();
            pace = new ReplayPace();
            grantedMillis.clear();
        }
        if (now == null || before == null || before.id() != now.id() || before.state() != now.state()) {
            window = window.isEmpty() ? window : new ReplayWindow();
            changed.clear();
            if (now != null) {
                read(view, group, now.isRunning() ? now.progress().lowest() : 0);
            }
            List.copyOf(grantedMillis.keySet()).forEach(offset -> noteLease(offset, nowMillis));
        } else {
            for (long offset : changed) {
                view.unsettled(group, offset).ifPresentOrElse(window::put, () -> window.remove(offset));
                noteLease(offset, nowMillis);
            }
            changed.clear();
            if (now.progress().sent() != before.progress().sent()) {
                read(view, group, before.progress().next());
            }
        }
        seen = now;
        return now;
    }

    private void read(MachineView view, GroupState group, long fromEvent) {
        view.unsettled(group, ReplayedOffset.of(fromEvent), Replay.WINDOW, _ -> true)
                .forEach(window::put);
    }

    /** A failure says nothing about the time that a handler takes. */
    private void noteLease(long offset, long nowMillis) {
        UnsettledMessage message = window.get(offset);
        if (message == null || message.state() != UnsettledMessage.State.LEASED) {
            Long granted = grantedMillis.remove(offset);
            if (granted != null && message == null) {
                pace.settledAfter(nowMillis - granted);
            }
        }
    }

    /** Takes out the message whose acknowledgement precedes the round in its entry, and returns its keys. */
    Optional<KeyOrder> acknowledge(LeaseRef lease, long nowMillis) {
        UnsettledMessage message = window.get(lease.offset());
        if (message == null
                || message.state() != UnsettledMessage.State.LEASED
                || !message.lease().equals(lease)) {
            return Optional.empty();
        }
        window.remove(lease.offset());
        changed.add(lease.offset());
        noteLease(lease.offset(), nowMillis);
        return Optional.of(message.order());
    }

    /**
     * Returns how many more messages may be granted.
     *
     * @param inRound the messages that earlier plans of the round have taken
     */
    int room(int inRound, long nowMillis) {
        long staleMillis = nowMillis - pace.staleMillis();
        long busy = grantedMillis.values().stream()
                .filter(granted -> granted > staleMillis)
                .count();
        int allowed = (int) Math.max(0, pace.allowance() - busy);
        return Math.min(allowed, Math.min(rate.room(nowMillis), maxLeased - window.leased() - inRound));
    }

    void granted(long offset, long nowMillis) {
        grantedMillis.put(offset, nowMillis);
        changed.add(offset);
        rate.granted(1, nowMillis);
        if (grantedMillis.size() >= pace.allowance()) {
            pace.usedUp();
        }
    }
}
