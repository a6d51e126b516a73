package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.Allowance;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.settings.SinkLimits;

/**
 * The limits and the memory of one batch of a {@link LogSinkStateMachine}.
 */
final class BatchClaim implements Allowance, BatchMemory {

    final PushMemory.Claim memory;

    private final SinkLimits limits;
    private final int maxEvents;
    private final long maxSize;
    private final long room;
    private final long minBytes;
    private long eventBytes;

    /** @param minBytes what the batch is known to need from an earlier attempt, or 0 */
    BatchClaim(PushMemory.Account account, SinkLimits limits, int maxEvents, long maxSize, long minBytes) {
        this.memory = account.newClaim(0);
        this.limits = limits;
        this.maxEvents = maxEvents;
        this.maxSize = maxSize;
        this.room = account.roomForOneOfTwo();
        this.minBytes = minBytes;
    }

    @Override
    public int maxEvents() {
        return maxEvents;
    }

    @Override
    public boolean fits(int events, long valueBytes) {
        return bytes(events, valueBytes) <= room;
    }

    @Override
    public long size(SinkEvent event) {
        return limits.size().applyAsLong(event);
    }

    @Override
    public long maxSize() {
        return maxSize;
    }

    @Override
    public boolean claim(int events, long valueBytes) {
        eventBytes = bytes(events, valueBytes);
        return memory.growTo(minBytes > 0 ? 1 : events, Math.max(minBytes, eventBytes));
    }

    @Override
    public boolean reserve(long bytes) {
        return memory.growTo(1, eventBytes + bytes);
    }

    private long bytes(int events, long valueBytes) {
        return limits.copies() * valueBytes + (long) events * PushMemory.EVENT_OVERHEAD_BYTES;
    }
}
