package dev.penstock.storage.machine;

import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.kv.BrokenStateException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.model.Backoff;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayOutcomes;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.BlockedKeyTable;
import dev.penstock.storage.table.DueTable;
import dev.penstock.storage.table.ErrorTable;
import dev.penstock.storage.table.ExhaustedTable;
import dev.penstock.storage.table.ReadyTable;
import dev.penstock.storage.table.ReplayOutcomeTable;
import dev.penstock.storage.table.UnsettledKeyTable;
import dev.penstock.storage.table.UnsettledTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Unsettled messages with all their state: the row itself, its due row (leased, delayed), ready row or exhausted row,
 * its key rows, the group's counters, the low watermark. Only this class and {@link LeasedRanges} change these.
 */
final class UnsettledMessages {

    private final MachineState state;
    private final DueTimes dueTimes;
    private final LeasedRanges ranges;
    private final DeadLetters deadLetters;
    private final OpenAttempts attempts;

    UnsettledMessages(
            MachineState state,
            DueTimes dueTimes,
            LeasedRanges ranges,
            DeadLetters deadLetters,
            OpenAttempts attempts) {
        this.state = state;
        this.dueTimes = dueTimes;
        this.ranges = ranges;
        this.deadLetters = deadLetters;
        this.attempts = attempts;
    }

    /** Row of a message in any state. Splits the range that the message is in. */
    @Nullable
    Stored findOrSplit(ApplyContext entry, Group group, long offset) {
        Stored row = find(entry, group, offset);
        return row != null ? row : ranges.splitAt(entry, group, offset);
    }

    /** For callers that want no leased message: one that is in a range has no row. */
    @Nullable
    Stored find(ApplyContext entry, Group group, long offset) {
        return UnsettledTable.get(entry.tx, group.id, group.generation, offset);
    }

    /** Inserts a message at or after the read position, or one above the log: no row can exist. */
    void insert(ApplyContext entry, Group group, UnsettledMessage message) {
        UnsettledTable.insert(entry.tx, group.id, group.generation, message);
        if (!isReplayed(message)) {
            UnsettledKeyTable.insert(entry.tx, group.id, group.generation, message);
            group.keyCounts().add(message);
        }
        enter(entry, group, message);
    }

    /** Gives its keys to a message of the log that has none. Its state and its lease stay. */
    void order(ApplyContext entry, Group group, long offset, KeyOrder order) {
        Stored prior = Objects.requireNonNull(findOrSplit(entry, group, offset));
        UnsettledMessage was = prior.message();
        UnsettledMessage next = new UnsettledMessage(
                offset,
                was.state(),
                was.lease(),
                was.dueMillis(),
                was.deliveries(),
                was.firstDeliveredWallMillis(),
                was.lastDeliveredWallMillis(),
                order);
        UnsettledTable.update(entry.tx, group.id, group.generation, prior, next);
        UnsettledKeyTable.insert(entry.tx, group.id, group.generation, next);
    }

    /** Gives a message a lease that nobody holds. Its state stays. */
    void voidLease(ApplyContext entry, Group group, Stored prior) {
        UnsettledMessage was = prior.message();
        LeaseRef nobodys = new LeaseRef(was.offset(), entry.index, entry.takeOrdinals(1));
        UnsettledMessage next = with(was, nobodys, was.deliveries(), was.lastDeliveredWallMillis());
        UnsettledTable.update(entry.tx, group.id, group.generation, prior, next);
        attempts.leaseChanged(was.lease().leaseIndex(), was.lease().leaseOrdinal());
        if (isReplayed(next)) {
            group.replayed.put(next);
        }
    }

    /** Blocks a key, moves its offset, or unblocks it. */
    void block(ApplyContext entry, Group group, BlockedKey block) {
        BlockedKey prior = group.blocked.get(block.key());
        if (block.offset() == KeyPlan.NOTHING_WAITS) {
            if (prior != null) {
                BlockedKeyTable.delete(entry.tx, group.id, group.generation, block.key());
                group.blocked.remove(block.key());
            }
        } else {
            if (prior == null) {
                BlockedKeyTable.insert(entry.tx, group.id, group.generation, block);
            } else {
                BlockedKeyTable.update(entry.tx, group.id, group.generation, block);
            }
            group.blocked.put(block);
        }
        // Waiting events keep the low watermark down.
        group.touchLowWatermark(group.lowWatermark);
    }

