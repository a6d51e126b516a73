package dev.penstock.storage.kv.rocks;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Open views, and deleted ranges that wait for views which may still read them. Thread-safe. */
final class OpenViews {

    /** Most views are closed within milliseconds. The space behind a slower one is freed by a later call. */
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Range whose rows no open view can see. */
    record Unseen(ColumnFamily family, KeyRange range) {}

    /** @param nextView views with a lower number may read the range */
    private record DelayedDeletion(ColumnFamily family, KeyRange range, long nextView) {
        boolean isOf(ColumnFamily otherSpace, KeyRange other) {
            return family == otherSpace
                    && Arrays.equals(range.from(), other.from())
                    && Arrays.equals(range.to(), other.to());
        }
    }

    private final TreeSet<Long> open = new TreeSet<>();
    private final List<DelayedDeletion> waiting = new ArrayList<>();
    private long nextView;

    /** Registers a view; the caller takes its snapshot afterwards. */
    synchronized long opened() {
        open.add(nextView);
        return nextView++;
    }

    synchronized void closed(long number) {
        open.remove(number);
        notifyAll();
    }

    /** Waits a moment for the views that are open at this time. */
    synchronized void awaitOpenOnes() {
        long firstLater = nextView;
        long deadline = System.nanoTime() + MAX_WAIT_NANOS;
        try {
            long left = MAX_WAIT_NANOS;
            while (left > 0 && !open.isEmpty() && open.first() < firstLater) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = deadline - System.nanoTime();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Adds a range, and returns each added range once, as soon as no view can see its rows. */
    synchronized List<Unseen> unseen(ColumnFamily family, KeyRange range) {
        if (waiting.stream().noneMatch(entry -> entry.isOf(family, range))) {
            waiting.add(new DelayedDeletion(family, range, nextView));
        }
        awaitOpenOnes();
        List<Unseen> found = new ArrayList<>();
        long oldestOpen = open.isEmpty() ? Long.MAX_VALUE : open.first();
        waiting.removeIf(entry -> {
            boolean isUnseen = entry.nextView <= oldestOpen;
            if (isUnseen) {
                found.add(new Unseen(entry.family, entry.range));
            }
            return isUnseen;
        });
        return found;
    }
}
