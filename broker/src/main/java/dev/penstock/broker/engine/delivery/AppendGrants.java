package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.BlockedEvents;
import dev.penstock.broker.engine.planning.GrantPlanner;
import dev.penstock.broker.engine.planning.GrantPlanner.Effort;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.planning.OrderedGrantPlanner;
import dev.penstock.broker.engine.planning.UnorderedGrantPlanner;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StoredBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Plans grants for a batch before it is stored, so that both take one commit:
 * docs/internals/decisions.md#grants-follow-the-append-that-they-are-for. Applying does not check the offsets that a grant skips, so
 * the plan must know which batch will lie there. It does if the batch continues the applied stream, no other append of the
 * stream can be applied first, and the grants are in the batch's entry. Only the engine's thread uses it.
 */
final class AppendGrants {

    /** The append waits for the plans, so larger batches and those that more groups wait for are planned when applied. */
    private static final int MAX_BATCH_BYTES = 64 << 10;

    private static final int MAX_GROUPS = 100;

    /** The engine's thread reads a batch of this size itself, for each of these groups. */
    private static final int SMALL_BYTES = 16 << 10;

    private final BatchCache batches;
    private final int maxInFlight;

    /** The number of appends in flight, by stream. */
    private final Map<Integer, Integer> inFlight = new HashMap<>();

    /** The last term in which an append has ended without an outcome. It may be applied at any time of that term. */
    private long termInDoubt = -1;

    AppendGrants(BatchCache batches, int maxInFlight) {
        this.batches = batches;
        this.maxInFlight = maxInFlight;
    }

    /** Counts the append as in flight. Returns its command if that is a small batch which no other append can overtake. */
    Optional<Command.Append> begin(DeliveryEvent.Appending append) {
        boolean alone = inFlight.merge(append.streamId(), 1, Integer::sum) == 1 && append.term() > termInDoubt;
        return alone
                        && append.append().commands().get(0) instanceof Command.Append batch
                        && batch.batch().length <= MAX_BATCH_BYTES
                ? Optional.of(batch)
                : Optional.empty();
    }

    boolean isInFlight(int streamId) {
        return inFlight.containsKey(streamId);
    }

    void end(DeliveryEvent.AppendEnded ended) {
        inFlight.computeIfPresent(ended.append().streamId(), (id, count) -> count == 1 ? null : count - 1);
        if (ended.inDoubt()) {
            termInDoubt = Math.max(termInDoubt, ended.append().term());
        }
    }

    /** Returns a round for each group that waits at the end of the stream and has messages or acknowledgements for this entry. */
    List<Round> plan(
            MachineView view,
            Command.Append append,
            CaughtUpGroups caughtUp,
            long term,
            long logMillis,
            long nowNanos) {
        LogBatch next = batchOf(view, append).orElse(null);
        Set<WaitingGroup> waiting = next == null ? Set.of() : caughtUp.waitingFor(append.streamId(), next);
        if (next == null || waiting.size() > MAX_GROUPS) {
            return List.of();
        }
        List<Round> rounds = new ArrayList<>();
        int messages = 0;
        for (WaitingGroup group : waiting) {
            messages += group.acks().stream().mapToInt(HeldCommands::messages).sum();
            if (messages < RoundPlanner.MAX_MESSAGES_PER_ENTRY && caughtUp.mayMatch(group, next)) {
                messages += plan(view, group, next, term, logMillis, nowNanos, rounds);
            }
        }
        return rounds;
    }

    /** Adds the group's round if it has one, and returns the number of its messages. */
    private int plan(
            MachineView view,
            WaitingGroup group,
            LogBatch next,
            long term,
            long logMillis,
            long now,
            List<Round> rounds) {
        ReadCursor cursor = Objects.requireNonNull(group.cursor());
        GroupState state = view.group(cursor.groupId()).orElse(null);
        if (state == null
                || !cursor.isValidFor(state)
                || cursor.limits.limitsGrants()
                || !isPlannedByBatch(state, next)) {
            return 0;
        }
        BlockedEvents blocked = cursor.blockedOf(state, term);
        if (blocked == null && state.config().ordering() != GroupConfig.Ordering.NONE) {
            return 0;
        }
        cursor.skipTo(next.baseOffset());
        GrantPlanner grants = blocked != null
                ? new OrderedGrantPlanner(
                        view,
                        state,
                        cursor.filter(),
                        batches,
                        cursor.ready,
                        blocked,
                        group.acknowledged(),
                        maxInFlight,
                        logMillis,
                        Effort.LOOK,
                        next)
                : new UnorderedGrantPlanner(
                        view,
                        state,
                        cursor.filter(),
                        batches,
                        cursor.ready,
                        next.baseOffset(),
                        maxInFlight,
                        logMillis,
                        Effort.LOOK,
                        next);
        // The back-off keeps out a grant without messages, which can wait until the batch is applied.
        RoundPlanner.Plan plan =
                new RoundPlanner(view, state, grants, logMillis, now).plan(group.receives(), group.outlook(), now + 1);
        if (blocked != null) {
            blocked.forgetFrom(next.baseOffset());
        }
        if (!plan.served().isEmpty() || !group.acks().isEmpty()) {
            boolean small = next.columns().unpackedBytes() <= SMALL_BYTES
                    && plan.commands().stream().allMatch(AppendGrants::grantsOnlyNewEvents);
            rounds.add(
                    new Round(group, state, cursor.filter(), plan.served(), plan.commands(), group.acks(), small, now));
        }
        return plan.messages();
    }

    private static boolean grantsOnlyNewEvents(Command command) {
        Command plain = command instanceof Command.GrantAttempt named ? named.grant() : command;
        return plain instanceof Command.Grant grant
                && grant.retries().length == 0
                && grant.keys().unblocked().length == 0;
    }

    /** Returns the batch at the offset after the view's stream; empty if it does not continue the stream. */
    private static Optional<LogBatch> batchOf(MachineView view, Command.Append append) {
        BatchHeader header = BatchCodec.header(append.batch());
        int id = append.streamId();
        return view.source(id)
                .filter(source -> source.last().equals(header.previous()))
                .flatMap(source -> view.stream(id))
                .map(stream -> new LogBatch(new StoredBatch(
                        id,
                        stream.end(),
                        header.eventCount(),
                        append.batch(),
                        0,
                        0,
                        0,
                        0,
                        0,
                        List.of(),
                        stream.numbering(),
                        view.tables(id))));
    }

    /** Only applying finds duplicates and the time of a delay. Ready messages of a queue may be beyond its retention. */
    private static boolean isPlannedByBatch(GroupState group, LogBatch next) {
        GroupConfig config = group.config();
        return !group.paused()
                && !OrderSwitch.isPending(config)
                && config.mode() == GroupConfig.Mode.CHANGES
                && config.delayMillis() == 0
                && (config.queue().isEmpty()
                        || (config.ordering() == GroupConfig.Ordering.NONE
                                && group.ready() == 0
                                && next.columns().messages().areAllPlain()));
    }
}
