package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.broker.engine.delivery.FilterFailures;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Describes groups from the applied state, with their backlogs and ages. Thread-safe. */
final class GroupDescriptions {

    /** Time spent on counting backlogs, for one response. */
    private static final long MAX_COUNTING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Counting more events than this takes all the time of many responses. */
    private static final long FAR_BEHIND_EVENTS = 1_000_000;

    private final AppliedState state;
    private final GroupBacklogs backlogs;
    private final FilterFailures filterFailures;
    private final Clock wallClock;
    private final LongSupplier nanoTime;

    GroupDescriptions(
            AppliedState state,
            BatchCache batches,
            FilterFailures filterFailures,
            Clock wallClock,
            LongSupplier nanoTime) {
        this.state = state;
        this.backlogs = new GroupBacklogs(batches, nanoTime);
        this.filterFailures = filterFailures;
        this.wallClock = wallClock;
        this.nanoTime = nanoTime;
    }

    /** Returns the filters of the groups, which the count of their backlogs keeps compiled. */
    CompiledFilters filters() {
        return backlogs.filters();
    }

    /** All groups, in order of name. */
    List<GroupDescription> list() {
        try (MachineView view = state.openView()) {
            List<GroupState> groups = view.groups();
            Set<Integer> ids = groups.stream().map(GroupState::id).collect(Collectors.toSet());
            filterFailures.keepOnly(ids);
            backlogs.keepOnly(ids);
            long untilNanos = nanoTime.getAsLong() + MAX_COUNTING_NANOS;
            Map<List<Long>, Long> ages = new HashMap<>();
            return groups.stream()
                    .sorted(Comparator.comparing(GroupState::name))
                    .map(group -> described(view, group, counted(view, group, untilNanos), ages))
                    .toList();
        }
    }

    GroupDescription describe(String name) {
        try (MachineView view = state.openView()) {
            long untilNanos = nanoTime.getAsLong() + MAX_COUNTING_NANOS;
            GroupState group = GroupCommandExecutor.named(view, name);
            return described(view, group, counted(view, group, untilNanos), new HashMap<>());
        }
    }

    /**
     * Leaves out the groups that the view does not have. Every open console repeats this call, so it leaves the counting for groups
     * that are far behind to the periodic {@link #list}.
     */
    List<GroupDescription> describe(MachineView view, Collection<Integer> ids) {
        long untilNanos = nanoTime.getAsLong() + MAX_COUNTING_NANOS;
        Map<List<Long>, Long> ages = new HashMap<>();
        return ids.stream()
                .flatMap(id -> view.group(id).stream())
                .map(group -> described(
                        view,
                        group,
                        isFarBehind(view, group)
                                ? backlogs.estimated(view, group, state.logTimeMillis())
                                : counted(view, group, untilNanos),
                        ages))
                .toList();
    }

    /** Goes on counting for this long, but for one batch at least, and estimates the rest. */
    GroupBacklogs.Backlog backlog(MachineView view, GroupState group, long millis) {
        return counted(view, group, nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private GroupBacklogs.Backlog counted(MachineView view, GroupState group, long untilNanos) {
        return backlogs.of(view, group, untilNanos, state.logTimeMillis());
    }

    long delayMillis(MachineView view, GroupState group, long offset) {
        return backlogs.delayMillis(view, group, offset);
    }

    private boolean isFarBehind(MachineView view, GroupState group) {
        return view.stream(group.streamId()).orElseThrow().end() - backlogs.countedTo(group) > FAR_BEHIND_EVENTS;
    }

    /** @param ages by stream and offset, for one response: many groups wait at the same event, and its age takes a read of its batch */
    private GroupDescription described(
            MachineView view, GroupState group, GroupBacklogs.Backlog backlog, Map<List<Long>, Long> ages) {
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        long lowWatermark = view.lowWatermark(group);
        long replayed = view.replays().unsettled(group);
        OptionalLong oldest = group.unsettledRows() + group.blocked() > replayed
                ? OptionalLong.of(lowWatermark)
                : earliestWaiting(group, backlog);
        return new GroupDescription(
                view.appliedIndex(),
                group,
                AcceptedLoss.without(view.attributes(group)),
                stream.name(),
                stream.numbering(),
                ConsumerKind.of(view, group),
                lowWatermark,
                backlog.shown(),
                backlog.isKnown(),
                backlog.delayed(),
                replayed,
                oldest.isEmpty()
                        ? 0
                        : ages.computeIfAbsent(
                                List.of((long) stream.id(), oldest.getAsLong()),
                                key -> ageMillis(view, stream, oldest.getAsLong())),
                filterFailures.of(group.id()),
                group.deadLetters() == 0
                        ? OptionalLong.empty()
                        : view.deadLetters().kept(group, 0, 1).stream()
                                .mapToLong(DeadLetter::deadLetteredWallMillis)
                                .findFirst());
    }

    /** An unknown age must not be too low, because clients delete the ids of handled events by it. */
    private static OptionalLong earliestWaiting(GroupState group, GroupBacklogs.Backlog backlog) {
        return backlog.isKnown() || backlog.first().isPresent()
                ? backlog.first()
                : OptionalLong.of(group.readPosition());
    }

    private long ageMillis(MachineView view, StreamState stream, long offset) {
        long storedWallMillis = view.batchTimesAt(stream.id(), Math.max(offset, stream.earliest()))
                .map(BatchTimes::wallMillis)
                .orElse(0L);
        return storedWallMillis == 0 ? 0 : Math.max(0, wallClock.millis() - storedWallMillis);
    }
}
