package dev.penstock.broker.features.replay;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Checks the requests for replays, and throws {@link Refused}. Stateless; blocks on the store. */
final class ReplayRequests {

    private ReplayRequests() {}

    /** Resolves the positions that the log has. It leaves the others to the fill. */
    static ReplayCommand.BeginReplay command(MachineView view, GroupState group, ReplayService.Request wanted) {
        ConsumerKind.of(view, group).require(Ability.REPLAY, group.name());
        if (group.config().mode() == GroupConfig.Mode.ROWS) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "'" + group.name()
                            + "' has the mode rows, which delivers rows as they are now, so it cannot get old"
                            + " events again; give it a backfill");
        }
        if (!wanted.filter().equals(EventFilter.ALL) && !Feature.CHOSEN_EVENTS.isIn(view.featureLevel())) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "a replay takes a filter only when the upgrade of the cluster is finished");
        }
        Replay.Way way = wanted.changedRows()
                .map(chosen ->
                        chosen == ReplayService.ChangedRows.TO_PRESENT ? Replay.Way.TO_PRESENT : Replay.Way.RANGE_ONLY)
                .orElse(Replay.Way.UNCHOSEN);
        Replay.Request request = new Replay.Request(
                wanted.start(), wanted.until(), wanted.archive().orElse(""), way, wanted.dryRun(), wanted.filter());
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        Positions positions = Positions.uncached();
        Optional<GroupState> named =
                wanted.archive().flatMap(name -> ReplayFills.archive(view, stream, name, wanted.start()));
        boolean beginsWithArchive = wanted.start() instanceof StartPosition.Earliest
                && named.filter(archive -> ReplayFills.hasOlderEvents(view, archive, stream))
                        .isPresent();
        long from = beginsWithArchive
                ? StartPosition.UNRESOLVED
                : inLog(view, stream, request, () -> positions.first(view, stream, wanted.start()));
        long to = inLog(view, stream, request, () -> positions.inside(view, stream, wanted.until()));
        if (from != StartPosition.UNRESOLVED && from >= to) {
            throw ReplayRun.emptyRange();
        }
        return new ReplayCommand.BeginReplay(group.id(), group.generation(), request, from, to);
    }

    private static long inLog(MachineView view, StreamState stream, Replay.Request request, LongSupplier position) {
        try {
            return position.getAsLong();
        } catch (Refused refused) {
            if (refused.code() == ErrorCode.OFFSET_TRIMMED
                    && ReplayFills.archive(view, stream, request.archive(), request.start())
                            .isPresent()) {
                return StartPosition.UNRESOLVED;
            }
            throw refused;
        }
    }

    static void requireSame(String group, Replay active, Replay.Request request) {
        if (!active.request().equals(request)) {
            throw new Refused(
                    ErrorCode.REPLAY_REFUSED,
                    "'" + group + "' has one replay at a time, and the replay " + active.id()
                            + " has not ended; wait for it, or cancel it");
        }
    }

    /** Passes a replay that has started, and a dry run that has its counts. */
    static void requireAccepted(Replay replay) {
        Replay.Status status = replay.status();
        if (replay.state() != Replay.State.UNSTARTED) {
            return;
        }
        if (!status.errorCode().isEmpty()) {
            throw new Refused(ErrorCode.valueOf(status.errorCode()), status.failure());
        }
        if (!replay.request().dryRun()) {
            long rows = replay.range().changedRows();
            throw new Refused(
                    ErrorCode.ROWS_CHANGED,
                    (rows == 1 ? "1 row of the range has" : rows + " rows of the range have")
                            + " changed since, so a consumer that keeps rows would end with old states. Set 'changed_rows' to"
                            + " to_present to repeat the later changes of these rows too, or to range_only"
                            + " to repeat the range and nothing else.");
        }
    }
}
