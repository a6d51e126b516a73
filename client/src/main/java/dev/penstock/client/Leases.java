package dev.penstock.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Messages of a consumer. Extends their leases until they are acknowledged or released. Thread-safe. */
final class Leases {

    /** Time limit for requests after the end. Messages that were not released are delivered again after their lease. */
    private static final long CLOSE_SECONDS = 5;

    private static final int MAX_RECEIPTS = 10_000;

    /** Longest wait of an acknowledgement for a receive that takes it along. */
    private static final long LINGER_MILLIS = 100;

    /** The same for instant handlers, whose next receive is late only if the machine is busy. A request of its own would make that worse. */
    private static final long INSTANT_LINGER_MILLIS = 250;

    /** Longest wait of a lane's acknowledgement for the rest of its batch. It is short, because other consumers may be waiting for the row. */
    private static final long GATHER_MILLIS = 10;

    /** A long poll that takes longer may be stuck, so its acknowledgements are repeated in a request of their own. */
    private static final long UNCONFIRMED_MILLIS = 1_000;

    /** A message that no handler has begun by then goes to other consumers. It is twice the work of two receives. */
    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Received NOTHING = new Received(List.of(), List.of(), 0, 0, List.of());

    private final PenstockClient client;
    private final String group;
    private final Duration length;
    private final Retries retries;
    private final Consumer<Message> onLost;
    private final LongSupplier nanoTime;
    private final Nacks nacks;
    private final OrderedAcks inOrder;
    private final BlockingQueue<String> unwanted = new LinkedBlockingQueue<>();
    private final Map<String, Held> held = new ConcurrentHashMap<>();

    /**
     * @param certainUntilNanos the lease does not run out before this time
     * @param isTaken set by the first that begins or releases the message
     */
    private record Held(Message message, long receivedNanos, long certainUntilNanos, AtomicBoolean isTaken) {
        boolean take() {
            return isTaken.compareAndSet(false, true);
        }
    }

    /** Acknowledgements that other threads are sending. Their leases are extended too, because the connection may be dead. */
    private final Queue<List<String>> carried = new ConcurrentLinkedQueue<>();

    /** Receipts that are to be acknowledged. Guarded by this, as are the next three fields. */
    private final List<String> finished = new ArrayList<>();

    private long firstFinishedNanos;
    private boolean isScheduled;
    private long lingerMillis;

    /** One thread, so that messages which finish during a request are acknowledged together by the next one. */
    private final ScheduledThreadPoolExecutor requests = new ScheduledThreadPoolExecutor(
            1, task -> GroupConsumer.thread("penstock-leases", task), new ThreadPoolExecutor.DiscardPolicy());

    /** @param onLost called for each message whose lease cannot be extended */
    Leases(
            PenstockClient client,
            String group,
            Duration length,
            Retries retries,
            Consumer<Message> onLost,
            LongSupplier nanoTime) {
        this.client = client;
        this.group = group;
        this.length = length;
        this.retries = retries;
        this.onLost = onLost;
        this.nanoTime = nanoTime;
        this.nacks = new Nacks(requests, this::nack);
        this.inOrder = new OrderedAcks(requests, this::acknowledge);
        requests.setRemoveOnCancelPolicy(true);
        requests.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        // Three times within a lease, so that one attempt may fail.
        long pause = length.toMillis() / 3 + 1;
        ScheduledFuture<?> unused = requests.scheduleWithFixedDelay(this::extend, pause, pause, TimeUnit.MILLISECONDS);
    }

