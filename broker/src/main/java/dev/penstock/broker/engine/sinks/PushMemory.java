package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReadGate;
import dev.penstock.broker.engine.events.ResponseMemory;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The budget for the events that all sinks hold while they wait for their destinations. It is two fifths of the budget
 * for responses and counts against that, so consumers always have the rest. Memory is claimed before events are read,
 * also for the copies that a sink makes. A claim grows if a transform enlarges the events, or if the sink asks for more.
 * All methods are thread-safe.
 *
 * <p>A quarter of the budget is the common part. Half of that is divided evenly among the sinks, so that slow ones
 * cannot take it from the others; a sink may hold more than its share only while the common part is less than half
 * full. The rest of the budget is for single events that do not fit there, for which sinks wait in turn. An event that
 * is larger than that whole part is admitted when the part is empty. Its excess does not count against the responses, because a
 * destination that hangs must not stop the consumers.
 */
final class PushMemory {

    /** This allows for the envelope of an event, what a sink wraps around it, and its receipt. */
    static final int EVENT_OVERHEAD_BYTES = 1_024;

    /** The part of that overhead which is in the JSON of a rendered event. */
    private static final int ENVELOPE_BYTES = 512;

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

    /** Returns the size of rendered events without their envelopes. */
    private static long valueBytes(List<DeliveredMessage> messages) {
        return messages.stream()
                .mapToLong(one -> Math.max(0, one.event().bytes() - ENVELOPE_BYTES))
                .sum();
    }

    synchronized void shareAmong(int activeSinks) {
        sinks = Math.max(1, activeSinks);
    }

    private long share() {
        return maxCommonBytes / 2 / sinks;
    }

    private long countedBytes() {
        return Math.min(commonBytes + largeBytes, maxCommonBytes + maxLargeBytes);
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

        /** Returns the room for a batch that leaves as much for the next one, which is prepared while it is written. */
        long roomForOneOfTwo() {
            synchronized (PushMemory.this) {
                return Math.min(room(), (room() + common) / 2);
            }
        }

        /** Returns true if the sink should wait for its own batches to end, because further ones would be tiny. */
        boolean isFull() {
            synchronized (PushMemory.this) {
                return common > 0 && room() < share() / 4;
            }
        }

        /** @param minBytes what the event is known to need from an earlier attempt, or 0 */
        Claim newClaim(long minBytes) {
            return new Claim(this, minBytes);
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
                return bytes <= room() || (isNext() && fitsLarge(bytes));
            }
        }

        void stopWaiting() {
            synchronized (PushMemory.this) {
                if (waiting.remove(this)) {
                    wakeNext();
                }
            }
        }

        private boolean isNext() {
            return waiting.isEmpty() || waiting.iterator().next().equals(this);
        }

        private boolean fitsLarge(long bytes) {
            long limit = large == 0 ? Long.MAX_VALUE : maxLargeBytes / Math.max(2, sinks);
            return (largeBytes == 0 || largeBytes + bytes <= maxLargeBytes) && large + bytes <= limit;
        }

        private void add(boolean isLarge, long bytes) {
            long before = countedBytes();
            if (isLarge) {
                large += bytes;
                largeBytes += bytes;
            } else {
                common += bytes;
                commonBytes += bytes;
            }
            responses.add(countedBytes() - before);
            if (isLarge && bytes < 0) {
                wakeNext();
            }
        }
    }

    /** The memory for some events. It is empty until the thread that reads the events of a receive is admitted. */
    final class Claim implements ReadGate {
        Optional<Refusal> refusal = Optional.empty();
        long bytes;
        /** How many times as large as stored the events are when rendered, or 0 until they are. */
        long growth;

        private final Account account;

        private final long minBytes;
        private long storedBytes;
        private boolean isLarge;
        private boolean givenBack;

        private Claim(Account account, long minBytes) {
            this.account = account;

            this.minBytes = minBytes;
        }

        @Override
        public boolean admits(int events, long bodyBytes) {
            synchronized (PushMemory.this) {
                storedBytes = Math.max(1, bodyBytes);
                boolean admitted = growFor(events, bodyBytes);
                if (admitted) {
                    account.stopWaiting();
                }
                return admitted;
            }
        }

        /** Returns false if the admitted events have become too large, so that they must be dropped. */
        boolean admitsRendered(List<DeliveredMessage> messages) {
            long rendered = valueBytes(messages);
            synchronized (PushMemory.this) {
                if (messages.isEmpty()) {
                    return true;
                }
                growth = Math.max(1, (long) Math.ceil((double) rendered / storedBytes));
                return growFor(messages.size(), rendered);
            }
        }

        private boolean growFor(int events, long valueBytes) {
            return growTo(events, Math.max(minBytes, valueBytes + (long) events * EVENT_OVERHEAD_BYTES));
        }

        /**
         * Makes the claim this large, or else keeps it and notes the refusal. A claim that was given back stays empty, because a
         * cancelled receive ends before its grant is read.
         *
         * @param events how many need the bytes; only a single one may use the part for large events
         */
        boolean growTo(int events, long wanted) {
            synchronized (PushMemory.this) {
                if (wanted <= bytes && !givenBack) {
                    return true;
                }
                account.add(isLarge, -bytes);
                boolean large = wanted > account.room();
                boolean hasTurn = events == 1 && (isLarge || account.isNext());
                boolean fits = !givenBack && (!large || (hasTurn && account.fitsLarge(wanted)));
                if (fits) {
                    isLarge = large;
                    bytes = wanted;
                } else {
                    refusal = Optional.of(new Refusal(events, wanted));
                }
                account.add(isLarge, bytes);
                return fits;
            }
        }

        /** Moves up to this many bytes to a claim of their own. */
        Claim split(long wanted) {
            Claim part = new Claim(account, 0);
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
