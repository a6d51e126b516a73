package dev.penstock.broker.features.verification.compare;

import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one comparison of a node at a time work on a chunk with a large row, which is then in memory up to seven times. This is not the
 * turn for large events, because a comparison keeps it while it waits for its destination, and consumers must not wait for that. Thread-safe.
 */
public final class LargeRowTurn {

    private static final long LOOK_MILLIS = 200;

    /** It is far more than all comparisons need for their turns, and ends the wait behind a destination that hangs. */
    private static final long MAX_WAIT_SECONDS = 120;

    private final ReentrantLock turn = new ReentrantLock(true);

    /** Waits for the turn, unless this thread has it already. Throws {@link CancellationException} if the comparison is to end. */
    void take(Throttle throttle) {
        try {
            for (long waited = 0; !turn.tryLock(LOOK_MILLIS, TimeUnit.MILLISECONDS); waited += LOOK_MILLIS) {
                throttle.pause(0);
                if (waited >= TimeUnit.SECONDS.toMillis(MAX_WAIT_SECONDS)) {
                    throw NotCompared.forNow(
                            "the leader compares one row above 1 MiB at a time, and other comparisons have taken "
                                    + MAX_WAIT_SECONDS + " seconds");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    void leave() {
        turn.unlock();
    }
}