    /**
     * Replaces a message's row. A message whose event was trimmed during its lease cannot be delivered again: released,
     * it is {@linkplain #retire retired}. Neither can one whose replay has ended, or one that is done.
     */
    void replace(ApplyContext entry, Group group, Stored prior, UnsettledMessage next) {
        if (next.state() != State.LEASED && prior.isDone()) {
            settle(entry, group, prior);
        } else if (next.state() != State.LEASED && next.offset() < state.earliest(group)) {
            retire(entry, group, prior, next);
        } else if (next.state() != State.LEASED && isReplayed(next) && !group.isReplaying()) {
            settle(entry, group, prior);
        } else {
            update(entry, group, prior, next);
        }
    }

    private void update(ApplyContext entry, Group group, Stored prior, UnsettledMessage next) {
        leave(entry, group, prior.message());
        UnsettledTable.update(entry.tx, group.id, group.generation, prior, next);
        enter(entry, group, next);
    }

    /**
     * Releases a message after a failed delivery, or marks it as exhausted after the last one. A message whose payload
     * is stored becomes a dead letter at once.
     *
     * @param next message as it would wait for its next delivery
     */
    void failDelivery(ApplyContext entry, Group group, Stored prior, UnsettledMessage next) {
        if (prior.isDone()) {
            settle(entry, group, prior);
        } else if (group.isLastDelivery(next.deliveries())) {
            exhaust(entry, group, prior, next, DeadLetter.MAX_DELIVERIES);
        } else if (isTooOldToRetry(entry, group, next.offset())) {
            retire(entry, group, prior, next);
        } else {
            replace(entry, group, prior, backedOff(entry, group, next));
        }
    }

    private boolean isTooOldToRetry(ApplyContext entry, Group group, long offset) {
        return keepsFailedJobs(group)
                && !RedrivenOffset.isRedriven(offset)
                && BatchMetadata.floor(entry.tx, group.streamId, offset)
                        .filter(batch -> entry.clockMillis - batch.stampMillis()
                                >= group.config.queue().orElseThrow().retriedMillis())
                        .isPresent();
    }

    private boolean keepsFailedJobs(Group group) {
        return group.config.queue().isPresent() && state.counters().supports(Feature.KEPT_JOBS);
    }

    /** Exhausts a message above the retention if a consumer of a queue has tried it and its event is still stored. Any other is lost. */
    private void retire(ApplyContext entry, Group group, Stored prior, UnsettledMessage next) {
        StreamState stream = state.stream(group.streamId);
        // A message whose consumer has asked for a later retry has an error, but may have no delivery that counts.
        boolean wasTried = next.deliveries() > 0 || prior.hasError();
        if (keepsFailedJobs(group) && wasTried && stream != null && next.offset() >= stream.earliest()) {
            update(entry, group, prior, with(next, State.EXHAUSTED, 0));
        } else {
            lose(entry, group, prior);
        }
    }

    /** Returns the failed message as it waits for the group's backoff, or for its own delay if that is longer. */
    UnsettledMessage backedOff(ApplyContext entry, Group group, UnsettledMessage failed) {
        long millis = Backoff.millis(group.config, failed.deliveries());
        return millis == 0 || !state.counters().supports(Feature.DELIVERY_LIMITS)
                ? failed
                : with(failed, State.DELAYED, Math.max(failed.dueMillis(), inDelayTime(entry.after(millis))));
    }

    /** Converts a log time to the time in which a delayed message has its end. Never overflows. */
    long inDelayTime(long logMillis) {
        return Math.min(logMillis, Long.MAX_VALUE - 1 - dueTimes.outageMillis()) + dueTimes.outageMillis();
    }

    /** Exhausts a message at once. Until it is stored as a dead letter, the reason waits in the row of its error. */
    void reject(ApplyContext entry, Group group, Stored prior, String reason, String error) {
        Stored row = putError(entry, group, prior, error);
        long offset = row.message().offset();
        if (!RedrivenOffset.isRedriven(offset)) {
            ErrorTable.put(entry.tx, ErrorTable.key(group.id, group.generation, offset), error, reason);
        }
        exhaust(entry, group, row, row.message(), reason);
    }

    private void exhaust(ApplyContext entry, Group group, Stored prior, UnsettledMessage next, String reason) {
        if (RedrivenOffset.isRedriven(next.offset()) && !prior.isDone()) {
            takeOut(entry, group, prior);
            moveToDeadLetters(entry, group, deadLetters.takeExhausted(entry, group, next, reason));
        } else {
            replace(entry, group, prior, with(next, State.EXHAUSTED, 0));
        }
    }

    /** Releases a leased message as if it had not been delivered. */
    void releaseUncounted(ApplyContext entry, Group group, Stored leased) {
        replace(entry, group, leased, with(uncounted(entry, leased.message()), State.READY, 0));
    }

