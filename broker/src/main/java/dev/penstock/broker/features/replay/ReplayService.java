package dev.penstock.broker.features.replay;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayOutcomes;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins, lists and cancels the replays of groups. Thread-safe, never blocks; on the leader. Futures complete exceptionally with
 * {@link Refused} only.
 */
public final class ReplayService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplayService.class);
    private static final long LOOK_MILLIS = 1_000;

    /** An applied entry wakes the task after this time, so that a busy cluster does not keep it awake. */
    private static final long WAKE_MILLIS = 5;

    /** What to do about rows of the range that have changed since. */
    public enum ChangedRows {
        /** Repeat the range and nothing else. */
        RANGE_ONLY,
        /** Also repeat the later changes of these rows, so that a consumer that keeps rows ends with the present. */
        TO_PRESENT
    }

    public enum State {
        /** The result of a dry run, which is not stored. */
        PLANNED,
        /** Its events are being read from an archive, or counted. */
        FILLING,
        RUNNING,
        DONE,
        CANCELLED,
        FAILED
    }

    /**
     * @param until {@link StartPosition.Latest} for what is stored now
     * @param archive the name of an archive sink; if it is empty, the stream's archive serves what the log has lost
     */
    public record Request(
            StartPosition start,
            StartPosition until,
            Optional<String> archive,
            Optional<ChangedRows> changedRows,
            boolean dryRun,
            EventFilter filter) {}

    /**
     * @param id empty for a dry run
     * @param start the first offset, as clients see it
     * @param until the offset after the range, as clients see it
     * @param events the events of the range that the group's filter and that of the request select
     * @param changedRows the rows of the range that had a later change when the replay began
     * @param changedRowsPartial whether that is a lower bound, because later changes that only an archive has were not read
     * @param sent the messages that the group has got, which with {@link ChangedRows#TO_PRESENT} can be more than {@code events}
     * @param settled those of them that are acknowledged, dead letters or discarded
     * @param outcomes empty for a replay that began at a feature level without these counts
     * @param failure why it has failed, or why a fill gets no further
     */
    public record Description(
            OptionalLong id,
            State state,
            long start,
            long until,
            ChangedRows way,
            long events,
            long changedRows,
            boolean changedRowsPartial,
            long sent,
            long settled,
            long startedWallMillis,
            Optional<Failure> failure,
            Optional<ReplayOutcomes> outcomes,
            List<String> warnings) {}

    /** @param logIndex of the change */
    public record Result(Description replay, long logIndex) {}

    /** A request that waits until its replay is under way, or has ended. */
    private record Waiting(Replay replay, long logIndex, CompletableFuture<Result> response) {}

    private final AppliedState state;
    private final LeaderView leader;
    private final CommandExecutor commands;
    private final Readers readers;
    private final FillService fills;
    private final ReplayTask task;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final ScheduledExecutorService thread = SinkTask.newThread("penstock-replays");

    public ReplayService(CommandSubmitter submitter, LeaderView leader, LargeEventTurn turn, FillService fills) {
        this.state = fills.state();
        this.leader = leader;
        this.commands = new CommandExecutor(submitter, leader);
        this.readers = new Readers(thread);
        this.fills = fills;
        this.task = new ReplayTask(submitter, leader, readers, turn, fills);
    }

    public void start() {
        state.onApplied(_ -> {
            if (task.isBusy()) {
                wake(WAKE_MILLIS);
            }
        });
        Future<?> unused = thread.scheduleWithFixedDelay(this::run, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * It reads the whole range and what follows it, so it can take minutes. A dry run is not refused for changed rows. A repeated request
     * finds its replay while that is active.
     */
    public CompletableFuture<Result> begin(String group, Request request) {
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return ReplayRequests.command(view, GroupCommandExecutor.named(view, group), request);
                    }
                })
                .thenCompose(begin -> commands.execute(begin, (index, reply) -> {
                    Replay replay = CommandExecutor.expect(Reply.ReplayChanged.class, reply)
                            .replay();
                    ReplayRequests.requireSame(group, replay, begin.request());
                    return new Waiting(replay, index, new CompletableFuture<>());
                }))
                .thenCompose(begun -> {
                    waiting.add(begun);
                    wake(0);
                    return begun.response;
                });
    }

    /** Returns the last replays of the group, the newest first. It reads the store, so call it on a reader's thread. */
    public List<Description> list(String group) {
        try (MachineView view = state.openView()) {
            return listed(view, GroupCommandExecutor.named(view, group)).stream()
                    .map(replay -> described(view, replay))
                    .toList();
        }
    }

    private static List<Replay> listed(MachineView view, GroupState group) {
        return view.replays().of(group.id()).stream()
                .filter(replay -> replay.state() != Replay.State.UNSTARTED)
                .toList();
    }

    /** Leaves a replay that has ended as it is. Safe to repeat. */
    public CompletableFuture<Result> cancel(String group, long id) {
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        int groupId = find(view, group, id).groupId();
                        return new ReplayCommand.EndReplay(groupId, id, Replay.Status.of(Replay.State.CANCELLED));
                    }
                })
                .thenCompose(end -> commands.execute(end, (index, reply) -> {
                    CommandExecutor.expect(Reply.ReplayChanged.class, reply);
                    return index;
                }))
                .thenCompose(index -> readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return new Result(described(view, find(view, group, id)), index);
                    }
                }));
    }

    private static Replay find(MachineView view, String group, long id) {
        return listed(view, GroupCommandExecutor.named(view, group)).stream()
                .filter(replay -> replay.id() == id)
                .findFirst()
                .orElseThrow(() -> new Refused(ErrorCode.NOT_FOUND, "group '" + group + "' has no replay " + id));
    }

    /** Requests share the thread, and get their turn between two rounds. */
    private void wake(long afterMillis) {
        try {
            if (isWoken.compareAndSet(false, true)) {
                Future<?> unused = thread.schedule(this::run, afterMillis, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException stopping) {
            refuseWaiting();
        }
    }

    private void run() {
        isWoken.set(false);
        RepeatedTask.run(() -> {
            boolean hasMore = task.round();
            waiting.removeIf(this::respond);
            if (hasMore) {
                wake(0);
            }
        });
    }

    /** Returns whether the request has got its response. */
    private boolean respond(Waiting request) {
        try (MachineView view = state.openView()) {
            Replay replay = view.replays().of(request.replay.groupId()).stream()
                    .filter(found -> found.id() == request.replay.id()
                            && leader.leadership().leads())
                    .findFirst()
                    .orElseThrow(ReplayService::undecided);
            if (replay.state() == Replay.State.PREPARING && !isUnderWay(view, replay)) {
                return false;
            }
            ReplayRequests.requireAccepted(replay);
            request.response.complete(new Result(described(view, replay), request.logIndex));
        } catch (Refused refused) {
            request.response.completeExceptionally(refused.withLogIndex(request.logIndex));
        }
        return true;
    }

    private static Refused undecided() {
        return new Refused(
                ErrorCode.OUTCOME_UNKNOWN, "the leader or the group has changed meanwhile; repeat the request");
    }

    /** Returns whether nothing can refuse the request any more. */
    static boolean isUnderWay(MachineView view, Replay replay) {
        return replay.isRunning()
                || (replay.request().isDecided()
                        && ReplayFills.streamOf(view, replay).isPresent());
    }

    private Description described(MachineView view, Replay replay) {
        Optional<StreamState> filled =
                replay.state() == Replay.State.PREPARING ? ReplayFills.streamOf(view, replay) : Optional.empty();
        Optional<Fill> fill = filled.flatMap(view::fill);
        Numbering numbering =
                view.numbering(view.group(replay.groupId()).orElseThrow().streamId());
        Replay.Range range = replay.range();
        return new Description(
                replay.state() == Replay.State.UNSTARTED ? OptionalLong.empty() : OptionalLong.of(replay.id()),
                switch (replay.state()) {
                    case UNSTARTED -> State.PLANNED;
                    case PREPARING -> State.FILLING;
                    case RUNNING -> State.RUNNING;
                    case DONE -> State.DONE;
                    case CANCELLED -> State.CANCELLED;
                    case FAILED -> State.FAILED;
                },
                numbering.shown(
                        range.from() >= 0 ? range.from() : fill.map(Fill::from).orElse(0L)),
                numbering.shown(
                        range.to() >= 0 ? range.to() : fill.map(Fill::to).orElse(range.logFrom())),
                replay.request().way() == Replay.Way.TO_PRESENT ? ChangedRows.TO_PRESENT : ChangedRows.RANGE_ONLY,
                range.events(),
                range.changedRows(),
                !replay.reachesPresent() && range.to() < range.logFrom(),
                replay.progress().sent(),
                replay.progress().settled(),
                replay.startedWallMillis(),
                filled.flatMap(fills.task()::failure)
                        .or(() -> Optional.of(replay.status().failure()).filter(failure -> !failure.isEmpty())),
                view.replays().outcomes(replay),
                ReplayWarnings.of(view, replay));
    }

    private void refuseWaiting() {
        waiting.forEach(request -> request.response.completeExceptionally(undecided()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("The replays did not stop within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        refuseWaiting();
    }
}
