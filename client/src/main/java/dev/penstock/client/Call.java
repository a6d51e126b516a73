package dev.penstock.client;

import java.util.concurrent.TimeUnit;

/** One call of a handler, which another thread may interrupt, and give up if it does not end then. Thread-safe. */
final class Call {

    /** Time for an interrupted handler to end. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    enum State {
        RUNNING,
        TIMED_OUT,
        STOPPED,
        /** It has ended, or was given up. */
        OVER
    }

    private final Thread thread = Thread.currentThread();
    private final Message message;
    private final long begunNanos;
    private State state = State.RUNNING;
    private long interruptedNanos;

    Call(Message message, long nowNanos) {
        this.message = message;
        this.begunNanos = nowNanos;
    }

    Message message() {
        return message;
    }

    long ageNanos(long nowNanos) {
        return nowNanos - begunNanos;
    }

    synchronized void interrupt(State reason, long nowNanos) {
        if (state == State.RUNNING) {
            state = reason;
            interruptedNanos = nowNanos;
            thread.interrupt();
        }
    }

    synchronized boolean ignoresTimeout(long nowNanos) {
        return state == State.TIMED_OUT && nowNanos - interruptedNanos >= GRACE_NANOS;
    }

    /** Returns the state before, so the first caller decides what becomes of the message. No interrupt comes afterwards. */
    synchronized State end() {
        State before = state;
        state = State.OVER;
        return before;
    }
}
