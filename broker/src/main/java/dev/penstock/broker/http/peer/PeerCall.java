package dev.penstock.broker.http.peer;

import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** A call from a peer, as its handler sees it. Thread-safe. */
public final class PeerCall {

    private final String caller;
    private final byte[] body;
    private final ScheduledExecutorService executor;
    private boolean cancelled;
    private volatile boolean endsWithSilence;
    private @Nullable Runnable whenCancelled;
    private @Nullable Runnable whenUnused;

    PeerCall(String caller, byte[] body, ScheduledExecutorService executor) {
        this.caller = caller;
        this.body = body;
        this.executor = executor;
    }

    /** Node id of the caller, as it names itself. */
    public String caller() {
        return caller;
    }

    public byte[] body() {
        return body;
    }

    /** The channel's event loop: short work only. */
    public ScheduledExecutorService executor() {
        return executor;
    }

    /** Runs the action once when the caller stops waiting before the response; at once if it has already. */
    public void onCancelled(Runnable action) {
        synchronized (this) {
            if (!cancelled) {
                whenCancelled = action;
                return;
            }
        }
        action.run();
    }

    /** Runs the action once if the response could not be sent, or the caller could not use it. */
    public synchronized void onUnused(Runnable action) {
        whenUnused = action;
    }

    /** Has the call cancelled as soon as its caller falls silent, because a response that is lost does harm. */
    public void endWithSilence() {
        endsWithSilence = true;
    }

    boolean endsWithSilence() {
        return endsWithSilence;
    }

    void cancel() {
        Runnable action;
        synchronized (this) {
            cancelled = true;
            action = whenCancelled;
            whenCancelled = null;
        }
        if (action != null) {
            action.run();
        }
    }

    synchronized @Nullable Runnable takeUnused() {
        Runnable action = whenUnused;
        whenUnused = null;
        return action;
    }
}
