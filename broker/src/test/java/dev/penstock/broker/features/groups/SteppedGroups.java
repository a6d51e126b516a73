package dev.penstock.broker.features.groups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** A group service without its thread, for simulations outside of this package. */
public final class SteppedGroups {

    private final ResponseMemory room = new ResponseMemory(1_000, () -> {});
    private final GroupService service;

    public SteppedGroups(LocalLog log, BatchCache batches, int maxInFlightPerGroup, LongSupplier nanoTime) {
        this(log, batches, new GroupLimits(maxInFlightPerGroup, Integer.MAX_VALUE, Integer.MAX_VALUE), nanoTime);
    }

    public SteppedGroups(LocalLog log, BatchCache batches, GroupLimits limits, LongSupplier nanoTime) {
        this(
                log,
                log,
                log,
                batches,
                new ReceiptHandles("secret"),
                Runnable::run,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                limits,
                nanoTime);
    }

    public SteppedGroups(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            ReceiptHandles receiptHandles,
            Executor readers,
            Clock wallClock,
            int maxInFlightPerGroup,
            LongSupplier nanoTime) {
        this(
                submitter,
                leader,
                state,
                batches,
                receiptHandles,
                readers,
                wallClock,
                new GroupLimits(maxInFlightPerGroup, Integer.MAX_VALUE, Integer.MAX_VALUE),
                nanoTime);
    }

    public SteppedGroups(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            ReceiptHandles receiptHandles,
            Executor readers,
            Clock wallClock,
            GroupLimits limits,
            LongSupplier nanoTime) {
        service = new GroupService(
                submitter, leader, state, batches, receiptHandles, readers, room, wallClock, limits, nanoTime);
    }

    public GroupService service() {
        return service;
    }

    /** A budget of 1,000 bytes for responses. */
    public ResponseMemory room() {
        return room;
    }

    /** One round of the pending receives. */
    public void round() {
        service.delivery().round();
    }
}
