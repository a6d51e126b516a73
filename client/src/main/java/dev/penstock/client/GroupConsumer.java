package dev.penstock.client;

import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the messages of a group until it is stopped. It holds only what it can begin soon, and extends these leases. After a stop
 * it begins nothing, and interrupts the handlers that take longer than {@link ConsumeOptions#stopTimeout()}. Can be run once.
 */
public final class GroupConsumer implements Runnable, AutoCloseable {

    private final PenstockClient client;
    private final Function<ReceiveSocket.Repeater, ReceiveSocket> connect;
    private final String group;
    private final MessageHandler handler;
    private final ConsumeOptions options;
    private final ConsumerHealth health;
    private final Retries retries;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final LongSupplier nanoTime;
    private volatile @Nullable Thread runner;
    private volatile @Nullable GroupWork current;

    GroupConsumer(
            PenstockClient client,
            Function<ReceiveSocket.Repeater, ReceiveSocket> connect,
            String group,
            MessageHandler handler,
            ConsumeOptions options,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.client = client;
        this.connect = connect;
        this.group = group;
        this.handler = handler;
        this.options = options;
        this.health = new ConsumerHealth(group, options.logsFaults(), Instant::now, ConsumeOptions.LOG::log);
        this.retries = new Retries(health.observing(options.onRetry()));
    }

    /**
     * Returns when it was stopped and has finished. An interrupt also stops it. Throws {@link PenstockException} for a
     * permanent fault, such as an unknown group.
     */
    @Override
    public void run() {
        runner = Thread.currentThread();
        try {
            consume();
            health.ended(null);
        } catch (RuntimeException | Error e) {
            health.ended(e);
            throw e;
        } finally {
            ended.countDown();
        }
    }

    private void consume() {
        while (true) {
            try {
                retries.answer(() -> client.groupAsync(group)).ifPresent(this::work);
                return;
            } catch (PenstockException e) {
                boolean wasDeleted = current != null && e.code().equals("UNKNOWN_GROUP");
                if (!wasDeleted || !options.awaitDeletedGroup()) {
                    throw e;
                }
                retries.pause(e);
            }
        }
    }

    private void work(GroupInfo settings) {
        options.onGroup().accept(settings);
        health.answered();
        GroupWork work = new GroupWork(client, connect, group, handler, options, health, nanoTime);
        current = work;
        // A stop that came before the last line has not seen this work.
        if (!retries.isOver()) {
            work.run(settings);
        }
    }

    /** Returns what the consumer is doing, for example for a health check. */
    public ConsumerState state() {
        return health.state();
    }

    /** Waits until the consumer, which another thread runs, has found its group, has met a fault, or has ended. */
    public ConsumerState awaitStart() throws InterruptedException {
        return health.awaitStart();
    }

    /** Makes {@link #run} end soon. Returns at once. */
    public void stop() {
        retries.end();
        GroupWork work = current;
        if (work != null) {
            work.stop();
        }
    }

    /** Stops the consumer, and waits until it has finished. Does not wait if a handler calls it. */
    @Override
    public void close() {
        stop();
        Thread caller = Thread.currentThread();
        GroupWork work = current;
        try {
            if (runner != null && !caller.equals(runner) && (work == null || !work.runsHandlersOn(caller))) {
                ended.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static Thread thread(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
