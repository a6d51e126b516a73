package dev.penstock.broker.deliver;

import dev.penstock.broker.deliver.PrefetchedGrants.Expected;
import dev.penstock.broker.deliver.WaitingGroup.PendingReceive;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.GrantPlan;
import dev.penstock.broker.plan.GrantPlanner;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.LogBatch;
import dev.penstock.broker.plan.QueueRetention;
import dev.penstock.broker.plan.UnorderedGrantPlanner;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.GroupCommandExecutor;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Plans one round of a group: which pending receive gets which messages, in one entry. Proposes nothing and completes
 * no receive; notes in {@link WaitingGroup} when to plan again. Guarded by the lock of {@link ReceiveService}.
 */
final class RoundPlanner {

    /** Messages granted in one entry at most: about 20 bytes each keep it below the 512 KiB of a lease entry. */
    private static final int MAX_MESSAGES_PER_ENTRY = 20_000;

    /** Lease for a visibility timeout of 0, where the message would be gone before the response could read it. */
    private static final long SHORT_LEASE_MILLIS = 1_000;

    /** A small grant has at most so many bytes, and at least a quarter of the events that it covers. */
    private static final long SMALL_BYTES = 64 << 10;

    private final AppliedState state;
    private final BatchCache batches;
    private final int maxInFlightPerGroup;
    private final LongSupplier nanoTime;
    private long prefetchesFromNanos;

    RoundPlanner(AppliedState state, BatchCache batches, int maxInFlightPerGroup, LongSupplier nanoTime) {
        this.state = state;
        this.batches = batches;
        this.maxInFlightPerGroup = maxInFlightPerGroup;
        this.nanoTime = nanoTime;
        this.prefetchesFromNanos = nanoTime.getAsLong();
    }

    void pausePrefetchingUntil(long nanos) {
        prefetchesFromNanos = nanos;
    }

