package dev.penstock.client;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a delivery without success is reported. Receipts with equal ones share a request.
 *
 * @param delay that of {@link Request#REJECT} is for the nack that takes its place if the cluster refuses it
 */
record FailedDelivery(Request request, Duration delay, String error) {

    enum Request {
        NACK("/nack"),
        REJECT("/reject"),
        RETRY_LATER("/retry-later");

        final String path;

        Request(String path) {
            this.path = path;
        }
    }

    private static final ExponentialBackoff REDELIVERY_BACKOFF = new ExponentialBackoff(1_000, 300_000);

    /** The cluster stores no more. */
    private static final int MAX_ERROR_CHARACTERS = 1_024;

    FailedDelivery {
        error = error.substring(0, Math.min(error.length(), MAX_ERROR_CHARACTERS));
    }

    static FailedDelivery of(Message message, Throwable thrown) {
        return switch (verdictIn(thrown)) {
            case RetryLater later -> new FailedDelivery(Request.RETRY_LATER, later.delay(), reasonOf(later));
            case Reject reject -> new FailedDelivery(Request.REJECT, backoff(message), reasonOf(reject));
            case null, default -> counted(message, thrown);
        };
    }

    /** The outermost {@link Reject} or {@link RetryLater} among the exception and its causes decides, because proxies and futures wrap them. */
    static @Nullable Throwable verdictIn(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable one = thrown; one != null && seen.add(one); one = one.getCause()) {
            if (one instanceof RetryLater || one instanceof Reject) {
                return one;
            }
        }
        return null;
    }

    /** Returns an ordinary failure, whatever the causes of the exception are. */
    static FailedDelivery counted(Message message, Throwable thrown) {
        return new FailedDelivery(Request.NACK, backoff(message), thrown.toString());
    }

    private static Duration backoff(Message message) {
        return Duration.ofMillis(REDELIVERY_BACKOFF.delayMillis(message.deliveryCount()));
    }

    private static String reasonOf(Throwable verdict) {
        String reason = verdict.getMessage();
        return reason == null || reason.isEmpty() ? verdict.getClass().getSimpleName() : reason;
    }

    FailedDelivery asNack() {
        return new FailedDelivery(Request.NACK, delay, error);
    }

    FailedDelivery withoutDelay() {
        return new FailedDelivery(request, Duration.ZERO, error);
    }

    Map<String, Object> body(List<String> receipts) {
        return request == Request.REJECT
                ? Map.of("receipts", receipts, "error", error)
                : Map.of("receipts", receipts, "delay", Json.duration(delay), "error", error);
    }
}
