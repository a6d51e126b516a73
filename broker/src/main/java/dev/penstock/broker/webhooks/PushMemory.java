package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.ResponseMemory;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The budget for the events that all webhooks hold while they wait for their endpoints. It is two fifths of the budget
 * for responses and counts against that, so consumers always have the rest. Memory is claimed before events are read.
 * Thread-safe.
 *
 * <p>A quarter of the budget is the common part. Half of that is divided evenly among the webhooks, so that slow ones
 * cannot take it from the others; a webhook may hold more than its share only while the common part is less than half
 * full. The rest of the budget is for single events that do not fit there, for which webhooks wait in turn. An event that
 * is larger than that whole part is admitted when the part is empty.
 */
final class PushMemory {

    /** Allowance for the envelope of an event, its attributes as a CloudEvent, and its receipt. */
    static final int EVENT_OVERHEAD_BYTES = 1_024;

    private final ResponseMemory responses;
    private final long maxCommonBytes;
    private final long maxLargeBytes;
    /** Accounts that wait for the part for large events, the next one first. */
    private final Set<Account> waiting = new LinkedHashSet<>();

    private long commonBytes;
    private long largeBytes;
    private int webhooks = 1;

    PushMemory(ResponseMemory responses) {
        this.responses = responses;
        this.maxCommonBytes = responses.maxBytes() / 10;
        this.maxLargeBytes = 3 * maxCommonBytes;
    }

    synchronized void shareAmong(int activeWebhooks) {
        webhooks = Math.max(1, activeWebhooks);
    }

    /** @param onTurn called on any thread when {@link Account#awaitTurn} may have become true: be short */
    Account open(Runnable onTurn) {
        return new Account(onTurn);
    }

    private long share() {
        return maxCommonBytes / 2 / webhooks;
    }

    private void wakeNext() {
        if (!waiting.isEmpty()) {
            waiting.iterator().next().onTurn.run();
        }
    }

    /** What one webhook holds. */
    final class Account {
        private final Runnable onTurn;
        private long common;
        private long large;

        private Account(Runnable onTurn) {
            this.onTurn = onTurn;
        }

        /** Returns how many bytes of the common part the webhook may claim now. */
        long room() {
            synchronized (PushMemory.this) {
                long allowed = Math.max(share(), maxCommonBytes / 2 - commonBytes) - common;
                return Math.max(0, Math.min(allowed, maxCommonBytes - commonBytes));
            }
        }

        /** True if the webhook should wait for its own requests to end, because further ones would be tiny. */
        boolean isFull() {
            synchronized (PushMemory.this) {
                return common > 0 && room() < share() / 4;
            }
        }

        /** Empty if there is no memory for these events now. */
        Optional<Claim> claim(int events, long bytes) {
            synchronized (PushMemory.this) {
                boolean isLarge = bytes > room();
                if (isLarge && (events > 1 || !admitsLarge(bytes))) {
                    return Optional.empty();
                }
                add(isLarge, bytes);
                stopWaiting();
                return Optional.of(new Claim(this, isLarge, bytes));
            }
        }

        /**
         * True if an event of this size can be claimed now. Otherwise the webhook waits for its turn, unless it holds large
         * events itself: then the end of its requests comes first. It must claim or stop waiting when its turn has come.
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
            long limit = large == 0 ? Long.MAX_VALUE : maxLargeBytes / Math.max(2, webhooks);
            return isNext && (largeBytes == 0 || largeBytes + bytes <= maxLargeBytes) && large + bytes <= limit;
        }

        private void add(boolean isLarge, long bytes) {
            synchronized (PushMemory.this) {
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
    }

    /** Memory that is claimed for some events. One thread at a time. */
    static final class Claim {
        private final Account account;
        private final boolean isLarge;
        private long bytes;

        private Claim(Account account, boolean isLarge, long bytes) {
            this.account = account;
            this.isLarge = isLarge;
            this.bytes = bytes;
        }

        long bytes() {
            return bytes;
        }

        /** Moves up to this many bytes to a claim of their own. */
        Claim split(long wanted) {
            long moved = Math.min(wanted, bytes);
            bytes -= moved;
            return new Claim(account, isLarge, moved);
        }

        /** Does nothing the second time. */
        void giveBack() {
            account.add(isLarge, -bytes);
            bytes = 0;
        }
    }
}
