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
        // An older node does not say which messages of a response depend on each other.
        boolean receivesSingly = ordered
                && (options.batch() == 1 || !settings.json().path("lanes").asBoolean());
        ExecutorService handlers =
                Executors.newFixedThreadPool(options.concurrency(), task -> thread("penstock-" + group, task));
        LastDeliveries lastDeliveries = new LastDeliveries(settings.maxDeliveries());
        Inbox shared = new Inbox(options.batch(), ordered, leases, lastDeliveries);
        for (int i = 0; i < options.concurrency(); i++) {
            Inbox inbox = receivesSingly ? new Inbox(1, ordered, leases, lastDeliveries) : shared;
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
            for (Lane lane = inbox.next(); lane != null; lane = inbox.next()) {
                try {
                    handle(lane, inbox, leases);
                } finally {
                    inbox.lastDeliveries.end(lane.messages().size());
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
        private final Queue<Lane> ready = new ArrayDeque<>();
        private final boolean ordered;
        private final Leases leases;
        private final ReceiveOptions wanted;
        private final ReadAhead ahead;
        private final LastDeliveries lastDeliveries;

        Inbox(int batch, boolean ordered, Leases leases, LastDeliveries lastDeliveries) {
            this.ordered = ordered;
            this.lastDeliveries = lastDeliveries;
            this.leases = leases;
            this.ahead = new ReadAhead(connect, leases, batch, lastDeliveries);
            this.wanted = ReceiveOptions.upTo(batch).waiting(WAIT).visibleAfter(leases.length());
        }

        /** Next lane; null at the end. When none is left one thread receives, and the others wait. */
        synchronized @Nullable Lane next() throws InterruptedException {
            while (ready.isEmpty() && (!retries.isOver() || ahead.hasNext())) {
                if (!retries.isOver()) {
                    ahead.ask(System.nanoTime());
                }
                Received received = ahead.hasNext() ? ahead.next() : receive();
                ready.addAll(Lane.of(received, ordered, wanted.max()));
                ahead.received(received.messages().size(), System.nanoTime());
            }
            return late ? null : ready.poll();
        }

        private Received receive() throws InterruptedException {
            boolean alone = lastDeliveries.beginReceive();
            try {
                return leases.poll(acks -> {
                    Optional<Received> received = alone ? receiveOne(acks) : receiveBatch(acks);
                    received.ifPresent(response -> lastDeliveries.received(response, alone));
                    return received;
                });
            } finally {
                lastDeliveries.end(1);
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

    /** Ends at a message that fails or whose lease is lost, and releases those after it. */
    private void handle(Lane lane, Inbox inbox, Leases leases) {
        List<Message> messages = lane.messages();
        int done = 0;
        for (Message message : messages) {
            boolean isHeld = inbox.ordered ? leases.certainlyHolds(message.receipt()) : leases.holds(message.receipt());
            if (late || !isHeld || !succeeds(message, leases)) {
                break;
            }
            if (done++ == 0 && inbox.lastDeliveries.isLast(message)) {
                // The next handler may crash the process before a later request is sent.
                leases.ackNow(message.receipt());
            } else if (lane.isAwaited()) {
                leases.ackInOrder(message.receipt());
            } else {
                leases.ack(message.receipt());
            }
        }
        if (done < messages.size() && !late) {
            leases.release(messages.subList(done, messages.size()));
        }
    }

    private boolean succeeds(Message message, Leases leases) {
        try {
            callHandler(message);
            return true;
        } catch (Throwable e) {
            // A stop that has interrupted the handler releases the message uncounted.
            if (!late) {
                leases.fail(message.receipt(), redeliveryDelay(message.deliveryCount()), e.toString());
                options.onError().accept(e, message);
            }
            return false;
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