    /** Does the same, but hides the message for a time. A queue gives it up when it would give up a failed one. */
    void retryLater(ApplyContext entry, Group group, Stored leased, long delayMillis, String error) {
        Stored row = putError(entry, group, leased, error);
        UnsettledMessage next =
                with(uncounted(entry, row.message()), State.DELAYED, inDelayTime(entry.after(delayMillis)));
        if (!row.isDone() && isTooOldToRetry(entry, group, next.offset())) {
            retire(entry, group, row, next);
        } else {
            replace(entry, group, row, next);
        }
    }

    /**
     * Takes back the last delivery, and voids its lease: the message gets one that nobody holds. Otherwise an extend by the old lease would
     * allow a second uncounted release.
     */
    private static UnsettledMessage uncounted(ApplyContext entry, UnsettledMessage message) {
        LeaseRef nobodys = new LeaseRef(message.offset(), entry.index, entry.takeOrdinals(1));
        // A lenient extend can lease a message whose only delivery was released uncounted.
        int deliveries = Math.max(0, message.deliveries() - 1);
        return with(message, nobodys, deliveries, message.lastDeliveredWallMillis());
    }

    /** Stores an exhausted message as a dead letter, and removes it from the group. */
    void moveToDeadLetters(
            ApplyContext entry, Group group, Stored exhausted, DeadLetterCommand.Dead dead, BatchHeader header) {
        Optional<ErrorTable.Row> error = exhausted.hasError()
                ? ErrorTable.row(entry.tx, ErrorTable.key(group.id, group.generation, dead.offset()))
                : Optional.empty();
        boolean isRetired = keepsFailedJobs(group)
                && !group.isLastDelivery(exhausted.message().deliveries());
        String reason = error.flatMap(ErrorTable.Row::reason).orElse(isRetired ? DeadLetter.RETENTION : dead.reason());
        countInReplay(entry, group, exhausted, ReplayOutcomes::withDeadLetter);
        takeOut(entry, group, exhausted);
        DeadLetter deadLetter = deadLetters.store(entry, group, exhausted.message(), dead.batch(), header, reason);
        error.ifPresent(row -> ErrorTable.put(entry.tx, ErrorTable.key(deadLetter), row.error()));
        moveToDeadLetters(entry, group, deadLetter);
    }

    /** Stores the last error of a message, and returns its row as it is afterwards. */
    Stored putError(ApplyContext entry, Group group, Stored prior, String error) {
        long offset = prior.message().offset();
        if (!RedrivenOffset.isRedriven(offset)) {
            return UnsettledTable.putError(entry.tx, group.id, group.generation, prior, error);
        }
        deadLetters.putError(entry, group, offset, error);
        return prior;
    }

    private void moveToDeadLetters(ApplyContext entry, Group group, DeadLetter deadLetter) {
        Group deadLetterTarget = deadLetters.deadLetterTargetOf(group, deadLetter);
        if (deadLetterTarget == null) {
            deadLetters.keep(entry, group, deadLetter);
        } else {
            deadLetters.passOn(entry, group, deadLetterTarget, deadLetter);
            redrive(entry, deadLetterTarget, deadLetter);
        }
    }

    /** Inserts a redriven message as not delivered before, with a lease newer than all earlier ones. */
    void redrive(ApplyContext entry, Group group, DeadLetter deadLetter) {
        long offset = RedrivenOffset.of(deadLetter.number());
        deadLetters.insertRedriven(entry, group, deadLetter);
        insert(
                entry,
                group,
                new UnsettledMessage(
                        offset,
                        State.READY,
                        new LeaseRef(offset, entry.index, entry.takeOrdinals(1)),
                        0,
                        0,
                        deadLetter.firstDeliveredWallMillis(),
                        deadLetter.lastDeliveredWallMillis(),
                        group.ordered() ? deadLetter.order() : KeyOrder.NONE));
    }

    /** Takes an unleased redriven message out of the group, to move it to another one. */
    DeadLetter takeRedriven(ApplyContext entry, Group group, Stored ready) {
        takeOut(entry, group, ready);
        return deadLetters.takeRedriven(entry, group, ready.message().offset());
    }

    void settle(ApplyContext entry, Group group, Stored prior) {
        takeOut(entry, group, prior);
        if (RedrivenOffset.isRedriven(prior.message().offset())) {
            deadLetters.dropRedriven(entry, group.id, prior.message().offset());
        }
    }

    /** Settles a message that no consumer has acknowledged. */
    void discard(ApplyContext entry, Group group, Stored prior) {
        countInReplay(entry, group, prior, ReplayOutcomes::withDiscard);
        settle(entry, group, prior);
    }

