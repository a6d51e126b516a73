package dev.penstock.base.ports;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The looks at other servers on which the verdicts about requests depend. A request whose look is late gets a temporary refusal, and never
 * a verdict. The look goes on, and a repetition of that request takes it over, so that a slow server is no lasting obstacle. No other
 * request does, because a look must begin after the request that it decides. Thread-safe, never blocks.
 */
public final class Looks<T> {

    /** The longest wait of a request. It is well below the time for which clients wait for a response. */
    public static final Duration WAIT = Duration.ofSeconds(8);

    /** The wait of a plan for one look. A plan needs many of them in one request, and has a minute for all. */
    public static final Duration WAIT_OF_PLAN = Duration.ofSeconds(30);

    /** How long the result of a late look waits for the repetition. */
    private static final long KEPT_SECONDS = 60;

    /** Above it a late look is forgotten, and the repetition begins another one. */
    private static final int MAX_KEPT = 1_000;

    private final Map<Object, CompletableFuture<T>> late = new ConcurrentHashMap<>();

    /**
     * Completes as the look does, unless that takes longer than {@code wait}.
     *
     * @param request equals that of a repetition
     * @param look begins a look, which must end by itself at some time
     */
    public CompletableFuture<T> await(
            Object request, Duration wait, Supplier<CompletableFuture<T>> look, Supplier<Refused> tryAgain) {
        CompletableFuture<T> earlier = late.remove(request);
        CompletableFuture<T> running = earlier == null ? look.get() : earlier;
        return within(wait, running, () -> {
            keep(request, running);
            return tryAgain.get();
        });
    }

    /** The same for a look that no repetition takes over. */
    public static <T> CompletableFuture<T> within(
            Duration wait, CompletableFuture<T> look, Supplier<Refused> tryAgain) {
        return look.handle((result, failure) -> true)
                .completeOnTimeout(false, wait.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(hasEnded -> hasEnded ? look : CompletableFuture.failedFuture(tryAgain.get()));
    }

    private void keep(Object request, CompletableFuture<T> look) {
        if (late.size() < MAX_KEPT) {
            late.put(request, look);
            CompletableFuture<?> unused = look.whenComplete((result, failure) -> CompletableFuture.delayedExecutor(
                            KEPT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> late.remove(request, look)));
        }
    }
}