    /** Returns the options of a receive whose messages get leases of this length. */
    ReceiveOptions options(int max, Duration wait) {
        return ReceiveOptions.upTo(max).waiting(wait).visibleAfter(length);
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    private void hold(List<Message> messages) {
        // A node sends no message that has less than half of its lease left.
        long untilNanos = System.nanoTime() + length.toNanos() / 2;
        long nowNanos = nanoTime.getAsLong();
        messages.forEach(
                message -> held.put(message.receipt(), new Held(message, nowNanos, untilNanos, new AtomicBoolean())));
    }

    /**
     * Takes a message for a handler. Returns false if it was released, or its lease is known to be lost.
     *
     * @param certainly also refuses a lease that may have run out unnoticed, because no node has confirmed its extension
     */
    boolean begin(Message message, boolean certainly) {
        Held lease = held.get(message.receipt());
        return lease != null && (!certainly || lease.certainUntilNanos - System.nanoTime() > 0) && lease.take();
    }

    /** Lets a lease run out, because its handler may still be working. */
    void forget(Message message) {
        held.remove(message.receipt());
    }

    /** If a later change of a row were acknowledged and an earlier one not, that one would come again and be the last. */
    void ackInOrder(String receipt) {
        inOrder.add(receipt);
    }

    /** For the only message of a lane, which can overtake nothing. It goes with the next receive unless that has left already. */
    synchronized void ackSoon(String receipt) {
        if (inOrder.isGathering()) {
            ack(receipt);
        } else {
            ackInOrder(receipt);
        }
    }

    /** Sends the acknowledgements of lanes, and later ones at once. Returns whether there were any since the last call. */
    synchronized boolean flushInOrder() {
        return inOrder.flush();
    }

    /** Releases those of the messages that no handler has begun, uncounted. */
    void release(List<Message> messages) {
        List<String> receipts = new ArrayList<>();
        for (Message message : messages) {
            Held lease = held.get(message.receipt());
            if (lease != null && lease.take()) {
                held.remove(message.receipt());
                receipts.add(message.receipt());
            }
        }
        if (unwanted.addAll(receipts)) {
            requests.execute(this::sendReleases);
        }
    }

    private void sendReleases() {
        List<String> receipts = new ArrayList<>();
        if (unwanted.drainTo(receipts, MAX_RECEIPTS) > 0) {
            attempt(() -> client.releaseAsync(group, receipts));
        }
    }

    void releaseOverdue() {
        releaseWaiting(BEGIN_NANOS);
    }

    /** Releases the messages that have waited for a handler for at least this time. */
    void releaseWaiting(long nanos) {
        long nowNanos = nanoTime.getAsLong();
        release(held.values().stream()
                .filter(lease -> nowNanos - lease.receivedNanos >= nanos)
                .map(Held::message)
                .toList());
    }

    /** Acknowledges a message, and waits for the response. */
    void ackNow(String receipt) {
        List<String> acks = List.of(receipt);
        carried.add(acks);
        held.remove(receipt);
        if (attempt(() -> client.ackAsync(group, acks)).isEmpty()) {
            ack(receipt);
        }
        carried.remove(acks);
    }

    synchronized void ack(String receipt) {
        if (finished.isEmpty()) {
            firstFinishedNanos = System.nanoTime();
        }
        finished.add(receipt);
        if (!isScheduled) {
            schedule(lingerNanos());
        }
    }

    /** Lets acknowledgements wait for the next receive, which saves them a request of their own. */
    synchronized void expectReceive(boolean areHandlersInstant) {
        lingerMillis = areHandlersInstant ? INSTANT_LINGER_MILLIS : LINGER_MILLIS;
        inOrder.gather(areHandlersInstant ? INSTANT_LINGER_MILLIS : GATHER_MILLIS);
    }

    private synchronized long lingerNanos() {
        return firstFinishedNanos + TimeUnit.MILLISECONDS.toNanos(lingerMillis) - System.nanoTime();
    }

    private synchronized void schedule(long nanos) {
        isScheduled = true;
        ScheduledFuture<?> unused = requests.schedule(this::acknowledgeIfDue, nanos, TimeUnit.NANOSECONDS);
    }

    private void acknowledgeIfDue() {
        synchronized (this) {
            isScheduled = false;
            if (finished.isEmpty()) {
                return;
            }
            if (lingerNanos() > 0) {
                schedule(lingerNanos());
                return;
            }
        }
        acknowledge();
    }

    /** Acknowledges the messages finished so far. Not in a loop: leases have to be extended between two requests. */
    private void acknowledge() {
        acknowledge(takeFinished(Integer.MAX_VALUE));
    }

    private void acknowledge(List<String> receipts) {
        receipts.forEach(held::remove);
        for (int from = 0; from < receipts.size(); from += MAX_RECEIPTS) {
            List<String> some = receipts.subList(from, Math.min(receipts.size(), from + MAX_RECEIPTS));
            attempt(() -> client.ackAsync(group, some));
        }
    }

    /** Sends the oldest acknowledgements with a receive. If that is given up, they are sent again, and it yields no messages. */
    CompletableFuture<Received> carry(ReceiveSocket socket, ReceiveOptions wanted) {
        return carry(socket, wanted, List.of());
    }

    /** Does the same for a consumer's only receive, which also takes the acknowledgements of lanes. It must not wait for a row whose
     * handler still runs, while it keeps the acknowledgement of that row from leaving. */
    CompletableFuture<Received> carryAll(ReceiveSocket socket, ReceiveOptions wanted, boolean areHandlersIdle) {
        List<String> ofLanes;
        synchronized (this) {
            ofLanes = inOrder.carry(socket.largestMax());
            inOrder.flush();
        }
        ofLanes.forEach(held::remove);
        CompletableFuture<Received> response =
                carry(socket, areHandlersIdle || ofLanes.isEmpty() ? wanted : wanted.waiting(Duration.ZERO), ofLanes);
        if (!areHandlersIdle) {
            stopLingering();
        }
        return response;
    }

    private CompletableFuture<Received> carry(ReceiveSocket socket, ReceiveOptions wanted, List<String> ofLanes) {
        List<String> others = takeFinished(socket.largestMax() - ofLanes.size());
        List<String> acks = new ArrayList<>(ofLanes);
        acks.addAll(others);
        carried.add(acks);
        return socket.receive(wanted.acking(CompactForm.ranges(acks))).handle((received, failure) -> {
            carried.remove(acks);
            if (!ofLanes.isEmpty()) {
                inOrder.carried(received == null ? ofLanes : List.of());
            }
            if (received == null) {
                others.forEach(this::ack);
                return NOTHING;
            }
            hold(received.messages());
            return received;
        });
    }

    /**
     * Makes a receive that may wait, with the acknowledgements so far. Later ones cannot wait for its end.
     *
     * @param receive returns nothing if it was given up
     */
    Received poll(Function<List<String>, Optional<Received>> receive) {
        List<String> acks = endLinger();
        Runnable repeat = () -> acks.forEach(this::ack);
        ScheduledFuture<?> overdue =
                requests.schedule(repeat, Math.min(UNCONFIRMED_MILLIS, length.toMillis() / 3), TimeUnit.MILLISECONDS);
        Optional<Received> received = Optional.empty();
        try {
            received = receive.apply(acks);
        } finally {
            if (overdue.cancel(false) && received.isEmpty()) {
                repeat.run();
            }
        }
        received.map(Received::messages).ifPresent(this::hold);
        return received.orElse(NOTHING);
    }

    private synchronized List<String> endLinger() {
        List<String> acks = lingerMillis > 0 ? takeFinished(MAX_RECEIPTS) : List.of();
        stopLingering();
        return acks;
    }

    private synchronized void stopLingering() {
        lingerMillis = 0;
        if (isScheduled) {
            schedule(0);
        }
    }

    private synchronized List<String> takeFinished(int max) {
        List<String> oldest = finished.subList(0, Math.min(max, finished.size()));
        List<String> taken = List.copyOf(oldest);
        oldest.clear();
        taken.forEach(held::remove);
        return taken;
    }

    /** Reports a delivery that has not succeeded. Does not wait for the response. */
    void fail(String receipt, FailedDelivery failure) {
        held.remove(receipt);
        nacks.add(receipt, failure);
    }

    /** Waits until no more than this many failures are unreported. */
    void awaitFailures(int count) throws InterruptedException {
        nacks.awaitAtMost(count);
    }

    /** Makes all first attempts at once. */
    private void nack(Map<FailedDelivery, List<String>> failed) {
        Map<FailedDelivery, CompletableFuture<Settled>> sent = new LinkedHashMap<>();
        failed.forEach((failure, receipts) -> sent.put(failure, client.failAsync(group, receipts, failure)));
        failed.forEach((failure, receipts) -> {
            Optional<Settled> response = attempt(() -> Optional.ofNullable(sent.remove(failure))
                    .orElseGet(() -> client.failAsync(group, receipts, failure)));
            // A group without dead letters refuses a rejection. The message must still keep its
            // reason.
            if (response.isEmpty() && failure.request() != FailedDelivery.Request.NACK) {
                attempt(() -> client.failAsync(group, receipts, failure.asNack()));
            }
        });
    }

    private void extend() {
        List<String> receipts = Stream.concat(
                        held.keySet().stream(), carried.stream().flatMap(List::stream))
                .limit(MAX_RECEIPTS)
                .toList();
        if (receipts.isEmpty()) {
            return;
        }
        long untilNanos = System.nanoTime() + length.toNanos();
        List<ItemResult> results = attempt(() -> client.extendAsync(group, receipts, length))
                .map(Settled::results)
                .orElse(List.of());
        List<Message> lost = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).ok()) {
                held.computeIfPresent(
                        receipts.get(i),
                        (receipt, lease) -> new Held(lease.message, lease.receivedNanos, untilNanos, lease.isTaken));
            } else {
                Optional.ofNullable(held.remove(receipts.get(i))).ifPresent(lease -> lost.add(lease.message));
            }
        }
        // Only after all are removed, so that no handler starts for one of them while the observer runs.
        lost.forEach(onLost);
    }

    /** Ignores permanent faults, such as a deleted group: the next receive fails too, and reports them. */
    private Optional<Settled> attempt(Supplier<CompletableFuture<Settled>> request) {
        try {
            return retries.answer(request);
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Sends the last acknowledgements, and releases all other messages uncounted. */
    void close() {
        inOrder.flush();
        requests.execute(() -> {
            acknowledge();
            List<String> left = held.keySet().stream().limit(MAX_RECEIPTS).toList();
            if (!left.isEmpty()) {
                attempt(() -> client.releaseAsync(group, left));
            }
        });
        requests.shutdown();
        try {
            boolean unused = requests.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            retries.end();
            nacks.close();
        }
    }
}
