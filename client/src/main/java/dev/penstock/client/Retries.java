package dev.penstock.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Repeats the requests of a loop after temporary faults, until another thread ends the loop. Thread-safe. */
final class Retries {

    /** The pauses do not grow during this time after the first failure, because the nodes may be electing a leader. */
    static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(200, 5_000);

    /** Time without a failure after which the pauses begin again with the shortest. Longer than the longest pause. */
    private static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<PenstockException> onRetry;
    private final Runnable onAnswer;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private int lateFailures;
    private long firstFailureNanos;
    private long lastFailureNanos = System.nanoTime() - 2 * FORGOTTEN_NANOS;

    Retries(Consumer<PenstockException> onRetry) {
        this(onRetry, () -> {});
    }

    /** @param onAnswer called for each request that succeeds */
    Retries(Consumer<PenstockException> onRetry, Runnable onAnswer) {
        this.onRetry = onRetry;
        this.onAnswer = onAnswer;
    }

    boolean isOver() {
        return end.isDone();
    }

    void end() {
        end.complete(null);
    }

    /** Response to the request; empty if the loop is ended first. Throws permanent faults. */
    <T> Optional<T> answer(Supplier<CompletableFuture<T>> request) {
        return answer(request, 0);
    }

    /** @param graceMillis the end of the loop does not cancel a request before it has had this time */
    <T> Optional<T> answer(Supplier<CompletableFuture<T>> request, long graceMillis) {
        while (!isOver()) {
            CompletableFuture<T> answer = request.get();
            long graceEndNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(graceMillis);
            try {
                Requests.await(CompletableFuture.anyOf(answer, end));
                Requests.await(answer.thenApply(value -> true)
                        .completeOnTimeout(false, graceEndNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
                if (answer.cancel(true)) {
                    return Optional.empty();
                }
                T response = Requests.await(answer);
                onAnswer.run();
                return Optional.of(response);
            } catch (PenstockException e) {
                pauseAfter(e);
            } finally {
                answer.cancel(true);
            }
        }
        return Optional.empty();
    }

    /** Waits before the next attempt. Throws the failure if it is permanent. */
    void pauseAfter(PenstockException failure) {
        if (!failure.passes()) {
            throw failure;
        }
        pause(failure);
    }

    /** Reports the failure, and waits before the next attempt. */
    void pause(PenstockException failure) {
        onRetry.accept(failure);
        try {
            end.get(nextPauseMillis(System.nanoTime()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The pause is over.
        } catch (InterruptedException e) {
            throw Requests.interrupted(e);
        } catch (ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** Counts a failure. The first one causes no pause, because the next request goes to another node. */
    synchronized long nextPauseMillis(long nowNanos) {
        boolean isFirst = nowNanos - lastFailureNanos > FORGOTTEN_NANOS;
        lastFailureNanos = nowNanos;
        firstFailureNanos = isFirst ? nowNanos : firstFailureNanos;
        lateFailures = nowNanos - firstFailureNanos < ELECTION_NANOS ? 0 : lateFailures + 1;
        double random = ThreadLocalRandom.current().nextDouble();
        return isFirst ? 0 : BACKOFF.jitteredDelayMillis(1 + lateFailures, random);
    }
}
