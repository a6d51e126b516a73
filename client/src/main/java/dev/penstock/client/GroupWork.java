package dev.penstock.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The receives, leases and handlers of a consumer, for the settings with which it has found its group. Runs once; any thread may stop it. */
final class GroupWork {

    /** Time that a receive waits for messages. */
    private static final Duration WAIT = Duration.ofSeconds(20);

    /** For groups with a visibility timeout of 0. */
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);

    /** The precision of the time limits. */
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A stop leaves this time to a receive that is likely to get messages, because a response that nobody reads uses up their delivery. */
    private static final long GRACE_MILLIS = 1_000;

    /**
     * The wait of a receive while messages are held. A stop awaits its response, because what the consumer then releases or
     * acknowledges can go to that very receive.
     */
    private static final Duration BUSY_WAIT = Duration.ofSeconds(1);

    private final PenstockClient client;
    private final Supplier<ReceiveSocket> connect;
    private final Receives receives;
    private final String group;
    private final MessageHandler handler;
    private final ConsumeOptions options;
    private final ConsumerHealth health;
    private final Retries retries;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final LongSupplier nanoTime;
    private volatile @Nullable Workers started;
    private volatile @Nullable Throwable failure;

    GroupWork(
            PenstockClient client,
            Function<ReceiveSocket.Repeater, ReceiveSocket> connect,
            String group,
            MessageHandler handler,
            ConsumeOptions options,
            ConsumerHealth health,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.client = client;
        this.group = group;
        this.handler = handler;
        this.options = options;
        this.health = health;
        this.retries = health.retries(options.onRetry());
        this.receives = new Receives(client, group, retries, health);
        this.connect = () -> connect.apply(this::repeat);
    }

    /** Returns when it was stopped or interrupted, and has finished. Throws a permanent fault, and what an observer has thrown. */
    void run(GroupInfo settings) {
        handleAll(
                new Leases(
                        client,
                        group,
                        leaseOf(settings.visibilityTimeout()),
                        health.retries(options.onRetry()),
                        this::lost,
                        nanoTime),
                settings);
        Throwable cause = failure;
        if (cause instanceof Error error) {
            throw error;
        } else if (cause != null) {
            throw (RuntimeException) cause;
        }
    }

    private void handleAll(Leases leases, GroupInfo settings) {
        boolean ordered = settings.ordering().equals("key");
        boolean receivesSingly = ordered && options.batch() == 1;
        LastDeliveries lastDeliveries = new LastDeliveries(settings.maxDeliveries());
        Workers workers =
                new Workers("penstock-" + group, handler, options, leases, lastDeliveries, nanoTime, this::fail);
        started = workers;
        Inbox shared = new Inbox(options.batch(), ordered, leases, lastDeliveries, workers);
        for (int i = 0; i < options.concurrency(); i++) {
            workers.start(receivesSingly ? new Inbox(1, ordered, leases, lastDeliveries, workers) : shared);
        }
        boolean interrupted = isInterruptedIn(() -> {
            while (!stopped.await(WATCH_NANOS, TimeUnit.NANOSECONDS)) {
                workers.watch();
            }
        });
        stop();
        lastDeliveries.close();
        leases.releaseWaiting(0);
        interrupted |= isInterruptedIn(() -> {
            long endNanos = System.nanoTime() + options.stopTimeout().toNanos();
            while (!workers.awaitEnd(WATCH_NANOS) && endNanos - System.nanoTime() > 0) {
                workers.watch();
            }
        });
        interrupted |= isInterruptedIn(workers::cutOff);
        shared.ahead.close();
        leases.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Wait {
        void run() throws InterruptedException;
    }

    private static boolean isInterruptedIn(Wait wait) {
        try {
            wait.run();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    private void lost(Message message) {
        try {
            options.onLost().accept(message);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        failure = cause;
        stop();
    }

    /** Received messages that wait for a worker thread. */
    final class Inbox {
        private final Queue<Lane> ready = new ArrayDeque<>();
        private final boolean ordered;
        private final Leases leases;
        private final int batch;
        private final Workers workers;
        private final ReadAhead ahead;
        private final LastDeliveries lastDeliveries;
        private boolean wasFull;

        Inbox(int batch, boolean ordered, Leases leases, LastDeliveries lastDeliveries, Workers workers) {
            this.ordered = ordered;
            this.lastDeliveries = lastDeliveries;
            this.leases = leases;
            this.ahead = new ReadAhead(connect, leases, lastDeliveries);
            this.batch = batch;
            this.workers = workers;
        }

        /** Next lane; null at the end. When none is left one thread receives, and the others wait. */
        synchronized @Nullable Lane next() throws InterruptedException {
            while (ready.isEmpty() && (!retries.isOver() || ahead.hasNext())) {
                if (!retries.isOver()) {
                    askAhead();
                }
                int asked = ahead.hasNext() ? ahead.nextSize() : workers.demand(batch);
                Received received = ahead.hasNext() ? ahead.next() : receive(asked);
                wasFull = received.messages().size() == asked;
                ready.addAll(Lane.of(received, ordered, asked));
                ahead.received(received.messages().size(), asked, nanoTime.getAsLong());
            }
            if (!ready.isEmpty()) {
                workers.occupy();
            }
            return ready.poll();
        }

        private void askAhead() {
            int largest = workers.areInstant() ? ahead.largestSingle(batch, nanoTime.getAsLong()) : 0;
            if (largest == 0) {
                ahead.ask(workers.demand(batch), workers.credit(batch), workers.areQuick(), nanoTime.getAsLong());
            } else if (ahead.hasNext()) {
                boolean unused = leases.flushInOrder();
            } else {
                boolean isIdle = workers.awaitIdle();
                ahead.askOnce(workers.demand(largest), isIdle);
            }
        }

        /** Returns whether a handler may have the message. If so, it is no longer released for having waited. */
        boolean begin(Message message) {
            return !retries.isOver() && leases.begin(message, ordered);
        }

        private Received receive(int max) throws InterruptedException {
            boolean alone = lastDeliveries.beginReceive();
            try {
                return leases.poll(acks -> {
                    Optional<Received> received = alone ? receiveOne(acks) : receiveBatch(max, acks);
                    received.ifPresent(response -> lastDeliveries.received(response, alone));
                    return received;
                });
            } finally {
                lastDeliveries.end(1);
            }
        }

        private Optional<Received> receiveOne(List<String> acks) {
            ReceiveOptions one = leases.options(1, WAIT).acking(acks);
            return receives.response(ReceiveAttempt.of(one), GRACE_MILLIS);
        }

        private Optional<Received> receiveBatch(int max, List<String> acks) {
            boolean isBusy = leases.holdsAny();
            long graceMillis = isBusy ? BUSY_WAIT.toMillis() + GRACE_MILLIS : wasFull ? GRACE_MILLIS : 0;
            ReceiveOptions wanted = lastDeliveries.withholding(
                    leases.options(max, isBusy ? BUSY_WAIT : WAIT).acking(acks));
            return receives.response(ReceiveAttempt.of(wanted), graceMillis);
        }
    }

    /** Repeats a receive of a socket, on a thread of its own. A permanent fault is left to the next ordinary receive. */
    private Optional<Received> repeat(ReceiveAttempt attempt) {
        try {
            return receives.response(attempt, GRACE_MILLIS);
        } catch (PenstockException e) {
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            fail(e);
            return Optional.empty();
        }
    }

    /** Makes {@link #run} end soon. Returns at once. */
    void stop() {
        retries.end();
        stopped.countDown();
    }

    boolean runsHandlersOn(Thread thread) {
        Workers workers = started;
        return workers != null && workers.includes(thread);
    }

    /** Parses the server's durations, in seconds or milliseconds. */
    private static Duration leaseOf(String text) {
        long number = Long.parseLong(text.replaceAll("\\D", ""));
        Duration length = text.endsWith("ms") ? Duration.ofMillis(number) : Duration.ofSeconds(number);
        return length.isZero() ? DEFAULT_LEASE : length;
    }
}
