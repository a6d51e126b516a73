package dev.penstock.broker.sinks;

import dev.penstock.broker.deliver.ReadGate;
import dev.penstock.broker.events.ResponseMemory;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The budget for the events that all sinks hold while they wait for their destinations. It is two fifths of the budget
 * for responses and counts against that, so consumers always have the rest. Memory is claimed before events are read.
 * All methods are thread-safe.
 *
 * <p>A quarter of the budget is the common part. Half of that is divided evenly among the sinks, so that slow ones
 * cannot take it from the others; a sink may hold more than its share only while the common part is less than half
 * full. The rest of the budget is for single events that do not fit there, for which sinks wait in turn. An event that
 * is larger than that whole part is admitted when the part is empty.
 */
final class PushMemory {

    /** This allows for the envelope of an event, what a sink wraps around it, and its receipt. */
    static final int EVENT_OVERHEAD_BYTES = 1_024;

    record Refusal(int events, long bytes) {}

    private final ResponseMemory responses;
    private final long maxCommonBytes;
    private final long maxLargeBytes;
    /** These accounts wait for the part for large events, in their order. */
    private final Set<Account> waiting = new LinkedHashSet<>();

    private long commonBytes;
    private long largeBytes;
    private int sinks = 1;

    PushMemory(ResponseMemory responses) {
        this.responses = responses;
        this.maxCommonBytes = responses.maxBytes() / 10;
        this.maxLargeBytes = 3 * maxCommonBytes;
    }

    synchronized void shareAmong(int activeSinks) {
        sinks = Math.max(1, activeSinks);
    }

    private long share() {
        return maxCommonBytes / 2 / sinks;
    }

    private void wakeNext() {
        if (!waiting.isEmpty()) {
            waiting.iterator().next().onTurn.run();
        }
    }

    /** Counts what one sink holds. */
    final class Account {
        private final Runnable onTurn;
        private long common;
        private long large;

        /** @param onTurn is called on any thread when {@link #awaitTurn} may have become true, and must not block */
        Account(Runnable onTurn) {
            this.onTurn = onTurn;
        }

        /** Returns how many bytes of the common part the sink may claim now. */
        long room() {
            synchronized (PushMemory.this) {
                long allowed = Math.max(share(), maxCommonBytes / 2 - commonBytes) - common;
                return Math.max(0, Math.min(allowed, maxCommonBytes - commonBytes));
            }
        }

        /** Returns true if the sink should wait for its own batches to end, because further ones would be tiny. */
        boolean isFull() {
            synchronized (PushMemory.this) {
                return common > 0 && room() < share() / 4;
            }
        }

        Claim newClaim() {
            return new Claim(this);
        }

        /**
         * Returns true if an event of this size can be claimed now. Otherwise the sink waits for its turn, unless it holds large
         * events itself: then the end of its batches comes first. It must claim or stop waiting when its turn has come.
         */
        boolean awaitTurn(long bytes) {
            synchronized (PushMemory.this) {
                if (large == 0) {
                    waiting.add(this);
                }
                return bytes <= room() || admitsLarge(bytes);
            }
        }

        void stopWaiting() {
            synchronized (PushMemory.this) {
                if (waiting.remove(this)) {
                    wakeNext();
                }
            }
        }

        private boolean admitsLarge(long bytes) {
            boolean isNext = waiting.isEmpty() || waiting.iterator().next().equals(this);
            long limit = large == 0 ? Long.MAX_VALUE : maxLargeBytes / Math.max(2, sinks);
            return isNext && (largeBytes == 0 || largeBytes + bytes <= maxLargeBytes) && large + bytes <= limit;
        }

        private void add(boolean isLarge, long bytes) {
            responses.add(bytes);
            if (isLarge) {
                large += bytes;
                largeBytes += bytes;
            } else {
                common += bytes;
                commonBytes += bytes;
            }
            if (isLarge && bytes < 0) {
                wakeNext();
            }
        }
    }

    /** The memory for some events. It is empty until the thread that reads the events of a receive is admitted. */
    final class Claim implements ReadGate {
        Optional<Refusal> refusal = Optional.empty();
        long bytes;
        private final Account account;
        private boolean isLarge;
        private boolean givenBack;

        private Claim(Account account) {
            this.account = account;
        }

        /** A claim that was given back admits nothing, because a cancelled receive ends before its grant is read. */
        @Override
        public boolean admits(int events, long bodyBytes) {
            synchronized (PushMemory.this) {
                long wanted = bodyBytes + (long) events * EVENT_OVERHEAD_BYTES;
                isLarge = wanted > account.room();
                if (givenBack || (isLarge && (events > 1 || !account.admitsLarge(wanted)))) {
                    refusal = Optional.of(new Refusal(events, wanted));
                    return false;
                }
                bytes = wanted;
                account.add(isLarge, bytes);
                account.stopWaiting();
                return true;
            }
        }

        /** Moves up to this many bytes to a claim of their own. */
        Claim split(long wanted) {
            Claim part = new Claim(account);
            part.isLarge = isLarge;
            part.bytes = Math.min(wanted, bytes);
            bytes -= part.bytes;
            return part;
        }

        void giveBack() {
            synchronized (PushMemory.this) {
                account.add(isLarge, -bytes);
                bytes = 0;
                givenBack = true;
            }
        }
    }
}
