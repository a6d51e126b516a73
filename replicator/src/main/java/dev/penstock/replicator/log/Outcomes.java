package dev.penstock.replicator.log;

import dev.penstock.replicator.feed.SourceFault;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Unwraps finished futures; an exception means that the outcome is unknown, and is retried. */
public final class Outcomes {

    private static final String UNKNOWN = "log_unavailable";

    private Outcomes() {}

    /** Whether the command whose outcome threw this may have been applied. */
    public static boolean isUnknown(Throwable failure) {
        return failure instanceof SourceFault fault && fault.code().equals(UNKNOWN);
    }

    /** Wakes the loop when the future completes. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller checks the future itself
    public static void wake(CompletableFuture<?> future, Runnable wake) {
        if (!future.isDone()) {
            future.whenComplete((response, failure) -> wake.run());
        }
    }

    public static <T> T of(CompletableFuture<T> done, String doing) throws SourceFault.Retry {
        try {
            return done.getNow(null);
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof SourceLog.RetryLater retryLater) {
                throw new SourceFault.Retry(
                        retryLater.code(),
                        "the log took nothing while " + doing + ": " + retryLater.getMessage() + "; tried again",
                        retryLater);
            }
            throw new SourceFault.Retry(
                    UNKNOWN,
                    "the log gave no answer while " + doing + " (" + cause.getMessage() + "); it may have been applied",
                    cause);
        } catch (CancellationException e) {
            throw new SourceFault.Retry(UNKNOWN, "the log gave up while " + doing, e);
        }
    }

    public static void accepted(CompletableFuture<SourceLog.Outcome> done, String doing) throws SourceFault.Retry {
        if (of(done, doing) instanceof SourceLog.Outcome.Refused refused) {
            throw new SourceFault.Retry("log_refused", "the log refused while " + doing + ": " + refused.detail());
        }
    }
}
