package dev.penstock.client;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Options of a consumer. Immutable.
 *
 * @param concurrency number of messages that are handled at the same time. After a lease has run out, the last delivery of that
 *     message is handled alone
 * @param batch the most messages that one request leases, 1 to 1,000. Within that, a consumer asks for what it can begin soon.
 *     With 1,000, up to four requests are in flight, which an ordered group joins into one
 * @param onError called when a handler fails; by default the error is logged
 * @param onRetry called for each temporary fault, such as a node that stops; by default faults are logged
 * @param onLost called when the lease of a message ends before it is acknowledged, for example by a seek: another
 *     consumer can have the message, so no handler starts for it. Must return soon, because other leases wait to be extended
 * @param timeout a handler that takes longer is interrupted, and its delivery fails; 1 ms to 24 days, or zero for no limit
 * @param around wraps each call of the handler, for example in a span
 * @param awaitDeletedGroup whether a consumer whose group is deleted waits until it exists again, and does not end. A group that is missing
 *     at the start always ends it
 * @param stopTimeout the time that running handlers get at a stop before they are interrupted; zero to 24 days
 * @param onGroup called with the settings of the group whenever the consumer has found it, before it receives. What it throws ends the consumer
 */
public record ConsumeOptions(
        int concurrency,
        int batch,
        BiConsumer<Throwable, Message> onError,
        Consumer<PenstockException> onRetry,
        Consumer<Message> onLost,
        Duration timeout,
        Around around,
        boolean awaitDeletedGroup,
        Duration stopTimeout,
        Consumer<GroupInfo> onGroup) {

    static final int MAX_BATCH = 1_000;
    static final System.Logger LOG = System.getLogger(ConsumeOptions.class.getPackageName());

    @SuppressWarnings("UnnecessaryLambda") // logsFaults needs its identity
    private static final Consumer<PenstockException> NO_OBSERVER = fault -> {};

    private static final Duration MAX_TIMEOUT = Duration.ofDays(24);

    /** Less than the 10 seconds after which container runtimes kill a process that they have asked to stop. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    public ConsumeOptions {
        if (concurrency < 1) {
            throw new IllegalArgumentException("expected a concurrency of at least 1, but got " + concurrency);
        }
        if (batch < 1 || batch > MAX_BATCH) {
            throw new IllegalArgumentException("expected a batch of 1 to 1,000, but got " + batch);
        }
        if (!timeout.isZero() && (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0)) {
            throw new IllegalArgumentException("expected a timeout of 1 ms to 24 days, or zero, but got " + timeout);
        }
        if (stopTimeout.isNegative() || stopTimeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("expected a stop timeout of zero to 24 days, but got " + stopTimeout);
        }
    }

    /** Handles one message at a time, without a time limit. */
    public static ConsumeOptions defaults() {
        return new ConsumeOptions(
                1,
                MAX_BATCH,
                ConsumeOptions::log,
                NO_OBSERVER,
                message -> {},
                Duration.ZERO,
                Around.NOTHING,
                false,
                STOP_TIMEOUT,
                group -> {});
    }

    private static void log(Throwable error, Message message) {
        LOG.log(
                System.Logger.Level.WARNING,
                "event " + message.event().id() + " failed (delivery " + message.deliveryCount() + ")",
                error);
    }

    /** An observer of the application takes the place of the log. */
    boolean logsFaults() {
        return onRetry.equals(NO_OBSERVER);
    }

    public ConsumeOptions concurrency(int messages) {
        return new ConsumeOptions(
                messages, batch, onError, onRetry, onLost, timeout, around, awaitDeletedGroup, stopTimeout, onGroup);
    }

    public ConsumeOptions batch(int messages) {
        return new ConsumeOptions(
                concurrency,
                messages,
                onError,
                onRetry,
                onLost,
                timeout,
                around,
                awaitDeletedGroup,
                stopTimeout,
                onGroup);
    }

    public ConsumeOptions onError(BiConsumer<Throwable, Message> observer) {
        return new ConsumeOptions(
                concurrency,
                batch,
                observer,
                onRetry,
                onLost,
                timeout,
                around,
                awaitDeletedGroup,
                stopTimeout,
                onGroup);
    }

    public ConsumeOptions onRetry(Consumer<PenstockException> observer) {
        return new ConsumeOptions(
                concurrency,
                batch,
                onError,
                observer,
                onLost,
                timeout,
                around,
                awaitDeletedGroup,
                stopTimeout,
                onGroup);
    }

    public ConsumeOptions onLost(Consumer<Message> observer) {
        return new ConsumeOptions(
                concurrency,
                batch,
                onError,
                onRetry,
                observer,
                timeout,
                around,
                awaitDeletedGroup,
                stopTimeout,
                onGroup);
    }

    public ConsumeOptions timeout(Duration limit) {
        return new ConsumeOptions(
                concurrency, batch, onError, onRetry, onLost, limit, around, awaitDeletedGroup, stopTimeout, onGroup);
    }

    public ConsumeOptions around(Around wrapper) {
        return new ConsumeOptions(
                concurrency,
                batch,
                onError,
                onRetry,
                onLost,
                timeout,
                wrapper,
                awaitDeletedGroup,
                stopTimeout,
                onGroup);
    }

    public ConsumeOptions awaitDeletedGroup(boolean awaits) {
        return new ConsumeOptions(
                concurrency, batch, onError, onRetry, onLost, timeout, around, awaits, stopTimeout, onGroup);
    }

    public ConsumeOptions stopTimeout(Duration limit) {
        return new ConsumeOptions(
                concurrency, batch, onError, onRetry, onLost, timeout, around, awaitDeletedGroup, limit, onGroup);
    }

    public ConsumeOptions onGroup(Consumer<GroupInfo> check) {
        return new ConsumeOptions(
                concurrency, batch, onError, onRetry, onLost, timeout, around, awaitDeletedGroup, stopTimeout, check);
    }
}
