package dev.penstock.storage.machine;

import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.Replay.State;
import dev.penstock.storage.model.Replay.Status;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.FillTable;
import dev.penstock.storage.table.ReplayOutcomeTable;
import dev.penstock.storage.table.ReplayTable;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Applies the commands of replays. It trusts the leader, as for a grant, about the events that a step leaves out and about their keys. Touches
 * at most three rows for each of {@link Replay#WINDOW} messages, or the versions of a filled stream.
 */
final class ReplayHandler {

    /** The leader needs one commit to set the fence. This only bounds the delay of live messages if it fails to. */
    private static final long HOLD_MILLIS = 500;

    private final MachineState state;
    private final UnsettledMessages messages;

    ReplayHandler(MachineState state, UnsettledMessages messages) {
        this.state = state;
        this.messages = messages;
    }

    Reply begin(ApplyContext entry, ReplayCommand.BeginReplay c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        Replay last = group.replay();
        // An id is a Raft index, so one entry cannot begin two replays.
        if (last != null && (last.isActive() || last.id() == entry.index)) {
            return new Reply.ReplayChanged(last);
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        StreamState stream = Objects.requireNonNull(state.stream(group.streamId));
        if (group.config.isSink() || Math.max(c.from(), c.to()) > stream.end()) {
            return Refusal.malformed("expected a group that leases its messages, and a range of its stream");
        }
        if (last != null && last.state() != State.UNSTARTED) {
            ReplayTable.putEarlier(
                    entry.tx,
                    group.id,
                    Stream.concat(Stream.of(last), ReplayTable.earlier(entry.tx, group.id).stream())
                            .limit(Replay.MAX_EARLIER)
                            .toList());
        }
        if (state.counters().supports(Feature.REPLAY_OUTCOMES)) {
            ReplayOutcomeTable.begin(entry.tx, group.id, entry.index);
        }
        long logFrom = Math.max(c.from(), stream.earliest());
        boolean followsTrims = c.from() >= 0 && c.request().start() instanceof StartPosition.Earliest;
        Replay.Range range = new Replay.Range(followsTrims ? logFrom : c.from(), c.to(), logFrom, 0, 0, 0);
        return changed(
                entry,
                group,
                new Replay(
                        entry.index,
                        group.id,
                        c.request(),
                        entry.wallMillis,
                        range,
                        Replay.Progress.at(0),
                        Status.of(State.PREPARING)));
    }

    Reply plan(ApplyContext entry, ReplayCommand.PlanReplay c) {
        return inState(c.groupId(), c.id(), State.PREPARING, (group, replay) -> {
            long logFrom = replay.range().logFrom();
            if (!isStored(entry, group, c, logFrom)) {
                return Refusal.malformed("expected a range that the log and the filled stream have");
            }
            Replay counted = replay.with(
                    new Replay.Range(c.from(), c.to(), logFrom, c.filledStreamId(), c.events(), c.changedRows()));
            if (!replay.request().isDecided() && (replay.request().dryRun() || c.changedRows() > 0)) {
                return changed(entry, group, counted.with(Status.of(State.UNSTARTED)));
            }
            if (!group.replayed.isEmpty()) {
                return unavailable("expected the leases of the last replay to have ended");
            }
            VersionHandler.restore(entry, c.filledStreamId(), group.streamId);
            return changed(entry, group, counted.with(Status.of(State.RUNNING)).with(Replay.Progress.at(c.from())));
        });
    }

    private boolean isStored(ApplyContext entry, Group group, ReplayCommand.PlanReplay c, long logFrom) {
        if (c.from() < 0 || c.from() > c.to() || c.to() > endOf(group)) {
            return false;
        }
        StreamState filled = state.stream(c.filledStreamId());
        long needed = Objects.requireNonNull(group.replay()).reachesPresent() ? logFrom : Math.min(logFrom, c.to());
        return c.from() >= logFrom
                || (filled != null
                        && FillTable.get(entry.tx, filled.id()).isPresent()
                        && filled.earliest() <= c.from()
                        && filled.end() >= needed);
    }

    Reply feed(ApplyContext entry, ReplayCommand.FeedReplay c) {
        return inState(c.groupId(), c.id(), State.RUNNING, (group, replay) -> {
            Replay.Progress was = replay.progress();
            if (replay.isSent() || was.next() != c.previous() || group.planVersion != c.planVersion()) {
                return unavailable("expected the next step of the replay, for the group as it is");
            }
            if (!isStep(group, replay, c)) {
                return Refusal.malformed(
                        "expected rising offsets within the step, with their keys, that fit the window");
            }
            for (int i = 0; i < c.offsets().length; i++) {
                insert(
                        entry,
                        group,
                        ReplayedOffset.of(c.offsets()[i]),
                        c.orders().get(i));
            }
            boolean isFenced = c.isLast() && group.readPosition <= c.next();
            Replay.Progress next = new Replay.Progress(
                    c.next(),
                    group.replayed.firstEventOr(c.next()),
                    was.sent() + c.offsets().length,
                    was.settled(),
                    isFenced ? c.next() : Replay.NO_FENCE,
                    c.isLast() && !isFenced ? entry.after(HOLD_MILLIS) : 0);
            return changed(entry, group, replay.with(next));
        });
    }

    private boolean isStep(Group group, Replay replay, ReplayCommand.FeedReplay c) {
        long end = replay.reachesPresent() ? endOf(group) : replay.range().to();
        return c.previous() <= c.next()
                && c.next() <= end
                && (!c.isLast()
                        || (replay.reachesPresent()
                                && c.next() >= replay.range().to()))
                && c.offsets().length == c.orders().size()
                && c.offsets().length <= Replay.WINDOW - group.replayed.size()
                && GrantHandler.risesWithin(c.offsets(), c.previous(), c.next());
    }

    private void insert(ApplyContext entry, Group group, long offset, KeyOrder order) {
        LeaseRef nobodys = new LeaseRef(offset, entry.index, entry.takeOrdinals(1));
        messages.insert(
                entry, group, new UnsettledMessage(offset, UnsettledMessage.State.READY, nobodys, 0, 0, 0, order));
    }

    Reply end(ApplyContext entry, ReplayCommand.EndReplay c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        Replay replay = group.replay();
        if (replay == null || replay.with(c.status()).isActive()) {
            return Refusal.malformed("expected a group with a replay, and a state that ends it");
        }
        if (replay.id() == c.id() && replay.isActive()) {
            end(entry, group, replay, c.status());
        }
        return new Reply.ReplayChanged(Objects.requireNonNull(group.replay()));
    }

    /** Ends the replays that need events of the stream below this offset, which are being deleted. */
    void lose(ApplyContext entry, StreamState stream, long below) {
        for (Group group : state.replayingGroups()) {
            Replay replay = Objects.requireNonNull(group.replay());
            if (replay.range().filledStreamId() == stream.id()
                    || (group.streamId == stream.id() && replay.heldFrom() < below)) {
                Failure why = Failure.of("events of stream '" + stream.name()
                        + "' were deleted before the replay had finished with them; begin it again");
                end(entry, group, replay, new Status(State.FAILED, "OFFSET_TRIMMED", why));
            }
        }
    }

    private void end(ApplyContext entry, Group group, Replay replay, Status status) {
        changed(entry, group, replay.with(status));
        for (UnsettledMessage message : List.copyOf(group.replayed.messages())) {
            if (message.state() != UnsettledMessage.State.LEASED) {
                messages.settle(entry, group, Objects.requireNonNull(messages.find(entry, group, message.offset())));
            }
        }
    }

    private Reply inState(int groupId, long id, State wanted, BiFunction<Group, Replay, Reply> change) {
        Group group = state.group(groupId);
        if (group == null) {
            return Refusal.unknownGroup(groupId);
        }
        Replay replay = group.replay();
        return replay != null && replay.id() == id && replay.state() == wanted
                ? change.apply(group, replay)
                : unavailable("expected the replay " + id + " in the state " + wanted);
    }

    private long endOf(Group group) {
        return Objects.requireNonNull(state.stream(group.streamId)).end();
    }

    private static Reply changed(ApplyContext entry, Group group, Replay replay) {
        group.replay(replay);
        entry.freedGroups.add(group.id);
        return new Reply.ReplayChanged(replay);
    }

    private static Reply unavailable(String detail) {
        return new Reply.Rejected(Reply.Rejection.NOT_AVAILABLE, detail);
    }
}
