package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.ReadPlan;
import dev.penstock.broker.engine.sinks.log.ReadResult;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The batches of a {@link LogSinkStateMachine} from one position on, until one fails or the sink is changed. It keeps those in flight
 * in their order, and at most one that is prepared.
 */
final class Run {

    /** The result of a read, until the destination has responded to it. */
    static final class Batch {
        final ReadResult readResult;
        final BatchClaim claim;
        int deliveries;
        long sentMillis;
        /** Empty until the sink has answered. */
        List<Outcome> outcomes = List.of();

        Batch(ReadResult readResult, BatchClaim claim) {
            this.readResult = readResult;
            this.claim = claim;
        }
    }

    private static final int MAX_GROWN_EVENTS = 8_000;

    /** Batches grow only while each takes less than this part of the timeout. */
    private static final int QUICK_PART = 20;

    final ReadPlan readPlan;
    final SinkSpec spec;
    final GroupState group;
    final ArrayDeque<Batch> inFlight = new ArrayDeque<>();

    private @Nullable Batch prepared;
    private ReadResult.Rest rest = new ReadResult.Rest(0, 0, 0);
    private int maxEvents;
    private long readMillis;
    private long activeMillis;
    private long transactionMillis;
    private boolean reading;
    private boolean ending;
    private boolean failed;
    private boolean hasSucceeded;
    private boolean inTransaction;

    Run(ReadPlan readPlan, SinkSpec spec, GroupState group) {
        this.readPlan = readPlan;
        this.spec = spec;
        this.group = group;
        this.maxEvents = spec.limits().events();
    }

    /** Sends nothing more. The outcomes of the batches in flight still count. */
    void end() {
        ending = true;
        if (prepared != null) {
            prepared.claim.memory.giveBack();
            prepared = null;
        }
    }

    /**
     * Ends the run, whose later batches in flight do not count. The sink has rolled back what it has judged itself. If a check in front of
     * it may have failed instead, its transaction counts as open, so that it keeps no locks during the wait.
     */
    void fail(Batch batch, Outcome outcome) {
        end();
        failed = true;
        inTransaction = batch.readResult.sequence().continues()
                && (outcome.fault() == Outcome.Fault.NEEDS_REPAIR || outcome.fault() == Outcome.Fault.DESTINATION);
    }

    /** A sink that waits for each batch gets larger ones, which share the round trips to its destination, unless its user has asked for small ones. */
    void succeeded(Batch batch, long nowMillis) {
        hasSucceeded = true;
        activeMillis = nowMillis;
        SinkLimits limits = spec.limits();
        boolean grows = limits.events() == SinkSettings.GROWING_BATCH_SIZE
                && limits.concurrency() == 1
                && nowMillis - batch.sentMillis < limits.timeoutMillis() / QUICK_PART;
        maxEvents = grows
                ? Math.min(
                        MAX_GROWN_EVENTS,
                        Math.max(maxEvents, 2 * batch.readResult.events().size()))
                : limits.events();
    }

    int maxEvents() {
        return maxEvents;
    }

    boolean hasFailed() {
        return failed;
    }

    boolean isEnding() {
        return ending;
    }

    boolean isIdle() {
        return !reading && prepared == null && inFlight.isEmpty();
    }

    boolean isCaughtUp() {
        return !ending && prepared == null && inFlight.isEmpty() && rest.waitMillis() == ReadResult.Rest.CAUGHT_UP;
    }

    /** Returns whether the sink has got a part of a transaction, and not its end. */
    boolean isInTransaction() {
        return inTransaction;
    }

    /** Returns whether a transaction at the destination has waited for the log for longer than a batch may take. */
    boolean isStalled(long nowMillis) {
        return inTransaction
                && isIdle()
                && nowMillis - activeMillis > spec.limits().timeoutMillis();
    }

    /** Returns how long ago the first batch of the present transaction was sent. */
    long transactionAgeMillis(long nowMillis) {
        return nowMillis - transactionMillis;
    }

    /** Returns when the next read is due, or {@link Long#MAX_VALUE} if something else must happen first. */
    long readDueMillis(long streamEnd) {
        if (ending || reading || prepared != null) {
            return Long.MAX_VALUE;
        }
        // A batch that is prepared before it can be full would only make the events after it wait.
        boolean canBeFull = rest.waitMillis() == 0
                || streamEnd - rest.position() >= spec.limits().events();
        if (!inFlight.isEmpty() && !(hasSucceeded && (canBeFull || hasFreeSlot()))) {
            return Long.MAX_VALUE;
        }
        if (streamEnd > rest.seenEnd() || rest.waitMillis() == 0) {
            return Long.MIN_VALUE;
        }
        return rest.waitMillis() == ReadResult.Rest.CAUGHT_UP ? Long.MAX_VALUE : readMillis + rest.waitMillis();
    }

    private boolean hasFreeSlot() {
        return inFlight.size() < spec.limits().concurrency();
    }

    void beginRead() {
        reading = true;
    }

    void endRead(Optional<ReadResult> readResult, BatchClaim claim, long nowMillis) {
        reading = false;
        if (ending || readResult.isEmpty()) {
            claim.memory.giveBack();
            end();
            return;
        }
        ReadResult.Rest next = readResult.get().rest();
        if (next.waitMillis() == 0 || next.seenEnd() > rest.seenEnd()) {
            activeMillis = nowMillis;
        }
        rest = next;
        readMillis = nowMillis;
        prepared = new Batch(readResult.get(), claim);
    }

    /** Takes the prepared batch if its turn has come. One without events waits for all before it, because it moves the position. */
    Optional<Batch> takePrepared(long nowMillis) {
        Batch next = prepared;
        if (next == null || !(next.readResult.events().isEmpty() ? inFlight.isEmpty() : hasFreeSlot())) {
            return Optional.empty();
        }
        prepared = null;
        transactionMillis = inTransaction ? transactionMillis : nowMillis;
        inTransaction = next.readResult.leavesOpen();
        next.sentMillis = nowMillis;
        ending = readPlan.redrives() || next.readResult.rest().position() >= readPlan.stop();
        return Optional.of(next);
    }
}
