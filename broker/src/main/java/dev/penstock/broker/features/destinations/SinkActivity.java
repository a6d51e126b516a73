package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.sinks.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/** What this leader has seen of one sink. It is kept in memory only. Thread-safe. */
final class SinkActivity {

    static final int MAX_ATTEMPTS = 200;

    /** The limit for the events in all attempts together, unless it would leave fewer than {@link #MIN_ATTEMPTS}. */
    private static final int MAX_EVENTS = 2_000;

    private static final int MIN_ATTEMPTS = 5;

    /** A busy destination that fails now and then does not count as failing. */
    private static final long RECENT_SUCCESS_MILLIS = 3_000;

    volatile long pausedUntilWallMillis;
    volatile boolean hangs;

    /** Whether the last batch has failed although the destination works. */
    volatile boolean blamesEvents;

    private final ArrayDeque<Attempt> attempts = new ArrayDeque<>();
    private int events;
    private Optional<Outcome> failure = Optional.empty();
    private long worksUntilWallMillis;

    synchronized void add(Attempt attempt) {
        blamesEvents = false;
        attempts.addFirst(attempt);
        events += attempt.events().size();
        while (attempts.size() > (events > MAX_EVENTS ? MIN_ATTEMPTS : MAX_ATTEMPTS)) {
            events -= attempts.removeLast().events().size();
        }
        if (attempt.hasSettledAny()) {
            forgetFailure();
            worksUntilWallMillis = attempt.wallMillis() + attempt.millis() + RECENT_SUCCESS_MILLIS;
        } else if (attempt.outcome().fault() != Outcome.Fault.BATCH_SIZE
                || attempt.outcome().retryAfterMillis() > 0) {
            failure = Optional.of(attempt.outcome());
        }
    }

    /** Returns the newest first. */
    synchronized List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    /** Returns why the last batch has settled no event, unless another one has just done so. */
    synchronized Optional<Outcome> failure(long wallMillis) {
        return failure.filter(found -> wallMillis >= worksUntilWallMillis);
    }

    synchronized void fail(Outcome outcome) {
        failure = Optional.of(outcome);
    }

    synchronized void forgetFailure() {
        failure = Optional.empty();
    }
}
