package dev.penstock.client;

import dev.penstock.client.ConsumerState.Phase;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the state of a consumer. Logs a fault at most once a minute, the recovery from a logged fault, and an end by a fault. Thread-safe. */
final class ConsumerHealth {

    private static final Duration QUIET = Duration.ofMinutes(1);

    private final String subject;
    private final boolean logsFaults;
    private final Supplier<Instant> clock;
    private final BiConsumer<Level, String> log;
    private volatile ConsumerState state;
    private Instant quietUntil = Instant.MIN;
    private boolean hasWarned;

    ConsumerHealth(String group, boolean logsFaults, Supplier<Instant> clock, BiConsumer<Level, String> log) {
        this.subject = "the consumer of group '" + group + "'";
        this.logsFaults = logsFaults;
        this.clock = clock;
        this.log = log;
        this.state = new ConsumerState(Phase.STARTING, clock.get(), Optional.empty());
    }

    /** Returns retries whose faults and responses change the state. */
    Retries retries(Consumer<PenstockException> onRetry) {
        return new Retries(observing(onRetry), this::answered);
    }

    /** Returns an observer of faults that first changes the state. */
    Consumer<PenstockException> observing(Consumer<PenstockException> onRetry) {
        return fault -> {
            failed(fault);
            onRetry.accept(fault);
        };
    }

    ConsumerState state() {
        return state;
    }

    synchronized ConsumerState awaitStart() throws InterruptedException {
        while (state.phase() == Phase.STARTING) {
            wait();
        }
        return state;
    }

    synchronized void answered() {
        if (state.phase() == Phase.RUNNING || state.phase() == Phase.ENDED) {
            return;
        }
        if (hasWarned) {
            log.accept(Level.INFO, subject + " works again after " + secondsInPhase() + " s");
        }
        hasWarned = false;
        enter(Phase.RUNNING, null);
    }

    synchronized void failed(PenstockException fault) {
        if (state.phase() == Phase.ENDED) {
            return;
        }
        enter(Phase.FAILING, fault);
        if (logsFaults && !clock.get().isBefore(quietUntil)) {
            String duration = secondsInPhase() == 0 ? "" : " for " + secondsInPhase() + " s";
            log.accept(Level.WARNING, subject + " has failed" + duration + " and tries again: " + fault.getMessage());
            quietUntil = clock.get().plus(QUIET);
            hasWarned = true;
        }
    }

    /** @param cause null after a stop */
    synchronized void ended(@Nullable Throwable cause) {
        if (cause != null) {
            // The text of what an observer throws may have the values of a row.
            String text = cause instanceof PenstockException
                    ? cause.getMessage()
                    : cause.getClass().getName();
            log.accept(Level.ERROR, subject + " has ended: " + text);
        }
        enter(Phase.ENDED, cause);
    }

    private long secondsInPhase() {
        return Duration.between(state.since(), clock.get()).toSeconds();
    }

    private synchronized void enter(Phase phase, @Nullable Throwable cause) {
        state = new ConsumerState(
                phase, phase == state.phase() ? state.since() : clock.get(), Optional.ofNullable(cause));
        notifyAll();
    }
}
