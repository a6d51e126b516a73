package dev.penstock.client;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Notices that the node behind a URL has fallen silent, as a machine does that vanishes without closing its connections. A long poll is
 * silent too, so the node is probed whenever something waits for it and nothing arrives. A thread runs only while something waits.
 * Thread-safe.
 */
final class NodeWatch {

    /** The failure of whatever was waiting for a silent node. */
    static final class SilentException extends IOException {
        private static final long serialVersionUID = 1L;

        SilentException() {
            super("the node is silent");
        }
    }

    private static final long TICK_MILLIS = 50;

    /** The first probe is sent when nothing has arrived for this long. */
    private static final long QUIET_MILLIS = 300;

    /** The shortest time between two probes. */
    private static final long PROBE_MILLIS = 400;

    /** A probe is missed after this time, or after four of the node's usual round trips if that is longer. */
    private static final long MIN_ALLOWANCE_MILLIS = 350;

    private static final int MISSES = 2;

    /** Assumed until the node has responded, so that a distant node has time for the handshakes of TCP and TLS. */
    private static final long FIRST_ROUND_TRIP_MILLIS = 250;

    /** A stream that is never quiet has only its first response to go by, which includes the handshakes. So it gets a few probes. */
    private static final int MEASURING_PROBES = 3;

    /** Sixteen times the allowance is about the default time limit of a response. */
    private static final int MAX_DOUBLINGS = 4;

    private final Supplier<CompletableFuture<?>> sendProbe;
    private final Runnable onSilence;
    private volatile boolean wasHeard;

    /** What abandons each request, socket and stream that waits. Guarded by this, as are the fields below. */
    private final Set<Runnable> waiting = new HashSet<>();

    private CompletableFuture<?> probe = CompletableFuture.completedFuture(null);
    private boolean isTicking;
    private long quietMillis;
    private long sinceProbeMillis = PROBE_MILLIS;
    private long unansweredMillis;
    private long roundTripMillis = FIRST_ROUND_TRIP_MILLIS;
    private int doublings;
    private int measuringProbes;

    /**
     * @param sendProbe its result succeeds with any response, and is cancelled when the node is found silent
     * @param onSilence called before the waiting ones are abandoned
     */
    NodeWatch(Supplier<CompletableFuture<?>> sendProbe, Runnable onSilence) {
        this.sendProbe = sendProbe;
        this.onSilence = onSilence;
    }

    /** Runs {@code abandon} if the node falls silent before the same object is passed to {@link #end}. */
    synchronized void begin(Runnable abandon) {
        waiting.add(abandon);
        if (!isTicking) {
            isTicking = true;
            quietMillis = 0;
            unansweredMillis = 0;
            Transport.OWN_THREADS.execute(this::run);
        }
    }

    synchronized void end(Runnable abandon) {
        waiting.remove(abandon);
    }

    /** Notes that bytes have arrived. */
    void heard() {
        wasHeard = true;
    }

    /** Notes the response to a request. The node may have held the request, so its time only limits the round trip. */
    synchronized void responded(long millis) {
        heard();
        roundTripMillis = Math.min(roundTripMillis, millis);
        doublings = 0;
    }

    /** Sends a probe unless one is in flight. A probe that is late stays in flight, because a new connection would take longer still. */
    synchronized void probe() {
        if (probe.isDone()) {
            long sentNanos = System.nanoTime();
            sinceProbeMillis = 0;
            probe = sendProbe.get();
            CompletableFuture<Void> unused =
                    probe.thenRun(() -> probed(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNanos)));
        }
    }

    /** The usual round trip falls at once and rises slowly, so that one pause of the node does not delay the next alarm. */
    private synchronized void probed(long millis) {
        heard();
        roundTripMillis = Math.min(millis, roundTripMillis + (millis - roundTripMillis) / 8);
    }

    private long allowanceMillis() {
        return Math.max(MIN_ALLOWANCE_MILLIS, 4 * roundTripMillis) << doublings;
    }

    private void run() {
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS));
        } while (tick());
    }

    /**
     * Returns whether anything still waits. Time is counted in ticks and not read from a clock, so that a pause of this process is
     * not held against the node.
     */
    private synchronized boolean tick() {
        if (wasHeard) {
            wasHeard = false;
            quietMillis = 0;
            unansweredMillis = 0;
            measure();
        }
        quietMillis += TICK_MILLIS;
        sinceProbeMillis += TICK_MILLIS;
        isTicking = !waiting.isEmpty();
        if (!isTicking || quietMillis < QUIET_MILLIS) {
            return isTicking;
        }
        if (unansweredMillis >= MISSES * allowanceMillis()) {
            abandonAll();
        } else if (sinceProbeMillis >= PROBE_MILLIS || unansweredMillis > 0) {
            unansweredMillis += TICK_MILLIS;
            if (sinceProbeMillis >= PROBE_MILLIS) {
                probe();
            }
        }
        return true;
    }

    private void measure() {
        boolean isSlow = 4 * roundTripMillis > MIN_ALLOWANCE_MILLIS;
        if (isSlow && !waiting.isEmpty() && measuringProbes < MEASURING_PROBES && sinceProbeMillis >= PROBE_MILLIS) {
            measuringProbes++;
            probe();
        }
    }

    /** The allowance doubles until a request succeeds, so that a node that is merely slow is served in the end. */
    private void abandonAll() {
        quietMillis = 0;
        unansweredMillis = 0;
        doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
        probe.cancel(true);
        onSilence.run();
        List.copyOf(waiting).forEach(Transport.OWN_THREADS::execute);
        waiting.clear();
        // After a false alarm, the response to this probe brings the node back.
        probe();
    }
}
