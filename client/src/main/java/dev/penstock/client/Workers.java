package dev.penstock.client;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The threads that call a consumer's handler. One other thread starts, watches and ends them. */
final class Workers {

    /** A handler that has run for this long is not expected to be free soon. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A handler waits only while more failures than this are unreported, which limits the requests when everything fails. */
    private static final int UNREPORTED_FAILURES = 32;

    /** The longest wait for instant handlers, whose acknowledgements the next receive takes along. It is short, because one may turn slow. */
    private static final long FINISH_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final String name;
    private final MessageHandler handler;
    private final ConsumeOptions options;
    private final Leases leases;
    private final LastDeliveries lastDeliveries;
    private final LongSupplier nanoTime;
    private final Consumer<Throwable> onFailure;
    private final ReceiveSizer sizer = new ReceiveSizer();
    private final Set<Worker> all = ConcurrentHashMap.newKeySet();
    private final AtomicInteger occupied = new AtomicInteger();
    private volatile int stalled;
    private volatile @Nullable Thread awaitingIdle;

    /** @param onFailure gets what must end the consumer */
    Workers(
            String name,
            MessageHandler handler,
            ConsumeOptions options,
            Leases leases,
            LastDeliveries lastDeliveries,
            LongSupplier nanoTime,
            Consumer<Throwable> onFailure) {
        this.name = name;
        this.handler = new WrappedHandler(handler, options.around());
        this.options = options;
        this.leases = leases;
        this.lastDeliveries = lastDeliveries;
        this.nanoTime = nanoTime;
        this.onFailure = onFailure;
    }

    void start(GroupWork.Inbox inbox) {
        Worker worker = new Worker(inbox);
        all.add(worker);
        worker.thread.start();
    }

    /** Returns the number of messages that they can begin soon. */
    int demand(int batch) {
        return sizer.size(options.concurrency() - occupied.get(), options.concurrency() - stalled, batch);
    }

    int credit(int batch) {
        return sizer.credit(options.concurrency() - stalled, batch);
    }

    boolean areQuick() {
        return sizer.isQuick();
    }

    boolean areInstant() {
        return sizer.isInstant(options.concurrency() - stalled);
    }

