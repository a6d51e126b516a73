package dev.penstock.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the messages of a group until it is stopped, and extends their leases meanwhile. Then it finishes the
 * messages that it has, and releases those that take longer than 8 seconds. Can be run once.
 */
public final class GroupConsumer implements Runnable, AutoCloseable {

    /** Time that a receive waits for messages. */
    private static final Duration WAIT = Duration.ofSeconds(20);

    /** Less than the 10 seconds after which container runtimes kill a process that they have asked to stop. */
    private static final long FINISH_SECONDS = 8;

    /** For groups with a visibility timeout of 0. */
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);

    private static final long LAST_REDELIVERY_SECONDS = 300;

    /** A stop leaves a receive of a last delivery this time, because a response that nobody reads makes a dead letter. */
    private static final long GRACE_MILLIS = 1_000;

    private final PenstockClient client;
    private final Supplier<ReceiveSocket> connect;
    private final String group;
    private final MessageHandler handler;
    private final ConsumeOptions options;
    private final Retries retries;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean running;
    private volatile boolean late;
    private final Set<Thread> workers = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Throwable failure;

    GroupConsumer(
            PenstockClient client,
            Supplier<ReceiveSocket> connect,
            String group,
            MessageHandler handler,
            ConsumeOptions options) {
        this.client = client;
        this.connect = connect;
        this.group = group;
        this.handler = handler;
        this.options = options;
        this.retries = new Retries(options.onRetry());
    }

    /**
     * Returns when it was stopped and has finished. An interrupt also stops it. Throws {@link PenstockException} for a
     * permanent fault, such as an unknown group.
     */
    @Override
    public void run() {
        running = true;
        try {
            retries.answer(() -> client.groupAsync(group))
                    .ifPresent(found -> handleAll(
                            new Leases(
                                    client, group, leaseOf(found.visibilityTimeout()), options.onRetry(), this::lost),
                            found));
        } finally {
            ended.countDown();
        }
        Throwable cause = failure;
        if (cause instanceof Error error) {
            throw error;
        } else if (cause != null) {
            throw (RuntimeException) cause;
        }
    }

    private void handleAll(Leases leases, GroupInfo settings) {
        boolean ordered = settings.ordering().equals("key");
        ExecutorService handlers =
                Executors.newFixedThreadPool(options.concurrency(), task -> thread("penstock-" + group, task));
        LastDeliveries lastDeliveries = new LastDeliveries(settings.maxDeliveries());
        Inbox shared = new Inbox(options.batch(), leases, lastDeliveries);
        for (int i = 0; i < options.concurrency(); i++) {
            // A response can have several changes of a row, of which none may overtake another.
            Inbox inbox = ordered ? new Inbox(1, leases, lastDeliveries) : shared;
            handlers.execute(() -> work(inbox, leases));
        }
        handlers.shutdown();
        boolean interrupted = false;
        try {
            stopped.await();
        } catch (InterruptedException e) {
            interrupted = true;
            stop();
        }
        try {
            late = !handlers.awaitTermination(FINISH_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
            late = true;
        }
        List<Runnable> unused = handlers.shutdownNow();
        shared.ahead.close();
        leases.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void work(Inbox inbox, Leases leases) {
        workers.add(Thread.currentThread());
        try {
            for (Message message = inbox.next(); message != null; message = inbox.next()) {
                try {
                    if (leases.holds(message.receipt())) {
                        handle(message, leases, inbox.lastDeliveries.isLast(message));
                    }
                } finally {
                    inbox.lastDeliveries.end();
                }
            }
        } catch (InterruptedException e) {
            stop();
        } catch (RuntimeException | Error e) {
            fail(e);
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
    private final class Inbox {
        private final Queue<Message> ready = new ArrayDeque<>();
        private final Leases leases;
        private final ReceiveOptions wanted;
        private final ReadAhead ahead;
        private final LastDeliveries lastDeliveries;

        Inbox(int batch, Leases leases, LastDeliveries lastDeliveries) {
            this.lastDeliveries = lastDeliveries;
            this.leases = leases;
            this.ahead = new ReadAhead(connect, leases, batch, lastDeliveries);
            this.wanted = ReceiveOptions.upTo(batch).waiting(WAIT).visibleAfter(leases.length());
        }

        /** Next message; null at the end. When none is left one thread receives, and the others wait. */
        synchronized @Nullable Message next() throws InterruptedException {
            while (ready.isEmpty() && (!retries.isOver() || ahead.hasNext())) {
                if (!retries.isOver()) {
                    ahead.ask(System.nanoTime());
                }
                ready.addAll(ahead.hasNext() ? ahead.next() : receive());
                ahead.received(ready.size(), System.nanoTime());
            }
            return late ? null : ready.poll();
        }

        private List<Message> receive() throws InterruptedException {
            boolean alone = lastDeliveries.beginReceive();
            try {
                return leases.poll(acks -> {
                    Optional<Received> received = alone ? receiveOne(acks) : receiveBatch(acks);
                    received.ifPresent(response -> lastDeliveries.received(response, alone));
                    return received;
                });
            } finally {
                lastDeliveries.end();
            }
        }

        private Optional<Received> receiveOne(List<String> acks) {
            ReceiveOptions one = new ReceiveOptions(1, WAIT, leases.length(), acks);
            return retries.answer(() -> client.receiveAsync(group, one), GRACE_MILLIS);
        }

        private Optional<Received> receiveBatch(List<String> acks) {
            ReceiveOptions batch = lastDeliveries.withholding(wanted.acking(acks));
            try {
                return retries.answer(() -> client.receiveAsync(group, batch));
            } catch (PenstockException e) {
                if (batch.maxDeliveryCount() == 0 || !e.code().equals("INVALID_REQUEST")) {
                    throw e;
                }
                lastDeliveries.refused();
                return receiveBatch(acks);
            }
        }
    }

    private void handle(Message message, Leases leases, boolean isLastDelivery) {
        try {
            callHandler(message);
            if (isLastDelivery) {
                // The next handler may crash the process before a later request is sent.
                leases.ackNow(message.receipt());
            } else {
                leases.ack(message.receipt());
            }
        } catch (Throwable e) {
            if (late) {
                // The stop has interrupted the handler, and releases the message uncounted.
                return;
            }
            leases.fail(message.receipt(), redeliveryDelay(message.deliveryCount()), e.toString());
            options.onError().accept(e, message);
        }
    }

    /** Clears the interrupt status, which handlers often leave set: it would end the next request. */
    private void callHandler(Message message) throws Exception {
        try {
            handler.handle(message);
        } finally {
            boolean unused = Thread.interrupted();
        }
    }

    /** Delay before the next delivery: doubles with each delivery, up to five minutes. */
    static Duration redeliveryDelay(int deliveryCount) {
        return Duration.ofSeconds(Math.min(LAST_REDELIVERY_SECONDS, 1L << Math.min(deliveryCount - 1, 10)));
    }

    /** Makes {@link #run} end soon. Returns at once. */
    public void stop() {
        retries.end();
        stopped.countDown();
    }

    /** Stops the consumer, and waits until it has finished. Does not wait if a handler calls it. */
    @Override
    public void close() {
        stop();
        try {
            if (running && !workers.contains(Thread.currentThread())) {
                ended.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Parses the server's durations, in seconds or milliseconds. */
    private static Duration leaseOf(String text) {
        long number = Long.parseLong(text.replaceAll("\\D", ""));
        Duration length = text.endsWith("ms") ? Duration.ofMillis(number) : Duration.ofSeconds(number);
        return length.isZero() ? DEFAULT_LEASE : length;
    }

    static Thread thread(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
