package dev.penstock.broker.features.replay;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.EventChoice;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides what one leader does next for one replay, once its fill has begun. It reads the applied state and changes nothing. One thread. */
final class ReplayRun {

    /**
     * @param command what to propose
     * @param hasMore whether to ask again at once although there is no command
     */
    record Next(Optional<Command> command, boolean hasMore) {

        static final Next WAIT = new Next(Optional.empty(), false);
        static final Next READ_ON = new Next(Optional.empty(), true);

        static Next of(Command command) {
            return new Next(Optional.of(command), false);
        }
    }

    /** It keeps only the last batch, because a survey must not evict those that consumers need. */
    private final BatchCache batches = new BatchCache(0);

    private final CompiledFilters filters = new CompiledFilters();
    private @Nullable EventChoice choice;
    private @Nullable ReplaySurvey survey;
    private @Nullable ReplayFeeder feeder;

    /** Throws {@link Refused} if the replay cannot go on. */
    Next next(MachineView view, Replay replay) {
        GroupState group = view.group(replay.groupId()).orElseThrow();
        GroupFilter filter = filters.of(group)
                .orElseThrow(() -> new Refused(ErrorCode.NOT_READY, "this node cannot read the filter of the group"));
        if (!replay.isRunning()) {
            return prepare(view, group, filter, replay);
        }
        survey = null;
        feeder = feeder == null || feeder.isOutdated(replay, group) ? new ReplayFeeder(replay) : feeder;
        ReplayLog log = log(view, group, filter, replay);
        return feeder.recall(log) ? Next.READ_ON : new Next(feeder.next(log), false);
    }

    private ReplayLog log(MachineView view, GroupState group, GroupFilter filter, Replay replay) {
        choice = choice == null ? new EventChoice(replay.request().filter()) : choice;
        return new ReplayLog(view, group, filter.withoutDiscards(), replay, batches, choice);
    }

    private Next prepare(MachineView view, GroupState group, GroupFilter filter, Replay replay) {
        if (survey == null) {
            Optional<Replay> resolved = resolved(view, replay);
            if (resolved.isEmpty()) {
                return Next.WAIT;
            }
            survey = new ReplaySurvey(
                    resolved.get(), view.stream(group.streamId()).orElseThrow().end());
        }
        if (!survey.isFinished()) {
            survey.readOn(log(view, group, filter, survey.resolved()));
            return Next.READ_ON;
        }
        // Leases of a cancelled replay may still run.
        boolean mayStart = group.redriven() == 0
                || view.unsettled(group, ReplayedOffset.BASE, 1, _ -> true).isEmpty();
        return mayStart || replay.request().dryRun() ? Next.of(survey.result()) : Next.WAIT;
    }

    /** Returns the replay with both ends of its range, and with its filled stream; nothing while that is being filled. */
    private static Optional<Replay> resolved(MachineView view, Replay replay) {
        Replay.Range range = replay.range();
        if (!ReplayFills.isNeeded(replay)) {
            return Optional.of(withRange(replay, range.from(), range.to(), 0));
        }
        return ReplayFills.streamOf(view, replay)
                .filter(filled -> !view.isFilling(filled))
                .map(filled -> withRange(replay, filled.earliest(), untilIn(view, filled, replay), filled.id()));
    }

    private static long untilIn(MachineView view, StreamState filled, Replay replay) {
        if (replay.range().to() != StartPosition.UNRESOLVED) {
            return replay.range().to();
        }
        try {
            return replay.reachesPresent()
                    ? Positions.uncached().inside(view, filled, replay.request().until())
                    : filled.end();
        } catch (Refused refused) {
            throw refused.code() == ErrorCode.OFFSET_TRIMMED ? emptyRange() : refused;
        }
    }

    private static Replay withRange(Replay replay, long from, long to, int filledStreamId) {
        if (from >= to) {
            throw emptyRange();
        }
        return replay.with(new Replay.Range(from, to, replay.range().logFrom(), filledStreamId, 0, 0));
    }

    static Refused emptyRange() {
        return new Refused(ErrorCode.INVALID_REQUEST, "the stream has no event from this start on and before this end");
    }
}
