package dev.penstock.broker.features.replay;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the active replays while this node leads, one step of each in turn, and deletes their filled streams. It blocks. One thread. */
final class ReplayTask {

    private static final Logger LOG = LoggerFactory.getLogger(ReplayTask.class);

    private static final class Job {
        final ReplayRun run = new ReplayRun();

        @Nullable
        CompletableFuture<FillService.Begun> fill;
    }

    private final CommandSubmitter submitter;
    private final LeaderView leader;
    private final AppliedState state;
    private final Readers readers;
    private final LargeEventTurn turn;
    private final FillService fills;
    private final Map<Long, Job> jobs = new HashMap<>();
    private long term;

    /** Other threads read this. */
    private volatile boolean isBusy;

    ReplayTask(CommandSubmitter submitter, LeaderView leader, Readers readers, LargeEventTurn turn, FillService fills) {
        this.readers = readers;
        this.submitter = submitter;
        this.leader = leader;
        this.state = fills.state();
        this.turn = turn;
        this.fills = fills;
    }

    /** Returns whether the last round has found a replay, which an applied entry may let go on. Any thread may ask. */
    boolean isBusy() {
        return isBusy;
    }

    /** Returns whether another round should follow at once. */
    boolean round() {
        LeaderView.Leadership leadership = leader.leadership();
        List<Replay> active = List.of();
        List<StreamState> unused = List.of();
        if (leadership.leads()) {
            try (MachineView view = state.openView()) {
                active = view.replays().active();
                unused = ReplayFills.unused(view, active);
            } catch (Refused replaced) {
                return false;
            }
        }
        jobs.keySet()
                .retainAll(
                        leadership.term() == term
                                ? active.stream().map(Replay::id).toList()
                                : List.of());
        term = leadership.term();
        isBusy = !active.isEmpty();
        boolean hasMore = false;
        for (Replay replay : active) {
            hasMore |= step(replay.groupId(), replay.id());
        }
        for (StreamState stream : unused) {
            hasMore |= propose(new Command.DeleteStream(stream.id()));
        }
        return hasMore;
    }

    private boolean step(int groupId, long id) {
        List<ReplayRun.Next> planned = new ArrayList<>();
        try {
            turn.run(() -> {}, () -> {
                try (MachineView view = state.openView()) {
                    view.replays()
                            .newest(groupId)
                            .filter(replay -> replay.id() == id && replay.isActive())
                            .ifPresent(replay -> planned.add(next(view, replay)));
                }
            });
        } catch (Refused temporary) {
            return false;
        }
        return planned.stream()
                .anyMatch(next -> next.command().map(this::propose).orElse(next.hasMore()));
    }

    private ReplayRun.Next next(MachineView view, Replay replay) {
        Job job = jobs.computeIfAbsent(replay.id(), _ -> new Job());
        try {
            if (!replay.isRunning() && ReplayFills.isNeeded(replay)) {
                watchFill(view, replay, job);
            }
            return job.run.next(view, replay);
        } catch (Refused refused) {
            // A step that was given up may have noted some of its events.
            jobs.remove(replay.id());
            if (refused.code().temporary()) {
                throw refused;
            }
            return ReplayRun.Next.of(end(view, replay, refused));
        } catch (RuntimeException e) {
            LOG.error("The replay {} has failed", replay.id(), ForeignText.forLog(e));
            Refused internal =
                    new Refused(ErrorCode.INTERNAL, "the leader cannot read the range, and has logged the cause");
            return ReplayRun.Next.of(end(view, replay, internal));
        }
    }

    /** A request that waits for the counts is refused when the fill has trouble. Otherwise the fill is tried for ever. */
    private void watchFill(MachineView view, Replay replay, Job job) {
        Optional<StreamState> filled = ReplayFills.streamOf(view, replay);
        Optional<Failure> trouble = filled.flatMap(fills.task()::failure);
        if (trouble.isPresent() && !replay.request().isDecided()) {
            throw new Refused(ErrorCode.FILL_REFUSED, trouble.get());
        }
        if (filled.isEmpty() && job.fill == null) {
            ReplayFills.Wanted wanted = ReplayFills.wanted(view, replay);
            job.fill = readers.read(() -> fills.originOf(wanted.sink()))
                    .thenCompose(origin -> fills.begin(origin, wanted.label(), wanted.start(), wanted.until()));
        } else if (filled.isEmpty() && job.fill != null && job.fill.isDone()) {
            if (CommandExecutor.await(job.fill).logIndex() <= view.appliedIndex()) {
                throw new Refused(
                        ErrorCode.FILL_REFUSED, "the filled stream of the replay was deleted; begin it again");
            }
        }
    }

    /** It counts as refused as long as its request has had no response. */
    private static Command end(MachineView view, Replay replay, Refused why) {
        Replay.State state = ReplayService.isUnderWay(view, replay) ? Replay.State.FAILED : Replay.State.UNSTARTED;
        return new ReplayCommand.EndReplay(
                replay.groupId(),
                replay.id(),
                new Replay.Status(state, why.code().name(), why.failure()));
    }

    /** Returns whether it was applied. Otherwise the next look at the state shows what is due. */
    private boolean propose(Command command) {
        try {
            Reply reply = CommandExecutor.await(submitter.submit(List.of(command), term))
                    .replies()
                    .getFirst();
            if (reply instanceof Reply.Rejected && command instanceof ReplayCommand.PlanReplay plan) {
                jobs.remove(plan.id());
            }
            return !(reply instanceof Reply.Rejected);
        } catch (Refused undecided) {
            return false;
        }
    }
}
