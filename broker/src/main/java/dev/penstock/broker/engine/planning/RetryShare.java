package dev.penstock.broker.engine.planning;

import dev.penstock.broker.engine.settings.DeliveryLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Decides whether the retries of a group or its other messages go first:
 * docs/internals/decisions.md#retries-get-a-share-of-the-leased-time. Times are log time. One thread.
 */
final class RetryShare {

    /** The other messages get this many parts for each part that retries get. */
    private static final int OTHER_PARTS = 9;

    /** Retries can save up a second of one lease, so that an occasional one does not wait at all. */
    private static final long MAX_CREDIT_MILLIS = OTHER_PARTS * 1_000L;

    /** No lease is charged for longer, so that one which is extended for ever does not stop the other retries. */
    private static final long MAX_CHARGED_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The leases that are looked up for each millisecond, which keeps that work at a small part of the thread's time. */
    private static final int LOOKUPS_PER_MILLISECOND = 100;

    private final DeliveryLimits limits;

    /** The leased messages of receives that got a retry, with the time of their grant. */
    private final Map<Long, Long> charged = new HashMap<>();

    private long leased;
    private long debtMillis = -MAX_CREDIT_MILLIS;

    /** The same account in deliveries, which counts where a rate limits them. */
    private long debtMessages;

    private long plannedMillis;
    private long lookedUpMillis;
    private boolean consumersIdle = true;

    RetryShare(DeliveryLimits limits) {
        this.limits = limits;
    }

    /** Begins a round. What was leased after the last one counts as leased until now, because no consumer has asked for more. */
    void advance(long nowMillis, long leasedNow, LongPredicate isLeased) {
        long elapsed = consumersIdle ? 0 : Math.max(0, Math.min(MAX_CHARGED_MILLIS, nowMillis - plannedMillis));
        debtMillis =
                Math.max(-MAX_CREDIT_MILLIS, debtMillis + elapsed * (held() == 0 ? -Math.max(1, leased) : excess()));
        plannedMillis = nowMillis;
        leased = leasedNow;
        consumersIdle = false;
        if (leased == 0) {
            charged.clear();
        } else if (nowMillis - lookedUpMillis >= charged.size() / LOOKUPS_PER_MILLISECOND) {
            lookedUpMillis = nowMillis;
            charged.entrySet()
                    .removeIf(lease ->
                            nowMillis - lease.getValue() > MAX_CHARGED_MILLIS || !isLeased.test(lease.getKey()));
        }
    }

    boolean isTurnOfRetries() {
        return owesNothing() && excess() <= 0;
    }

    boolean owesNothing() {
        return debtMillis <= 0 && (debtMessages <= 0 || limits.maxRate() == 0);
    }

    /** Returns how many more retries may be leased. They leave half of a limit of messages in flight to new messages. */
    int room() {
        return limits.maxInFlight() == 0
                ? Integer.MAX_VALUE
                : (int) Math.max(0, (limits.maxInFlight() + 1) / 2 - held());
    }

    /** Notes that no other message waits, so that retries owe nothing for the past. */
    void uncontested() {
        debtMillis = Math.min(0, debtMillis);
        debtMessages = 0;
        consumersIdle = true;
    }

    /** A consumer may handle its messages one after the other, so a retry is charged with all that come with it. */
    void granted(GrantPlan plan, boolean hasRetry) {
        leased += plan.messages();
        consumersIdle &= plan.messages() == 0;
        debtMessages = Math.max(0, debtMessages + (long) plan.messages() * (hasRetry ? OTHER_PARTS : -1));
        if (hasRetry) {
            // Each costs at least a millisecond, because a visibility timeout can be 0.
            debtMillis += (long) plan.messages() * OTHER_PARTS;
            plan.offsets().forEach(offset -> charged.put(offset, plannedMillis));
        }
    }

    private long held() {
        return Math.min(leased, charged.size());
    }

    /** This is positive while retries hold more than their share of the leases. */
    private long excess() {
        return OTHER_PARTS * held() - (leased - held());
    }
}
