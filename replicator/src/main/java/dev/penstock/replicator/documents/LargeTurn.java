package dev.penstock.replicator.documents;

import java.util.concurrent.locks.ReentrantLock;

/** Lets one builder of a source at a time work on large events, because the heap has no room for all of them. Thread-safe. */
final class LargeTurn {

    private static final int LARGE_BYTES = 1 << 20;

    private final ReentrantLock turn = new ReentrantLock(true);

    /** Waits for the turn if this many bytes are large. The thread keeps it until {@link #leave}. */
    void awaitFor(int bytes) {
        if (bytes > LARGE_BYTES && !isMine()) {
            turn.lock();
        }
    }

    boolean isMine() {
        return turn.isHeldByCurrentThread();
    }

    void leave() {
        if (isMine()) {
            turn.unlock();
        }
    }
}
