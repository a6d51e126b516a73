package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.ReadGate;
import java.util.Optional;

/** Claims the memory for the events of one receive before they are read. Thread-safe. */
final class ReceiveGate implements ReadGate {

    /**
     * @param claim empty if no events were admitted
     * @param refusedEvents number of events for which there was no memory
     * @param bytes memory that the events need; 0 if none were granted
     */
    record Decision(Optional<PushMemory.Claim> claim, int refusedEvents, long bytes) {}

    private final PushMemory.Account memory;
    private Decision decision = new Decision(Optional.empty(), 0, 0);
    private boolean ended;

    ReceiveGate(PushMemory.Account memory) {
        this.memory = memory;
    }

    @Override
    public synchronized boolean admits(int events, long bodyBytes) {
        if (ended) {
            return false;
        }
        long bytes = bodyBytes + (long) events * PushMemory.EVENT_OVERHEAD_BYTES;
        Optional<PushMemory.Claim> claim = memory.claim(events, bytes);
        decision = new Decision(claim, claim.isPresent() ? 0 : events, bytes);
        return claim.isPresent();
    }

    /** Admits nothing from now on, because a cancelled receive ends before its grant is read. The caller owns the claim. */
    synchronized Decision end() {
        ended = true;
        return decision;
    }
}
