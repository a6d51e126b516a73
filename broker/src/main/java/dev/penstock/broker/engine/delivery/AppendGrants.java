package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GrantPlanner;
import dev.penstock.broker.engine.planning.GrantPlanner.Effort;
import dev.penstock.broker.engine.planning.LogBatch;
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

    void end(DeliveryEvent.AppendEnded ended) {
        inFlight.computeIfPresent(ended.append().streamId(), (id, count) -> count == 1 ? null : count - 1);
        if (ended.inDoubt()) {
            termInDoubt = Math.max(termInDoubt, ended.append().term());
        }
    }

    /** Returns a round for each group that waits at the end of the stream and gets messages of the batch. */
    List<Round> plan(MachineView view, Command.Append append, CaughtUpGroups caughtUp, long logMillis, long nowNanos) {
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
                messages += plan(view, group, next, logMillis, nowNanos, rounds);
            }
        }
        return rounds;
    }

    /** Adds the group's round if it has one, and returns the number of its messages. */
    private int plan(
            MachineView view, WaitingGroup group, LogBatch next, long logMillis, long now, List<Round> rounds) {
        ReadCursor cursor = Objects.requireNonNull(group.cursor());
        GroupState state = view.group(cursor.groupId()).orElse(null);
        if (state == null
                || !cursor.isValidFor(state)
                || cursor.limits.limitsGrants()
                || !isPlannedByBatch(state, next)) {
            return 0;
        }
        GrantPlanner grants = new UnorderedGrantPlanner(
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
        RoundPlanner.Plan plan = new RoundPlanner(view, state, grants, logMillis, now)
                .plan(group.receives(), group.outlook(), group.backOffUntilNanos());
        if (!plan.served().isEmpty()) {
            rounds.add(new Round(
                    group, state, cursor.filter(), plan.served(), List.of(), plan.commands(), group.acks(), now));
        }
        return plan.messages();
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
                && config.ordering() == GroupConfig.Ordering.NONE
                && config.mode() == GroupConfig.Mode.CHANGES
                && config.delayMillis() == 0
                && (config.queue().isEmpty()
                        || (group.ready() == 0 && next.columns().messages().areAllPlain()));
    }
}