    private static void countInReplay(
            ApplyContext entry, Group group, Stored row, UnaryOperator<ReplayOutcomes> count) {
        if (isReplayed(row.message()) && group.isReplaying()) {
            ReplayOutcomeTable.change(entry.tx, Objects.requireNonNull(group.replay()), count);
        }
    }

    private void takeOut(ApplyContext entry, Group group, Stored prior) {
        leave(entry, group, prior.message());
        UnsettledTable.delete(entry.tx, group.id, group.generation, prior);
        if (isReplayed(prior.message())) {
            if (group.isReplaying()) {
                group.changeReplay(Replay::withOneMoreSettled);
            }
            return;
        }
        UnsettledKeyTable.delete(entry.tx, group.id, group.generation, prior.message());
        group.keyCounts().remove(prior.message());
        group.touchLowWatermark(prior.message().offset());
        if (group.ordered()) {
            entry.noteFreed(group, prior.message().order());
        }
    }

    /** Removes a message above the retention, and counts it as lost. */
    private void lose(ApplyContext entry, Group group, Stored prior) {
        settle(entry, group, prior);
        group.losses = group.losses.plus(1, entry.wallMillis);
    }

    /** Removes at most {@code max} ready messages below the offset as lost, and returns their number. */
    int loseReady(ApplyContext entry, Group group, long below, int max) {
        return takeReady(entry, group, below, max, row -> lose(entry, group, row));
    }

    /** Does the same for a queue's own retention, after which the events stay in the log. */
    int retireReady(ApplyContext entry, Group group, long below, int max) {
        return takeReady(entry, group, below, max, row -> retire(entry, group, row, row.message()));
    }

    private int takeReady(ApplyContext entry, Group group, long below, int max, Consumer<Stored> end) {
        List<Long> offsets = new ArrayList<>();
        if (group.ready > 0 && group.lowWatermark < below && max > 0) {
            try (Cursor cursor = entry.tx.cursor(
                    ColumnFamily.STATE, ReadyTable.range(group.id, group.generation, group.lowWatermark))) {
                for (; cursor.isValid() && offsets.size() < max; cursor.next()) {
                    long offset = ReadyTable.offsetAt(cursor);
                    if (offset >= below) {
                        break;
                    }
                    offsets.add(offset);
                }
            }
        }
        for (long offset : offsets) {
            Stored row = find(entry, group, offset);
            if (row == null) {
                throw new BrokenStateException("expected a message for the ready row of group " + group.id
                        + ", generation " + group.generation + ", offset " + offset);
            }
            end.accept(row);
        }
        return offsets.size();
    }

    /** Removes a row of an ended generation, which no group counts any more. */
    void removeEnded(ApplyContext entry, int groupId, long generation, Stored row) {
        UnsettledMessage message = row.message();
        removeIndexRow(entry, groupId, generation, message);
        UnsettledTable.delete(entry.tx, groupId, generation, row);
        if (!isReplayed(message)) {
            UnsettledKeyTable.delete(entry.tx, groupId, generation, message);
        }
        if (RedrivenOffset.isRedriven(message.offset())) {
            deadLetters.dropRedriven(entry, groupId, message.offset());
        }
    }

    /** Removes at most {@code max} blocked keys of an ended generation, and returns their number. */
    int removeBlocked(ApplyContext entry, int groupId, long generation, int max) {
        List<BlockedKey> found = new ArrayList<>();
        if (max > 0) {
            try (Cursor cursor = entry.tx.cursor(ColumnFamily.STATE, BlockedKeyTable.range(groupId, generation))) {
                for (; cursor.isValid() && found.size() < max; cursor.next()) {
                    found.add(BlockedKeyTable.at(cursor));
                }
            }
        }
        found.forEach(blocked -> BlockedKeyTable.delete(entry.tx, groupId, generation, blocked.key()));
        return found.size();
    }

    /**
     * As a consumer gets it. The row of a message that was released uncounted has the time of that grant, which counts only if a consumer has
     * tried the message, and has left an error with its request for a later retry.
     */
    static long firstDeliveredWallMillis(UnsettledMessage leased, boolean hasError) {
        return leased.deliveries() == 1 && !hasError && !RedrivenOffset.isRedriven(leased.offset())
                ? leased.lastDeliveredWallMillis()
                : leased.firstDeliveredWallMillis();
    }

