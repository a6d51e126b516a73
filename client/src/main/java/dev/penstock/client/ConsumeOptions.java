package dev.penstock.client;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Options of a consumer. Immutable.
 *
 * @param concurrency number of messages that are handled at the same time. The last delivery that the group allows a
 *     message is handled alone
 * @param batch number of messages that one request leases, up to 1,000. A consumer that
 *     handles a full batch of several messages within 100 ms leases one batch ahead
 * @param onError called when a handler fails; by default the error is logged
 * @param onRetry called for each temporary fault, such as a node that stops
 * @param onLost called when the lease of a message ends before it is acknowledged, for example by a seek: another
 *     consumer can have the message, so no handler starts for it. Must return soon, because other leases wait to be extended
 */
public record ConsumeOptions(
        int concurrency,
        int batch,
        BiConsumer<Throwable, Message> onError,
        Consumer<PenstockException> onRetry,
        Consumer<Message> onLost) {

    public ConsumeOptions {
        if (concurrency < 1) {
            throw new IllegalArgumentException("expected a concurrency of at least 1, but got " + concurrency);
        }
    }

    /** Handles one message at a time, and leases 10 with each request. */
    public static ConsumeOptions defaults() {
        return new ConsumeOptions(1, 10, ConsumeOptions::log, failure -> {}, message -> {});
    }

    private static void log(Throwable error, Message message) {
        System.getLogger(ConsumeOptions.class.getPackageName())
                .log(
                        System.Logger.Level.WARNING,
                        "event " + message.event().id() + " failed (delivery " + message.deliveryCount() + ")",
                        error);
    }

    public ConsumeOptions concurrency(int messages) {
        return new ConsumeOptions(messages, batch, onError, onRetry, onLost);
    }

    public ConsumeOptions batch(int messages) {
        return new ConsumeOptions(concurrency, messages, onError, onRetry, onLost);
    }

    public ConsumeOptions onError(BiConsumer<Throwable, Message> observer) {
        return new ConsumeOptions(concurrency, batch, observer, onRetry, onLost);
    }

    public ConsumeOptions onRetry(Consumer<PenstockException> observer) {
        return new ConsumeOptions(concurrency, batch, onError, observer, onLost);
    }

    public ConsumeOptions onLost(Consumer<Message> observer) {
        return new ConsumeOptions(concurrency, batch, onError, onRetry, observer);
    }
}