    /**
     * @param served receives that get messages, by the grant of the same place
     * @param expected receives that have not come yet, for the grants behind those
     * @param grants may have one more, without messages
     */
    record GrantRound(GroupState group, List<PendingReceive> served, List<Expected> expected, List<Command> grants) {
        private static GrantRound of(GroupState group) {
            return new GrantRound(group, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /**
     * Throws {@link Refused} for all pending receives.
     *
     * @param term of the leadership that plans
     */
    GrantRound plan(MachineView view, WaitingGroup waitingGroup, long term) {
        String name = waitingGroup.name;
        waitingGroup.wakes = false;
        waitingGroup.atEnd = false;
        Optional<GroupState> found = view.group(name);
        if (found.isEmpty()) {
            waitingGroup.dropBlocked();
            waitingGroup.groupId = WaitingGroup.UNKNOWN;
            throw GroupCommandExecutor.unknownGroup(view, name);
        }
        GroupState group = found.get();
        waitingGroup.filterFor(group);
        GrantRound round = GrantRound.of(group);
        if (group.leased() >= maxInFlightPerGroup) {
            if (!waitingGroup.acks.isEmpty()) {
                return round; // planned again when they are applied
            }
            throw new Refused(
                            ErrorCode.IN_FLIGHT_LIMIT,
                            "group '" + name + "' has " + group.leased()
                                    + " messages in flight, the limit: ack some, or let their leases end")
                    .withLogIndex(view.appliedIndex());
        }
        // A resume frees the group, which is planned again then.
        if (!group.paused()) {
            fill(round, view, waitingGroup, term);
        }
        return round;
    }

    /**
     * The read position of a group that waits at the end of its stream, if it is to be written to the log; empty if the
     * group was changed meanwhile and has to be planned.
     */
    Optional<GrantRound> position(MachineView view, WaitingGroup waitingGroup, long term) {
        GroupState group = view.group(waitingGroup.groupId).orElse(null);
        if (group == null || !waitingGroup.continues(group, term)) {
            return Optional.empty();
        }
        GrantRound round = GrantRound.of(group);
        GrantPlanner planner =
                waitingGroup.planner(view, group, batches, term, maxInFlightPerGroup, state.logTimeMillis());
        GrantPlan plan = planner.next(0, 0);
        if (plan.isWorthAnEntry()) {
            planner.accept(plan);
            round.grants().add(plan.grant(group, 0));
        }
        return Optional.of(round);
    }

    /** The batch of an append at its place behind the view's stream; empty if the view has it, or it does not fit. */
    static Optional<LogBatch> batchOf(MachineView view, Command.Append append) {
        BatchHeader header = BatchCodec.header(append.batch());
        int id = append.streamId();
        return view.source(id)
                .filter(source -> source.last().equals(header.previous()))
                .flatMap(source -> view.stream(id))
                .map(stream -> new LogBatch(new StoredBatch(
                        id, stream.end(), header.eventCount(), append.batch(), 0, 0, 0, 0, 0, List.of())));
    }

    /**
     * Grants from a batch that is on its way to the log, for a group that waits at its stream's end. They are valid behind
     * the batch only, and refused without it. Groups whose plans need more than the batch itself wait until it is applied.
     */
    Optional<GrantRound> planAhead(MachineView view, WaitingGroup waitingGroup, LogBatch next, long term) {
        return view.group(waitingGroup.groupId)
                .filter(group -> waitingGroup.continues(group, term) && !group.paused())
                .filter(group -> isPlannedByBatch(group, next))
                .map(group -> planAhead(view, group, waitingGroup, next));
    }

    /** Only applying finds the time of a delay, and duplicates. Ready messages of a queue may be beyond its retention. */
    private static boolean isPlannedByBatch(GroupState group, LogBatch next) {
        GroupConfig config = group.config();
        return config.ordering() == GroupConfig.Ordering.NONE
                && config.mode() == GroupConfig.Mode.CHANGES
                && config.delayMillis() == 0
                && (config.queue().isEmpty()
                        || (group.ready() == 0 && next.columns().messages().areAllPlain()));
    }

    private GrantRound planAhead(MachineView view, GroupState group, WaitingGroup waitingGroup, LogBatch next) {
        GrantRound round = GrantRound.of(group);
        GrantPlanner planner = new UnorderedGrantPlanner(
                view,
                group,
                waitingGroup.filterFor(group),
                batches,
                next.baseOffset(),
                maxInFlightPerGroup,
                state.logTimeMillis(),
                GrantPlanner.Effort.LOOK,
                next);
        for (PendingReceive waiting : waitingGroup.receives) {
            GrantPlan plan = planner.next(waiting.request.max(), waiting.request.maxBytes());
            if (plan.messages() == 0) {
                return round;
            }
            planner.accept(plan);
            round.served().add(waiting);
            round.grants().add(grant(view, group, waiting.request, plan));
        }
        return round;
    }

    private void fill(GrantRound round, MachineView view, WaitingGroup waitingGroup, long term) {
        GroupState group = round.group();
        long nowMillis = state.logTimeMillis();
        GroupFilter filter = waitingGroup.filterFor(group);
        // In an ordered group, evaluated events may be blocked.
        long evaluatedTo = group.config().ordering() == GroupConfig.Ordering.NONE ? waitingGroup.evaluatedTo : 0;
        Optional<Command> trim = QueueRetention.trim(view, group, filter, batches, evaluatedTo, nowMillis);
        if (trim.isPresent()) {
            // The trim frees the group, which is planned again then.
            round.grants().add(trim.get());
            return;
        }
        GrantPlanner planner = waitingGroup.planner(view, group, batches, term, maxInFlightPerGroup, nowMillis);
        int messages = 0;
        for (PendingReceive waiting : waitingGroup.receives) {
            if (messages >= MAX_MESSAGES_PER_ENTRY) {
                waitingGroup.needsPlan = true;
                return;
            }
            ReceiveRequest request = waiting.request;
            GrantPlan plan = planner.next(request.max(), request.maxBytes());
            waitingGroup.hasBacklog = plan.more();
            if (plan.notBeforeMillis() != GrantPlan.NOW) {
                waitingGroup.wakes = true;
                waitingGroup.wakeNanos =
                        nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(plan.notBeforeMillis() - nowMillis);
            }
            if (plan.messages() == 0) {
                moveReadPosition(view, round, waitingGroup, waiting, planner, plan);
                return;
            }
            planner.accept(plan);
            round.served().add(waiting);
            round.grants().add(grant(view, group, request, plan));
            messages += plan.messages();
        }
        if (waitingGroup.hasBacklog && nanoTime.getAsLong() - prefetchesFromNanos >= 0) {
            prefetch(round, view, waitingGroup, planner, MAX_MESSAGES_PER_ENTRY - messages);
        }
    }

    /**
     * Takes only messages that were never delivered: an earlier receipt could acknowledge or release another one while it
     * waits. It ends with the backlog.
     */
    private void prefetch(
            GrantRound round, MachineView view, WaitingGroup waitingGroup, GrantPlanner planner, int room) {
        GroupState group = round.group();
        List<ReceiveRequest> served =
                round.served().stream().map(waiting -> waiting.request).toList();
        int acknowledged = waitingGroup.acks.stream()
                .filter(HeldAcknowledgements::isWithoutReceive)
                .mapToInt(HeldAcknowledgements::messages)
                .sum();
        for (ReceiveRequest like : waitingGroup.demand.expected(group, served, acknowledged, nanoTime.getAsLong())) {
            if (round.expected().size() * like.max() >= room) {
                return;
            }
            GrantPlan plan = planner.next(like.max(), like.maxBytes());
            if (plan.fresh().length < like.max() || !plan.more()) {
                waitingGroup.demand.forget();
                return;
            }
            planner.accept(plan);
            round.expected().add(new Expected(like, isSmall(view, group, plan.fresh())));
            round.grants().add(plan.grant(group, like.visibilityMillis(group) + PrefetchedGrants.KEPT_MILLIS));
        }
    }

    private boolean isSmall(MachineView view, GroupState group, long[] offsets) {
        return offsets[offsets.length - 1] - offsets[0] < 4L * offsets.length
                && Arrays.stream(offsets)
                                .map(offset -> batches.event(view, group, offset)
                                        .orElseThrow()
                                        .bodyLength())
                                .sum()
                        <= SMALL_BYTES;
    }

    private static Command grant(MachineView view, GroupState group, ReceiveRequest request, GrantPlan plan) {
        long visibilityMillis = request.visibilityMillis(group);
        boolean movesOnAtOnce = visibilityMillis == 0
                && Arrays.stream(plan.retries()).anyMatch(offset -> isLastOfDeadLetter(view, group, offset));
        Command.Grant grant = plan.grant(group, movesOnAtOnce ? SHORT_LEASE_MILLIS : visibilityMillis);
        Optional<ReceiveAttempt> attempt = request.attemptIn(group);
        return attempt.isPresent() ? new Command.GrantAttempt(attempt.get(), grant) : grant;
    }

    /** True if the message becomes a dead letter, and its payload moves, when the lease ends. */
    private static boolean isLastOfDeadLetter(MachineView view, GroupState group, long offset) {
        int maxDeliveries = group.config().maxDeliveries();
        return maxDeliveries > 0
                && RedrivenOffset.isRedriven(offset)
                && view.unsettled(group, offset)
                        .filter(message -> message.deliveries() + 1 >= maxDeliveries)
                        .isPresent();
    }

    /** Nothing is available for {@code waiting}: the new read position is written, if it is worth an entry. */
    private void moveReadPosition(
            MachineView view,
            GrantRound round,
            WaitingGroup waitingGroup,
            PendingReceive waiting,
            GrantPlanner planner,
            GrantPlan plan) {
        if (plan.delays().count() == 0 && round.served().isEmpty()) {
            // Only events without a match are evaluated for good: a grant may be refused, and its messages planned
            // again.
            waitingGroup.evaluatedTo = plan.newReadPosition();
            waitingGroup.atEnd =
                    !plan.more() && !waitingGroup.wakes && plan.newReadPosition() >= endOf(view, round.group());
        }
        // When a receive ends without messages, its read position is written: the next one must not evaluate the same
        // events again.
        boolean worth = plan.isWorthAnEntry()
                || (plan.newReadPosition() > plan.previousReadPosition() && waiting.isOver(nanoTime.getAsLong(), true));
        boolean held = waitingGroup.backsOff && worth;
        waitingGroup.needsPlan |= plan.more() && !held;
        if (worth && !held) {
            round.grants().add(plan.grant(round.group(), 0));
            planner.accept(plan);
        }
    }

    private static long endOf(MachineView view, GroupState group) {
        return view.stream(group.streamId()).map(StreamState::end).orElse(0L);
    }
}
