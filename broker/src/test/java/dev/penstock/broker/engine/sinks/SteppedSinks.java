package dev.penstock.broker.engine.sinks;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.broker.sim.VirtualScheduler;
import dev.penstock.storage.model.GroupState;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/** Groups over a log of their own, and a loop for the task of their sinks, in virtual time and without a thread. */
public class SteppedSinks {

    public final LocalLog log = new LocalLog();
    /** This is the budget of a node with a heap of 384 MiB. */
    public final ResponseMemory memory = new ResponseMemory(96 << 20, () -> {});

    public final SteppedGroups groups;
    public final Clock wallClock = clock();

    private long millis = 1_000;

    private final VirtualScheduler loop = new VirtualScheduler(() -> millis * 1_000_000);

    public SteppedSinks() {
        groups = new SteppedGroups(
                log,
                log,
                log,
                new BatchCache(1 << 20),
                new ReceiptHandles("secret"),
                Runnable::run,
                wallClock,
                10_000,
                () -> millis * 1_000_000);
    }

    /** Returns a task that is not started yet. */
    public final SinkTask newTask(
            SinkCatalog catalog, DoubleSupplier random, int maxBatches, Function<String, ExecutorService> threads) {
        SinkParts parts =
                new SinkParts(groups.service().delivery(), log, Long.MAX_VALUE, wallClock, random, loop, threads);
        return new SinkTask(parts, log, catalog, memory, maxBatches);
    }

    /** Returns a stand-in for the thread of a sink, whose tasks take turns with those of the loop. */
    public ExecutorService newThread() {
        return threadOn(loop);
    }

    static ExecutorService threadOn(Executor loop) {
        return new ForwardingThread(loop);
    }

    private static final class ForwardingThread extends AbstractExecutorService {
        private final Executor loop;

        ForwardingThread(Executor loop) {
            this.loop = loop;
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }

    public GroupState group(String name) {
        return groups.service().state(name).orElseThrow();
    }

    /** Lets time pass in steps, and does all that can be done. */
    public void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 500) {
            advance(500);
            run();
        }
    }

    /** Stores the exhausted messages as dead letters. */
    public void storeDeadLetters() {
        for (int i = 0; i < 4; i++) {
            try (DeadLetterTask task = new DeadLetterTask(
                    log,
                    log,
                    new VirtualScheduler(() -> 0),
                    memory.turn(),
                    log.leadership().term(),
                    () -> 0)) {
                task.tick();
            }
        }
    }

    /** Does all that can be done now. */
    public void run() {
        for (int i = 0; i < 20; i++) {
            while (loop.runOne()) {
                groups.round();
            }
            groups.round();
        }
    }

    public void advance(long more) {
        millis += more;
        log.advance(more);
    }

    /** Lets time pass in which no entry is proposed. */
    public void freeze(long more) {
        millis += more;
        log.advanceOnly(more);
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public ZoneOffset getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(millis);
            }
        };
    }
}