    /** Message after another delivery, its first one if it was only delayed before. */
    static UnsettledMessage delivered(
            UnsettledMessage message, LeaseRef lease, long wallMillis, State state, long dueMillis) {
        return new UnsettledMessage(
                message.offset(),
                state,
                lease,
                dueMillis,
                message.deliveries() + 1,
                message.firstDeliveredWallMillis() == 0 ? wallMillis : message.firstDeliveredWallMillis(),
                wallMillis,
                message.order());
    }

    static UnsettledMessage with(UnsettledMessage message, State state, long dueMillis) {
        return new UnsettledMessage(
                message.offset(),
                state,
                message.lease(),
                dueMillis,
                message.deliveries(),
                message.firstDeliveredWallMillis(),
                message.lastDeliveredWallMillis(),
                message.order());
    }

    /** @param lastDelivered wall-clock time of the last delivery */
    static UnsettledMessage with(UnsettledMessage message, LeaseRef lease, int deliveries, long lastDelivered) {
        return new UnsettledMessage(
                message.offset(),
                message.state(),
                lease,
                message.dueMillis(),
                deliveries,
                message.firstDeliveredWallMillis(),
                lastDelivered,
                message.order());
    }

    private void enter(ApplyContext entry, Group group, UnsettledMessage message) {
        count(group, message, 1);
        if (isReplayed(message)) {
            group.replayed.put(message);
        }
        switch (message.state()) {
            case READY -> {
                entry.freedGroups.add(group.id);
                if (!isReplayed(message)) {
                    ReadyTable.insert(entry.tx, group.id, group.generation, message.offset());
                    entry.outcomesOf(group)
                            .ready()
                            .add(new MessageOutcomes.Message(message.offset(), message.deliveries()));
                }
            }
            case LEASED, DELAYED -> {
                DueTable.insert(entry.tx, due(group.id, group.generation, message));
                dueTimes.add(message);
            }
            case EXHAUSTED -> {
                ExhaustedTable.insert(entry.tx, exhausted(group.id, group.generation, message));
                entry.exhausted = true;
            }
        }
    }

    private void leave(ApplyContext entry, Group group, UnsettledMessage message) {
        count(group, message, -1);
        if ((message.state() == State.EXHAUSTED && group.exhausted == 0)
                || (message.state() == State.LEASED && group.limitsInFlight())) {
            entry.freedGroups.add(group.id);
        }
        if (isReplayed(message)) {
            leaveWindow(entry, group, message);
        }
        removeIndexRow(entry, group.id, group.generation, message);
    }

    /** Live events wait for the end of a replayed message's lease, whatever its outcome, and those behind a fence until it has left. */
    private static void leaveWindow(ApplyContext entry, Group group, UnsettledMessage message) {
        group.replayed.remove(message.offset());
        entry.outcomesOf(group).replayed().add(message.offset());
        if (message.state() == State.LEASED || group.fence() != Replay.NO_FENCE || !group.isReplaying()) {
            entry.freedGroups.add(group.id);
            if (group.ordered()) {
                entry.noteFreed(group, message.order());
            }
        }
    }

    private static boolean isReplayed(UnsettledMessage message) {
        return ReplayedOffset.isReplayed(message.offset());
    }

    private void removeIndexRow(ApplyContext entry, int groupId, long generation, UnsettledMessage message) {
        switch (message.state()) {
            case READY -> {
                if (!isReplayed(message)) {
                    ReadyTable.delete(entry.tx, groupId, generation, message.offset());
                }
            }
            case LEASED -> {
                removeDue(entry, groupId, generation, message);
                attempts.leaseChanged(
                        message.lease().leaseIndex(), message.lease().leaseOrdinal());
            }
            case DELAYED -> removeDue(entry, groupId, generation, message);
            case EXHAUSTED -> ExhaustedTable.delete(entry.tx, exhausted(groupId, generation, message));
        }
    }

    private void removeDue(ApplyContext entry, int groupId, long generation, UnsettledMessage message) {
        DueTable.delete(entry.tx, due(groupId, generation, message));
        dueTimes.remove(message);
    }

    private static DueTable.Due due(int groupId, long generation, UnsettledMessage message) {
        return new DueTable.Due(message.dueMillis(), groupId, generation, message.offset());
    }

    private static ExhaustedTable.Exhausted exhausted(int groupId, long generation, UnsettledMessage message) {
        return new ExhaustedTable.Exhausted(groupId, generation, message.offset());
    }

    private static void count(Group group, UnsettledMessage message, int change) {
        switch (message.state()) {
            case LEASED -> group.leased += change;
            case DELAYED -> group.delayed += change;
            case READY -> group.ready += change;
            case EXHAUSTED -> group.exhausted += change;
        }
        group.redriven += RedrivenOffset.isAboveLog(message.offset()) ? change : 0;
        group.touch();
    }
}
