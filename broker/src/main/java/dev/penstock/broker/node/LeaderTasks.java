package dev.penstock.broker.node;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.tasks.ExpiryTask;
import dev.penstock.broker.engine.tasks.LeaderTask;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.broker.features.backups.HistoryTask;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.features.deadletters.MoveTaskRunner;
import dev.penstock.broker.features.deadletters.ReplayedLetterTask;
import dev.penstock.broker.features.groups.OrderSwitchTask;
import dev.penstock.broker.features.sources.ExcludedColumnsTask;
import dev.penstock.broker.features.sources.NewSourceTask;
import dev.penstock.broker.features.sources.SourceReaders;
import dev.penstock.broker.features.streams.DiskShareInputs;
import dev.penstock.broker.features.streams.DiskShareTask;
import dev.penstock.broker.features.streams.RetentionTask;
import dev.penstock.broker.features.streams.VersionRetentionTask;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.ApplyResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the leader tasks and the readers of the sources when this node becomes a ready leader, and ends them with its term;
 * a new term is a new start. All starts and stops happen on one thread, in the order of the changes.
 */
public final class LeaderTasks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderTasks.class);
    private static final long NO_TERM = -1;

    private final CommandSubmitter submitter;
    private final LeaderView leader;
    private final AppliedState state;
    private final SourceReaders sources;
    private final LargeEventTurn turn;
    private final ScheduledExecutorService scheduler = scheduler();
    private volatile List<LeaderTask> tasks = List.of();
    private volatile DiskShareInputs diskShares = DiskShareInputs.NONE;
    private volatile String cluster = "";
    private final List<RepeatedProposal.Task> further = new CopyOnWriteArrayList<>();
    private long runningTerm = NO_TERM;
    /** The tasks' term. Scheduler thread only. */
    private @Nullable DeadLetterTask deadLetters;

    public LeaderTasks(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            SourceReaders sources,
            LargeEventTurn turn) {
        this.submitter = submitter;
        this.leader = leader;
        this.state = state;
        this.sources = sources;
        this.turn = turn;
    }

    /** Adds a task that keeps no state of a term. Call it before the start. */
    public void add(RepeatedProposal.Task task) {
        further.add(task);
    }

    /** After its shutdown it drops resting tasks, and those that entries still wake. */
    private static ScheduledExecutorService scheduler() {
        ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    Thread thread = new Thread(task, "penstock-leader-tasks");
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return scheduler;
    }

    public void start(String clusterId, DiskShareInputs inputs) {
        cluster = clusterId;
        diskShares = inputs;
        leader.onChange(this::changed);
        state.onApplied(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {
                tasks.forEach(LeaderTask::applied);
                if (applied.exhausted()) {
                    schedule(LeaderTasks.this::storeDeadLetters);
                }
                for (Reply reply : applied.replies()) {
                    if (reply instanceof Reply.SourcesChanged) {
                        changed();
                        return;
                    }
                }
            }

            @Override
            public void replaced() {
                changed();
            }
        });
        changed();
    }

    private void storeDeadLetters() {
        if (deadLetters != null) {
            deadLetters.tick();
        }
    }

    private void changed() {
        schedule(this::follow);
    }

    private synchronized void schedule(Runnable task) {
        if (!scheduler.isShutdown()) {
            scheduler.execute(task);
        }
    }

    /** Completes when the sources are read as the log names them, and what was read otherwise is stored. */
    public synchronized CompletableFuture<Void> followed() {
        return scheduler.isShutdown()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(this::follow, scheduler).thenCompose(followed -> sources.settled());
    }

    @Override
    public void close() {
        synchronized (this) {
            scheduler.execute(this::stop);
            scheduler.shutdown();
        }
        try {
            if (!scheduler.awaitTermination(3, TimeUnit.SECONDS)) {
                LOG.warn("Leader tasks did not end within 3 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow() {
        LeaderView.Leadership now = leader.leadership();
        if (!now.leads() || now.term() != runningTerm) {
            stop();
            if (now.leads()) {
                begin(now.term());
            }
        }
        if (now.leads()) {
            try {
                sources.follow(now.term());
            } catch (Refused replaced) {
                LOG.debug(
                        "No state to read the sources from: it is being replaced; the end of that is reported",
                        replaced);
            }
        }
    }

    private void begin(long term) {
        LOG.info("Leading in term {}: leader tasks start", term);
        runningTerm = term;
        DeadLetterTask dead = new DeadLetterTask(submitter, state, scheduler, turn, term, System::nanoTime);
        deadLetters = dead;
        List<LeaderTask> own = List.of(
                new RepeatedProposal(new HistoryTask(cluster, state), submitter, state, scheduler, term),
                new RepeatedProposal(new NewSourceTask(state.formedAtLevel()), submitter, state, scheduler, term),
                new RepeatedProposal(new ExcludedColumnsTask(sources), submitter, state, scheduler, term),
                new RepeatedProposal(new ExpiryTask(), submitter, state, scheduler, term),
                new RepeatedProposal(new RetentionTask(), submitter, state, scheduler, term),
                new RepeatedProposal(new VersionRetentionTask(), submitter, state, scheduler, term),
                new RepeatedProposal(new DiskShareTask(diskShares), submitter, state, scheduler, term),
                dead,
                new RepeatedProposal(new ReplayedLetterTask(turn, System::nanoTime), submitter, state, scheduler, term),
                new RepeatedProposal(new OrderSwitchTask(turn), submitter, state, scheduler, term),
                new RepeatedProposal(new MoveTaskRunner(), submitter, state, scheduler, term));
        tasks = Stream.concat(
                        own.stream(),
                        further.stream().map(task -> new RepeatedProposal(task, submitter, state, scheduler, term)))
                .toList();
    }

    private void stop() {
        if (runningTerm == NO_TERM) {
            return;
        }
        LOG.info("No longer leading in term {}: leader tasks end", runningTerm);
        runningTerm = NO_TERM;
        sources.abort();
        List<AutoCloseable> running = new ArrayList<>(tasks);
        running.addAll(sources.take());
        tasks = List.of();
        for (AutoCloseable task : running) {
            try {
                task.close();
            } catch (Exception e) {
                LOG.warn("A task did not end in order", e);
            }
        }
    }
}
