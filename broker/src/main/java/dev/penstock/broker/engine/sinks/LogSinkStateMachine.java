package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.sinks.Run.Batch;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.ReadPlan;
import dev.penstock.broker.engine.sinks.log.ReadResult;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes all decisions for a sink that follows the log: what to read, what to send, and when to store the position. It does no IO and reads
 * no clock. Its runner tells it what has happened, and then calls {@link #step} to get the effects.
 *
 * <p>Every failure and every change has the same remedy. The {@link Run} ends, the {@link Progress} is stored, and a new run begins at the
 * first event that is not confirmed. These invariants hold:
 *
 * <ul>
 *   <li>Two runs never overlap, and at most one position is being stored.
 *   <li>A run begins only from a stored position, and when its {@link Restart} is due.
 *   <li>Only an outcome for the present settings changes the sink's health, send window or hold.
 * </ul>
 */
final class LogSinkStateMachine {

    /** Keeps a sink that only defers its events from occupying a processor. */
    private static final long DEFERRED_MILLIS = 10;

    /** The applied state, as far as it concerns the sink. */
    record Seen(GroupState group, long streamEnd) {}

    private final List<Effect> effects = new ArrayList<>();
    private final PushMemory.Account memory;
    private final Health health;

    private SinkSpec spec;
    private Seen seen;
    private Progress progress;
    private Hold hold = new Hold();
    private SendWindow sendWindow = SendWindow.full(1);
    private BatchLimit limit = BatchLimit.full(1);
    private @Nullable Run run;
    private long runs;
    private long boundary = ReadPlan.NONE;
    private Restart restart = Restart.READY;
    private boolean open;
    private boolean storing;

    /** The memory that the next event needs and did not get, or 0. */
    private long eventBytes;
    /** The memory that the sink has asked for in vain. Each batch gets it until the sink has finished a transaction. */
    private long reservedBytes;

    LogSinkStateMachine(SinkSpec spec, Seen seen, PushMemory.Account memory, long disableAfterMillis) {
        this.spec = spec;
        this.seen = seen;
        this.memory = memory;
        this.progress = new Progress(seen.group);
        this.health = new Health(disableAfterMillis, effects);
    }

    /** Begins, or goes on with changed settings. Any change but a record of its health may have repaired the sink. */
    void open(SinkSpec changed, Now now) {
        if (!open || !changed.onlyRecordsHealth(spec, sendWindow.isPaused(now.millis()))) {
            health.reset(changed);
            sendWindow = SendWindow.full(1);
            limit = BatchLimit.full(changed.limits().bytes());
            progress.cancelDeadLetter();
            endPause(now);
        }
        endRun();
        spec = changed;
        open = true;
    }

    /** Sends nothing more. The batches in flight are still confirmed, and the position is stored. */
    void close() {
        open = false;
        effects.add(new Effect.ShowPause(0));
        endRun();
    }

    boolean isCurrent(SinkSpec other) {
        return open && spec.revision() == other.revision();
    }

    boolean isIdle() {
        return run == null && !storing && (progress.isStored() || progress.hasFailed());
    }

    Optional<HeldEvent> held() {
        return hold.event().filter(event -> open);
    }

    void endPause(Now now) {
        setSendWindow(sendWindow.unpaused(), now);
        restart = Restart.READY;
    }

    /** Returns false unless the sink is held at this offset. */
    boolean skip(long offset, boolean wholeTransaction, Now now) {
        if (held().filter(event -> event.offset() == offset).isEmpty()) {
            return false;
        }
        progress.skip(hold.message(), wholeTransaction);
        hold.end();
        endRun();
        endPause(now);
        return true;
    }

    private void endRun() {
        memory.stopWaiting();
        if (run != null) {
            run.end();
        }
    }

    /** @param readResult is empty if the run cannot go on */
    void read(Effect.Read read, Optional<ReadResult> readResult, Now now) {
        memory.stopWaiting();
        eventBytes = read.claim()
                .memory
                .refusal
                .filter(refusal -> refusal.events() == 1)
                .map(PushMemory.Refusal::bytes)
                .orElse(0L);
        read.run().endRead(readResult, read.claim(), now.millis());
    }

    void readFailed(Effect.Read read, Now now) {
        read(read, Optional.empty(), now);
        setSendWindow(sendWindow.failed(true, 0, now.millis()), now);
    }

    void stored(Checkpoint checkpoint, boolean succeeded) {
        storing = false;
        progress.endStore(checkpoint, succeeded);
    }

    /** A batch that never ends has no outcome, so its failure is recorded here. */
    void overdue(Now now) {
        health.failed(spec, Outcome.unavailable(""), now.wallMillis());
    }

    void sent(Effect.Write write, List<Outcome> outcomes, Now now) {
        Run of = write.run();
        write.batch().outcomes = outcomes;
        while (!of.inFlight.isEmpty() && !of.inFlight.element().outcomes.isEmpty()) {
            Batch batch = of.inFlight.remove();
            batch.claim.memory.giveBack();
            if (!of.hasFailed()) {
                settle(of, batch, BatchOutcome.of(batch.readResult, batch.outcomes), now);
            }
        }
    }

    private void settle(Run of, Batch batch, BatchOutcome batchOutcome, Now now) {
        effects.add(new Effect.Report(batch, batchOutcome));
        confirm(of, batch.readResult, batchOutcome.written());
        if (batchOutcome.outcome().isAccepted()) {
            of.succeeded(batch, now.millis());
        } else {
            of.fail(batch, batchOutcome.outcome());
        }
        // An outcome for an earlier revision says nothing about the present destination.
        if (isCurrent(of.spec)) {
            applyOutcome(of, batch, batchOutcome, now);
        }
    }

    private void confirm(Run of, ReadResult readResult, int written) {
        progress.confirm(of, readResult, written);
        if (written > 0 && !readResult.leavesOpen()) {
            reservedBytes = 0;
        }
        if (progress.hasFinished(hold.message())) {
            hold.end();
        }
    }

    private void applyOutcome(Run of, Batch batch, BatchOutcome batchOutcome, Now now) {
        Outcome outcome = batchOutcome.outcome();
        if (outcome.isAccepted()) {
            limit = limit.accepted(now.millis());
            // The first parts of a transaction that always fails at its end are no sign of health.
            if (!batch.readResult.leavesOpen()) {
                markHealthy(now);
            }
        } else if (batchOutcome.isRefusal()) {
            markHealthy(now);
            refused(of, batch.readResult, batchOutcome, now);
        } else if (batchOutcome.isDeferred()) {
            if (batchOutcome.written() > 0 && !batch.readResult.leavesOpen()) {
                markHealthy(now);
            }
            batch.claim.memory.refusal.ifPresent(refusal -> reservedBytes = refusal.bytes());
            restart = new Restart.Delayed(now.millis() + (batchOutcome.written() == 0 ? DEFERRED_MILLIS : 0));
        } else if (outcome.fault() == Outcome.Fault.BATCH_SIZE) {
            limit = limit.refused(
                    batch.readResult.events().stream()
                            .mapToLong(batch.claim::size)
                            .sum(),
                    now.millis());
            if (outcome.retryAfterMillis() > 0) {
                setSendWindow(sendWindow.failed(true, outcome.retryAfterMillis(), now.millis()), now);
            }
        } else {
            hold.end();
            setSendWindow(sendWindow.failed(true, outcome.retryAfterMillis(), now.millis()), now);
            health.failed(spec, outcome, now.wallMillis());
        }
    }

    private void markHealthy(Now now) {
        setSendWindow(sendWindow.succeeded(1), now);
        health.works(spec);
    }

    private void refused(Run of, ReadResult readResult, BatchOutcome batchOutcome, Now now) {
        int start = readResult.sequence().startOfTransaction(batchOutcome.failedIndex());
        if (start > batchOutcome.written()) {
            boundary = readResult.messages()[start];
            return;
        }
        String kind = batchOutcome.outcome().fault() == Outcome.Fault.INVALID_EVENT
                ? DeadLetter.REJECTED
                : DeadLetter.MAX_DELIVERIES;
        hold.refused(
                readResult.messages()[batchOutcome.failedIndex()],
                readResult.events().get(batchOutcome.failedIndex()),
                batchOutcome.outcome(),
                now.wallMillis());
        holdOrDeadLetter(of, batchOutcome.outcome(), kind, true, now);
    }

    private void holdOrDeadLetter(Run of, Outcome outcome, String kind, boolean holds, Now now) {
        int maxDeliveries = SinkSettings.maxDeliveries(seen.group.config());
        if (progress.isSkipped(hold.message())) {
            hold.end();
        } else if (!holds || hold.isLastDelivery(outcome, maxDeliveries)) {
            progress.giveUp(hold.giveUp(kind, seen.streamEnd));
        } else {
            // A large transaction that is written again and again takes at most half of the destination's time.
            restart = new Restart.Delayed(now.millis()
                    + Math.max(hold.retryMillis(outcome, maxDeliveries), of.transactionAgeMillis(now.millis())));
        }
    }

    /** Returns all that is to be done now. It must also be called when the stream grows, and every second. */
    List<Effect> step(Now now, Optional<Seen> applied) {
        seen = applied.orElse(seen);
        GroupState group = seen.group;
        boolean mayWrite = open && applied.isPresent() && !group.paused() && group.planVersion() == spec.revision();
        if (!mayWrite || !progress.isOf(group)) {
            endRun();
        }
        if (group.redriven() > 0) {
            progress.cancelDeadLetter();
        }
        if (run != null) {
            advance(run, now);
        }
        if (run == null && !storing && mayWrite) {
            begin(now);
        }
        store(now);
        List<Effect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    private void begin(Now now) {
        if (!progress.isOf(seen.group)) {
            progress = new Progress(seen.group);
            hold = new Hold();
            endPause(now);
        }
        if (RedrivenOffset.isRedriven(hold.message()) && seen.group.redriven() == 0) {
            hold.end();
        }

        if (progress.isStored()
                && isDue(Math.max(restart.dueMillis(seen.streamEnd, now), sendWindow.pausedUntilMillis()), now)) {
            run = new Run(progress.readPlan(++runs, seen.group.redriven() > 0, boundary), spec, seen.group);
            restart = Restart.READY;
            advance(run, now);
        }
    }

    private void advance(Run current, Now now) {
        if (seen.group.redriven() > 0 && !current.readPlan.redrives() && !current.isInTransaction()) {
            endRun();
        }
        current.takePrepared(now.millis()).ifPresent(batch -> send(current, batch, now));
        if (isDue(current.readDueMillis(seen.streamEnd), now)) {
            readAhead(current);
        } else if (current.isStalled(now.millis())) {
            endRun();
            restart = new Restart.Stalled(seen.streamEnd, now.millis());
        }
        if (current.isCaughtUp()) {
            health.works(spec);
            effects.add(new Effect.ShowCaughtUp());
        }
        if (current.isEnding() && current.isIdle()) {
            if (current.isInTransaction()) {
                effects.add(new Effect.CloseSink());
            }
            memory.stopWaiting();
            run = null;
        }
    }

    private void send(Run current, Batch batch, Now now) {
        ReadResult readResult = batch.readResult;
        if (!readResult.events().isEmpty()) {
            batch.deliveries = hold.deliveries(readResult.messages()[0]);
            current.inFlight.add(batch);
            effects.add(new Effect.Write(current, batch));
            return;
        }
        batch.claim.memory.giveBack();
        confirm(current, readResult, 0);
        readResult.unfit().ifPresent(unfit -> {
            Outcome outcome = Outcome.invalid(unfit.error());
            current.end();
            hold.refused(unfit.message(), unfit.event(), outcome, now.wallMillis());
            holdOrDeadLetter(current, outcome, unfit.kind(), unfit.holds(), now);
        });
    }

    /** Other sinks wait after this one, so it asks for its turn for much memory only when it could send at once. */
    private void readAhead(Run current) {
        long wanted = Math.max(eventBytes, reservedBytes);
        boolean hasMemory =
                current.inFlight.isEmpty() ? wanted == 0 || memory.awaitTurn(wanted) : wanted == 0 && !memory.isFull();
        if (hasMemory) {
            current.beginRead();
            effects.add(new Effect.Read(
                    current, new BatchClaim(memory, spec.limits(), current.maxEvents(), limit.bytes(), wanted)));
        }
    }

    private void store(Now now) {
        if (storing || progress.isStored() || (!open && progress.hasFailed())) {
            return;
        }
        if (isDue(progress.dueMillis(run == null, run != null && run.isCaughtUp()), now)) {
            storing = true;
            effects.add(new Effect.Store(progress.beginStore(now.millis())));
        }
    }

    /** Asks for a step at that time if it has not come yet. */
    private boolean isDue(long millis, Now now) {
        if (millis > now.millis() && millis != Long.MAX_VALUE) {
            effects.add(new Effect.StepAt(millis));
        }
        return millis <= now.millis();
    }

    private void setSendWindow(SendWindow changed, Now now) {
        sendWindow = changed;
        effects.add(new Effect.ShowPause(changed.pausedUntilWallMillis(now)));
    }
}
