package dev.penstock.broker.engine.planning;

/** Notices the end of a time in which all messages of a group have failed. Times are log time. One thread. */
final class OutageWatch {

    /** Consumers that take new messages for this long and settle none have an outage. */
    private static final long OUTAGE_MILLIS = 5_000;

    private long unsettled;
    private long takingSinceMillis = Long.MAX_VALUE;
    private boolean isOutage;

    void granted(GrantPlan plan, boolean isTurnOfRetries, long nowMillis) {
        unsettled += plan.messages() - plan.retries().length + plan.delays().count();
        if (!isTurnOfRetries && plan.messages() > 0) {
            takingSinceMillis = Math.min(takingSinceMillis, nowMillis);
            isOutage = nowMillis - takingSinceMillis >= OUTAGE_MILLIS;
        }
    }

    /** Returns true once, when the first message after an outage is settled. */
    boolean hasEnded(long unsettledNow) {
        boolean hasSettled = unsettledNow < unsettled;
        boolean hasEnded = isOutage && hasSettled;
        unsettled = unsettledNow;
        if (hasSettled) {
            takingSinceMillis = Long.MAX_VALUE;
            isOutage = false;
        }
        return hasEnded;
    }
}
