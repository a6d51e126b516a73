package dev.penstock.broker.engine.sinks;

import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.ApplyResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader task that keeps a {@link SinkRunner} for each active sink. Its methods hand their work to the loop. A change
 * of the leader loses nothing, because positions, leases and acknowledgements are replicated.
 */
public final class SinkTask implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SinkTask.class);

    private static final long LOOK_MILLIS = 1_000;

    /** A drain looks this often, which also gives a grant in flight the time to be released. */
    private static final long DRAIN_MILLIS = 50;

    /** A webhook may get the name of a deleted sink whose runner is still there. */
    private record Key(String group, Class<? extends SinkSpec.Mode> mode) {
        Key(SinkSpec spec) {
            this(spec.group(), spec.mode().getClass());
        }
    }

    private final SinkParts parts;
    private final LeaderView leader;
    private final SinkCatalog catalog;
    private final PushMemory memory;
    private final LargeEventTurn turn;
    private final ConnectionLimit connections;
    private final Map<Key, SinkRunner> runners = new LinkedHashMap<>();
    private final AtomicBoolean waking = new AtomicBoolean();
    private volatile boolean anyFollowsLog;
    private boolean draining;

    /** Makes the loop, or the thread of a sink. It drops tasks that come after its shutdown. */
    public static ScheduledExecutorService newThread(String name) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
        executor.setThreadFactory(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    /** @param maxBatches the most batches that all webhooks together have in flight */
    public SinkTask(SinkParts parts, LeaderView leader, SinkCatalog catalog, ResponseMemory memory, int maxBatches) {
        this.parts = parts;
        this.leader = leader;
        this.catalog = catalog;
        this.memory = new PushMemory(memory);
        this.turn = memory.turn();
        this.connections = new ConnectionLimit(maxBatches);
    }

    public void start() {
        Runnable changed = () -> parts.loop().execute(this::follow);
        leader.onChange(changed);
        catalog.onChange(changed);
        parts.state().onApplied(this::applied);
        parts.delivery().retries().onRetry(group -> parts.execute(group, () -> endPause(group)));
        ScheduledFuture<?> unused =
                parts.loop().scheduleWithFixedDelay(this::follow, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Sends nothing more until {@link #resume}, and releases the messages that are not sent yet. The future completes when
     * the batches in flight are settled, so that the next leader does not send them again.
     */
    public CompletableFuture<Void> drain() {
        CompletableFuture<Void> idle = new CompletableFuture<>();
        parts.loop().execute(() -> {
            draining = true;
            completeIfIdle(idle);
        });
        return idle;
    }

    private void completeIfIdle(CompletableFuture<Void> idle) {
        if (runners.isEmpty() || !draining) {
            idle.complete(null);
        } else {
            follow();
            ScheduledFuture<?> unused =
                    parts.loop().schedule(() -> completeIfIdle(idle), DRAIN_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    public void resume() {
        parts.loop().execute(() -> {
            draining = false;
            follow();
        });
    }

    /** The apply thread calls it. New events, a seek and a redrive all give the sinks that follow the log something to do. */
    private void applied(ApplyResult entry) {
        boolean mayConcern =
                !entry.grownStreams().isEmpty() || !entry.freedGroups().isEmpty();
        if (anyFollowsLog && mayConcern && waking.compareAndSet(false, true)) {
            parts.loop().execute(this::wake);
        }
    }

    private void wake() {
        waking.set(false);
        runners.forEach((key, runner) -> {
            if (runner instanceof LogRunner following) {
                SinkParts.run(key.group, following::step);
            }
        });
    }

    private SinkRunner newRunner(SinkSpec spec) {
        if (spec.mode() instanceof SinkSpec.Files) {
            return new ArchiveRunner(parts, catalog, spec, turn);
        }
        return spec.mode() instanceof SinkSpec.Batches
                ? new LogRunner(parts, catalog, spec, memory)
                : new LeaseRunner(parts, catalog, spec, memory, connections);
    }

    private void endPause(String group) {
        runners.keySet().stream()
                .filter(key -> key.group.equals(group))
                .map(runners::get)
                .forEach(SinkRunner::endPause);
        follow();
    }

    private void abortRequests() {
        for (SinkRunner runner : runners.values()) {
            if (runner instanceof LeaseRunner webhook) {
                webhook.leadershipLost();
            }
        }
    }

    private void follow() {
        try {
            LeaderView.Leadership leadership = leader.leadership();
            if (!leadership.leads()) {
                abortRequests();
            }
            Map<Key, SinkSpec> active = new LinkedHashMap<>();
            boolean sends = leadership.leads() && !parts.state().takeover().paused();
            catalog.active(sends).forEach(spec -> active.put(new Key(spec), spec));
            memory.shareAmong(active.size());
            connections.shareAmong(active.values().stream()
                    .filter(spec -> spec.mode() instanceof SinkSpec.Leased)
                    .toList());
            anyFollowsLog = active.values().stream().anyMatch(spec -> spec.mode() instanceof SinkSpec.Batches);
            if (draining) {
                active.clear();
            }
            active.forEach((key, spec) -> SinkParts.run(
                    key.group,
                    () -> runners.computeIfAbsent(key, absent -> newRunner(spec))
                            .follow(spec, leadership.term())));
            // A runner stays until it is idle, or else a sink that is resumed at once would exceed its concurrency.
            runners.entrySet()
                    .removeIf(one ->
                            !active.containsKey(one.getKey()) && one.getValue().stop(false));
        } catch (Refused replaced) {
            LOG.debug("Cannot read the sinks while the state is being replaced", replaced);
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Looking for sinks failed; it is tried again in {} ms", LOOK_MILLIS, e);
        }
    }

    @Override
    public void close() {
        parts.loop().execute(() -> runners.values().removeIf(runner -> runner.stop(true)));
        parts.loop().shutdown();
        try {
            if (!parts.loop().awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("The sinks did not stop within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
