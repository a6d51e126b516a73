package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.engine.delivery.ConsumerWork;
import dev.penstock.broker.engine.delivery.GroupLimit;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.sinks.types.archive.ArchiveSinkType;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Finds the due work of groups, webhooks and sinks, and whether it waits for Penstock or for their consumers. One thread. */
public final class GroupWork {

    /** @param wantsRows whether its consumers have room, and it has no message for them */
    public record Found(List<DueWork> work, boolean wantsRows) {}

    private final GroupService groups;
    private final LargeEventTurn turn;
    private final LongSupplier logMillis;
    private final Map<Integer, ConsumerWork> consumed = new HashMap<>();
    private final Map<Integer, Found> found = new HashMap<>();

    public GroupWork(GroupService groups, LargeEventTurn turn, LongSupplier logMillis) {
        this.groups = groups;
        this.turn = turn;
        this.logMillis = logMillis;
    }

    /** Returns the work by the ids of the groups. */
    public Map<Integer, Found> of(MachineView view, List<GroupState> all, long wallMillis) {
        found.keySet().retainAll(all.stream().map(GroupState::id).collect(Collectors.toSet()));
        consumed.keySet().retainAll(found.keySet());
        for (GroupState group : all) {
            try {
                turn.runUrgent(() -> found.put(group.id(), of(view, group, wallMillis)));
            } catch (Refused busyWithLargeEvents) {
                // What was found before stays, because nothing shows that it is finished.
            } catch (RuntimeException unreadable) {
                // The delivery fails on the same events, and logs why. The other groups must still be watched.
                DueWork stuck = DueWork.step(
                        Worker.of(ConsumerKind.of(view, group), group.name()),
                        DueWork.Mark.of(view.lowWatermark(group)),
                        DueWork.Turn.GO_ON);
                found.put(group.id(), new Found(List.of(stuck), false));
            }
        }
        return Map.copyOf(found);
    }

    private Found of(MachineView view, GroupState group, long wallMillis) {
        ConsumerKind kind = ConsumerKind.of(view, group);
        Worker worker = Worker.of(kind, group.name());
        boolean isPushed = !kind.can(Ability.RECEIVE);
        if (group.paused() || (isPushed && view.takeover().paused())) {
            return new Found(List.of(DueWork.none(worker)), false);
        }

        Optional<GroupLimit> limit = groups.activities().limitOf(group.name());
        OldestMessages messages = new OldestMessages(groups.catalog().descriptions(), view, group, wallMillis);
        OldestMessages.Message oldest =
                messages.unfinished(logMillis.getAsLong()).orElse(null);
        boolean isWanted = (isPushed || hasRoom(group)) && limit.isEmpty();
        if (oldest == null) {
            return new Found(List.of(DueWork.none(worker)), isWanted);
        }
        DueWork.Mark mark = DueWork.Mark.of(group.generation(), messages.firstRedriven(), oldest.offset());
        boolean isOurs = isPushed && !awaitsRate(oldest, limit) && !awaitsPausedSource(view, group);
        DueWork unfinished = new DueWork(worker, mark, messages.ageMillis(oldest), turnOf(isOurs));
        if (isPushed) {
            return new Found(List.of(unfinished.withGrace(ArchiveSinkType.fileAgeMillis(group.config()))), false);
        }
        // Only consumers can finish a message, and Penstock's part is to hand it out.
        return messages.available(logMillis.getAsLong())
                .map(next -> DueWork.step(
                        worker, DueWork.Mark.of(mark.work(), next.offset(), next.deliveries()), turnOf(isWanted)))
                .map(delivery -> new Found(List.of(unfinished, delivery), false))
                .orElseGet(() -> new Found(List.of(unfinished), isWanted));
    }

    private static DueWork.Turn turnOf(boolean isOurs) {
        return isOurs ? DueWork.Turn.GO_ON : DueWork.Turn.OTHERS;
    }

    /** Returns whether the consumers have asked for more than they have got since the last look. */
    private boolean hasRoom(GroupState group) {
        ConsumerWork now = groups.activities().of(group.name()).work();
        ConsumerWork before = Objects.requireNonNullElse(consumed.put(group.id(), now), now);
        long delivered = now.delivered() - before.delivered();
        long ended = now.receives() - now.waitingReceives() - (before.receives() - before.waitingReceives());
        return delivered == 0 ? now.hasAskedSince(before) : ended * now.receiveSize() > delivered;
    }

    private static boolean awaitsRate(OldestMessages.Message oldest, Optional<GroupLimit> limit) {
        return oldest.deliveries() == 0 && limit.isPresent();
    }

    /** A copy gets only whole transactions. */
    private static boolean awaitsPausedSource(MachineView view, GroupState group) {
        return view.source(group.streamId())
                .filter(source ->
                        !source.endsTransaction() && view.pausedSources().contains(source.name()))
                .isPresent();
    }
}
