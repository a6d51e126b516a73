package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import java.util.Comparator;
import java.util.List;

/**
 * The part of a {@link WebhookDispatcher} that tells bad events from an endpoint that is down or overloaded, and sets the send window. A
 * bad event can cause any failure, so it judges by what happens to other events:
 *
 * <ul>
 *   <li>If first deliveries fail many times in a row, the endpoint is in doubt. It then gets one probe at a time, which is an
 *       event far from those that failed. Only a failed probe begins a pause, and any success ends the doubt.
 *   <li>A failed retry says nothing new, so it never pauses first deliveries.
 *   <li>A retry that succeeds shows that its event was not bad. Only then is a timeout taken as a sign of overload.
 * </ul>
 */
final class Diagnosis {

    private static final int MIN_THRESHOLD = 10;
    private static final int MAX_THRESHOLD = 640;
    private static final long UNRELIABLE_MILLIS = 60_000;
    private static final long SLOW_MILLIS = 500;

    /** Retries that are likely to fail get one in this many connections. */
    private static final int RETRY_SHARE = 8;

    /** Each retry that succeeds adds two to the trust in retries, and each that fails takes one. */
    private static final int MAX_TRUST = 8;

    private final int concurrency;
    private SendWindow load;
    private SendWindow probes = SendWindow.full(1);
    private SendWindow retries = SendWindow.full(1);

    /** The number of first deliveries that have failed since the last success. */
    private int failures;

    /** This many failures raise a doubt. It grows with each doubt that was wrong, so that a long run of bad rows needs few probes. */
    private int threshold = MIN_THRESHOLD;

    private long workedMillis = Long.MIN_VALUE;
    private long unreliableUntilMillis = Long.MIN_VALUE;
    private int trust = 1;
    private long retryEndedMillis;
    private long restUntilMillis = Long.MIN_VALUE;
    private long newestProbed = -1;

    Diagnosis(int concurrency) {
        this.concurrency = concurrency;
        this.load = SendWindow.full(concurrency);
    }

    /** Notes the worst outcome of a batch, and returns whether it counts against the endpoint. */
    boolean note(Leases batch, Outcome outcome, long sentMillis, long nowMillis) {
        boolean wasLikelyToFail = batch.isRetry() && retriesAreCostly();
        noteCost(batch.isRetry(), outcome.isAccepted(), nowMillis - sentMillis, nowMillis);
        if (outcome.fault().compareTo(Fault.INVALID_EVENT) <= 0) {
            worked(batch.isRetry() && outcome.isAccepted(), batch.isProbe, sentMillis, nowMillis);
            return false;
        }
        boolean mayBeOverload = outcome.fault() == Fault.DESTINATION;
        if (mayBeOverload && (SendWindow.asksToWait(outcome) || !outcome.counts())) {
            load = load.failed(true, outcome.retryAfterMillis(), nowMillis);
            return true;
        }
        if (mayBeOverload && !wasLikelyToFail && nowMillis < unreliableUntilMillis) {
            load = load.halved();
        }
        if (sentMillis < workedMillis || (batch.isRetry() && works())) {
            return outcome.fault() == Fault.CONFIGURATION;
        }
        retries = retries.failed(false, outcome.retryAfterMillis(), nowMillis);
        if (!batch.isRetry()) {
            failures++;
            probes = batch.isProbe ? probes.failed(true, outcome.retryAfterMillis(), nowMillis) : probes;
        }
        return true;
    }

    private void worked(boolean hadFailed, boolean isProbe, long sentMillis, long nowMillis) {
        if (hadFailed) {
            unreliableUntilMillis = nowMillis + UNRELIABLE_MILLIS;
            threshold = MIN_THRESHOLD;
        } else {
            threshold = isProbe && nowMillis >= unreliableUntilMillis
                    ? Math.min(MAX_THRESHOLD, 4 * threshold)
                    : Math.max(MIN_THRESHOLD, threshold * 9 / 10);
        }
        failures = 0;
        newestProbed = -1;
        workedMillis = Math.max(workedMillis, sentMillis);
        load = load.succeeded(concurrency);
        probes = SendWindow.full(1);
        retries = probes;
    }

    private void noteCost(boolean isRetry, boolean accepted, long tookMillis, long nowMillis) {
        if (isRetry) {
            trust = accepted ? Math.min(MAX_TRUST, trust + 2) : Math.max(0, trust - 1);
            retryEndedMillis = nowMillis;
            // If the share is less than one connection, retries use it for a part of the time.
            restUntilMillis =
                    trust > 0 ? nowMillis : nowMillis + tookMillis * (RETRY_SHARE - concurrency) / concurrency;
        } else if (!accepted && tookMillis >= SLOW_MILLIS) {
            trust = Math.max(0, trust - 1);
        }
    }

    private boolean works() {
        return failures == 0 && workedMillis != Long.MIN_VALUE;
    }

    boolean isInDoubt() {
        return failures >= threshold;
    }

    boolean hasFailures() {
        return failures > 0 || load.failures() > 0;
    }

    int window() {
        return load.size();
    }

    /** Returns the send window whose pause ends last. */
    SendWindow pause() {
        return load.pausedUntilMillis() > probes.pausedUntilMillis() ? load : probes;
    }

    void endPause() {
        load = load.unpaused();
        probes = probes.unpaused();
        retries = retries.unpaused();
        restUntilMillis = Long.MIN_VALUE;
    }

    /** Returns the time before which no retry is sent. Retries rest only while other events use the endpoint. */
    long retriesFromMillis() {
        return Math.max(
                retries.pausedUntilMillis(), workedMillis >= retryEndedMillis ? restUntilMillis : Long.MIN_VALUE);
    }

    /** Returns how many requests of a window may be retries. */
    int retryWindow(int window, long nowMillis) {
        if (nowMillis < retriesFromMillis()) {
            return 0;
        }
        return trust > MAX_TRUST / 2 ? window : Math.max(1, retriesAreCostly() ? window / RETRY_SHARE : window * 3 / 4);
    }

    boolean retriesAreCostly() {
        return trust == 0;
    }

    /** Chooses the newest message that has not failed, because bad rows come in runs. If a newer probe has failed, it draws one. */
    DeliveredMessage chooseProbe(List<DeliveredMessage> candidates, double random) {
        List<DeliveredMessage> untried = candidates.stream()
                .filter(message -> !Suspects.isRetry(message))
                .sorted(Comparator.comparingLong(message -> message.event().offset()))
                .toList();
        if (untried.isEmpty()) {
            return candidates.get(0);
        }
        int last = untried.size() - 1;
        if (untried.get(last).event().offset() <= newestProbed) {
            return untried.get((int) Math.round(random * last));
        }
        newestProbed = untried.get(last).event().offset();
        return untried.get(last);
    }
}