    /** Gives the running handlers a moment to end, and returns whether they have. One thread at a time. */
    boolean awaitIdle() {
        awaitingIdle = Thread.currentThread();
        long endNanos = System.nanoTime() + FINISH_NANOS;
        while (occupied.get() > stalled && endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
        awaitingIdle = null;
        return occupied.get() <= stalled;
    }

    /** Notes that one of them has taken a lane. */
    void occupy() {
        occupied.incrementAndGet();
    }

    boolean includes(Thread thread) {
        return all.stream().anyMatch(worker -> worker.thread.equals(thread));
    }

    /** Applies the time limits. */
    void watch() {
        long nowNanos = nanoTime.getAsLong();
        leases.releaseOverdue();
        int found = 0;
        for (Worker worker : all) {
            Call call = worker.call;
            if (call != null) {
                found += call.ageNanos(nowNanos) >= STALLED_NANOS ? 1 : 0;
                worker.watch(call, nowNanos);
            }
        }
        stalled = found;
    }

    /** Returns whether all have ended within this time. */
    boolean awaitEnd(long nanos) throws InterruptedException {
        long endNanos = System.nanoTime() + nanos;
        for (Worker worker : all) {
            TimeUnit.NANOSECONDS.timedJoin(worker.thread, endNanos - System.nanoTime());
        }
        return all.isEmpty();
    }

    /** Interrupts the handlers that still run, and gives up those that do not end then. */
    void cutOff() throws InterruptedException {
        for (Worker worker : all) {
            Call call = worker.call;
            if (call != null) {
                call.interrupt(Call.State.STOPPED, nanoTime.getAsLong());
            }
        }
        try {
            boolean unused = awaitEnd(Call.GRACE_NANOS);
        } finally {
            for (Worker worker : all) {
                Call call = worker.call;
                if (call != null && call.end() != Call.State.OVER) {
                    leases.forget(call.message());
                }
            }
        }
    }

    private void fail(Message message, Throwable error, FailedDelivery failure) {
        leases.fail(message.receipt(), failure);
        if (failure.request() == FailedDelivery.Request.RETRY_LATER) {
            return;
        }
        try {
            options.onError().accept(error, message);
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
        }
    }

    private TimeoutException timedOut() {
        return new TimeoutException("the handler took longer than its timeout of "
                + options.timeout().toMillis() + " ms");
    }

    private final class Worker {
        private final GroupWork.Inbox inbox;
        private final Thread thread;
        private volatile @Nullable Call call;

        /** Messages of its lane for which a last delivery has to wait. Guarded by this. */
        private int awaited;

        /** Whether another thread has taken its place. Only its own thread uses this. */
        private boolean isGivenUp;

        Worker(GroupWork.Inbox inbox) {
            this.inbox = inbox;
            this.thread = GroupConsumer.thread(name, this::work);
        }

        private void work() {
            try {
                for (Lane lane = inbox.next(); lane != null; lane = inbox.next()) {
                    setAwaited(lane.messages().size());
                    handle(lane);
                    if (isGivenUp) {
                        return;
                    }
                    leaveLane();
                }
            } catch (InterruptedException e) {
                onFailure.accept(Requests.interrupted(e));
            } catch (RuntimeException | Error e) {
                onFailure.accept(e);
            } finally {
                all.remove(this);
            }
        }

        private synchronized void setAwaited(int messages) {
            if (awaited > 0) {
                lastDeliveries.end(awaited);
            }
            awaited = messages;
        }

        private void leaveLane() {
            if (occupied.decrementAndGet() <= stalled) {
                LockSupport.unpark(awaitingIdle);
            }
            setAwaited(0);
        }

        /** Ends at a message that fails or cannot be begun, and releases those after it. */
        private void handle(Lane lane) throws InterruptedException {
            for (Message message : lane.messages()) {
                if (!inbox.begin(message) || !succeeds(message)) {
                    leases.release(lane.messages());
                    return;
                }
                if (lastDeliveries.isLast(message) && lane.messages().size() == 1) {
                    // The next handler may crash the process before a later request is sent.
                    leases.ackNow(message.receipt());
                } else if (lane.messages().size() > 1) {
                    leases.ackInOrder(message.receipt());
                } else if (lane.isAwaited()) {
                    leases.ackSoon(message.receipt());
                } else {
                    leases.ack(message.receipt());
                }
            }
        }

        private boolean succeeds(Message message) throws InterruptedException {
            Call begun = new Call(message, nanoTime.getAsLong());
            call = begun;
            Throwable error = null;
            try {
                handler.handle(message);
            } catch (Throwable e) {
                error = e;
            }
            Call.State state = begun.end();
            call = null;
            // Handlers often leave the interrupt status set, which would end the next request.
            boolean unused = Thread.interrupted();
            sizer.handled(begun.ageNanos(nanoTime.getAsLong()));
            isGivenUp = state == Call.State.OVER;
            // An interrupted handler may return without having done its work.
            if (isGivenUp || state == Call.State.STOPPED) {
                return false;
            }
            boolean isLate = state == Call.State.TIMED_OUT;
            error = isLate ? timedOut().initCause(error) : error;
            if (error != null) {
                // A handler can mistake its interruption for a reason to reject the message.
                fail(
                        message,
                        error,
                        isLate ? FailedDelivery.counted(message, error) : FailedDelivery.of(message, error));
                leases.awaitFailures(lastDeliveries.isLast(message) ? 0 : UNREPORTED_FAILURES);
            }
            return error == null;
        }

        private void watch(Call running, long nowNanos) {
            long ageNanos = running.ageNanos(nowNanos);
            synchronized (this) {
                if (running.equals(call)) {
                    lastDeliveries.running(ageNanos);
                }
            }
            if (!options.timeout().isZero() && ageNanos >= options.timeout().toNanos()) {
                running.interrupt(Call.State.TIMED_OUT, nowNanos);
            }
            if (running.ignoresTimeout(nowNanos) && running.end() != Call.State.OVER) {
                TimeoutException error = timedOut();
                error.setStackTrace(thread.getStackTrace());
                fail(running.message(), error, FailedDelivery.counted(running.message(), error));
                leaveLane();
                all.remove(this);
                start(inbox);
            }
        }
    }
}
