package dev.penstock.broker.engine.sinks;

import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.Failure;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The part of a {@link LogSinkStateMachine} or a {@link WebhookDispatcher} that records since when a destination fails,
 * and decides when to disable the sink.
 */
final class Health {

    /** Shorter outages are not written to the log. */
    private static final long RECORDED_AFTER_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** No event waits this long to be sent again. */
    private static final long QUIET_MILLIS = RetryDelay.MAX_RETRY_AFTER_MILLIS + TimeUnit.HOURS.toMillis(1);

    private final long disableAfterMillis;
    private final List<Effect> effects;
    private long failingSinceWallMillis;
    /** This is 0 while it is unknown, because an earlier leader may have seen the last failure. */
    private long lastFailureWallMillis;

    Health(long disableAfterMillis, List<Effect> effects) {
        this.disableAfterMillis = disableAfterMillis;
        this.effects = effects;
    }

    void reset(SinkSpec spec) {
        failingSinceWallMillis = spec.failingSinceWallMillis();
        lastFailureWallMillis = 0;
    }

    /** Forgets failures that no others have followed, because their events are dead letters or gone. */
    void look(SinkSpec spec, long wallMillis) {
        if (lastFailureWallMillis == 0) {
            lastFailureWallMillis = wallMillis;
        } else if (wallMillis - lastFailureWallMillis > QUIET_MILLIS) {
            works(spec);
        }
    }

    void works(SinkSpec spec) {
        failingSinceWallMillis = 0;
        if (spec.failingSinceWallMillis() != 0) {
            effects.add(new Effect.RecordFailingSince(spec, 0));
        }
    }

    /** Returns true if this failure disables the sink. */
    boolean failed(SinkSpec spec, Outcome outcome, long wallMillis) {
        look(spec, wallMillis);
        lastFailureWallMillis = wallMillis;
        failingSinceWallMillis = failingSinceWallMillis == 0 ? wallMillis : failingSinceWallMillis;
        long failingMillis = wallMillis - failingSinceWallMillis;
        boolean misconfigured = outcome.fault() == Outcome.Fault.CONFIGURATION;
        if (misconfigured || failingMillis >= disableAfterMillis) {
            String tooLong = "no request succeeded since " + Instant.ofEpochMilli(failingSinceWallMillis);
            effects.add(new Effect.Disable(spec, misconfigured ? outcome.failure() : Failure.of(tooLong)));
            return true;
        }
        if (spec.failingSinceWallMillis() == 0 && failingMillis >= RECORDED_AFTER_MILLIS) {
            effects.add(new Effect.RecordFailingSince(spec, failingSinceWallMillis));
        }
        return false;
    }
}
