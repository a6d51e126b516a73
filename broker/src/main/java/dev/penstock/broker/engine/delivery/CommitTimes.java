package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.LeaseRef;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers the commit times of a group's delivered messages by lease, so that an acknowledgement needs no read of the
 * log. Leases of one grant have consecutive ordinals, and share one array. Not thread-safe.
 */
final class CommitTimes {

    /** Limit for all groups together, in commit times: 8 MB. Messages that are never acknowledged use it up. */
    private static final long MAX_WEIGHT = 1_000_000;

    /** The objects of a run take as much memory as this many commit times. */
    private static final int RUN_WEIGHT = 14;

    /** A group keeps this many runs even if the others have used up the limit. */
    private static final int MIN_RUNS = 64;

    /** No entry of the log has more leases than fit into this many bits. */
    private static final int ORDINAL_BITS = 22;

    private static final class Run {
        private final long[] commitMicros;
        private int open;

        Run(long[] commitMicros) {
            this.commitMicros = commitMicros;
            this.open = commitMicros.length;
        }
    }

    private final NavigableMap<Long, Run> runs = new TreeMap<>();
    private final AtomicLong weightOfAll;

    /** @param weightOfAll shared by all groups */
    CommitTimes(AtomicLong weightOfAll) {
        this.weightOfAll = weightOfAll;
    }

    void remember(List<DeliveredMessage> messages) {
        int from = 0;
        for (int i = 1; i <= messages.size(); i++) {
            long first = key(messages.get(from).lease().lease());
            if (i == messages.size() || key(messages.get(i).lease().lease()) != first + i - from) {
                long[] commitMicros = new long[i - from];
                for (int j = from; j < i; j++) {
                    // The age of a replayed event is no delay.
                    commitMicros[j - from] = messages.get(j).isReplay()
                            ? 0
                            : messages.get(j).event().commitMicros();
                }
                remove(first);
                runs.put(first, new Run(commitMicros));
                weightOfAll.addAndGet(RUN_WEIGHT + commitMicros.length);
                from = i;
            }
        }
        while (weightOfAll.get() > MAX_WEIGHT && runs.size() > MIN_RUNS) {
            remove(runs.firstKey());
        }
    }

    /** Forgets the lease, and returns the commit time of its message; 0 if that is not known. */
    long take(LeaseRef lease) {
        long key = key(lease);
        Map.Entry<Long, Run> found = runs.floorEntry(key);
        if (found == null || key - found.getKey() >= found.getValue().commitMicros.length) {
            return 0;
        }
        Run run = found.getValue();
        if (--run.open == 0) {
            remove(found.getKey());
        }
        return run.commitMicros[(int) (key - found.getKey())];
    }

    void clear() {
        List.copyOf(runs.keySet()).forEach(this::remove);
    }

    private void remove(long key) {
        Run run = runs.remove(key);
        if (run != null) {
            weightOfAll.addAndGet(-RUN_WEIGHT - run.commitMicros.length);
        }
    }

    private static long key(LeaseRef lease) {
        return (lease.leaseIndex() << ORDINAL_BITS) + lease.leaseOrdinal();
    }
}
