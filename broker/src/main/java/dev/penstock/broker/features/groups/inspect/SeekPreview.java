package dev.penstock.broker.features.groups.inspect;

import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * What a group would get after a seek, by its current filter.
 *
 * @param events all from the new position to the end of the stream or the group
 * @param again those of them that lie before the group's read position
 * @param skipped those that a seek forwards passes, from the read position on
 * @param exact false if the time did not suffice, so that the numbers are estimated from samples of the whole range
 */
public record SeekPreview(long events, long again, long skipped, boolean exact) {

    /** A long range is sampled at this many places, because tables are often written in bursts. */
    private static final int MAX_PARTS = 32;

    /** Shorter parts would read the same batches several times. */
    private static final int MIN_PART_EVENTS = 10_000;

    /** Blocks on the store. The offset {@code end} is that of the group after the seek. */
    public static SeekPreview of(StreamScan scan, GroupState group, long to, long end) {
        GroupFilter filter = GroupFilter.ifReadable(group)
                .orElseGet(() -> GroupFilter.compile(EventFilter.ALL))
                .withoutDiscards()
                .until(end);
        long position = Math.min(group.readPosition(), group.config().endOffset());
        List<Part> between = parts(scan, Math.min(to, position), Math.min(Math.max(to, position), end));
        List<Part> after = parts(scan, Math.max(to, position), end);
        Queue<Part> unfinished = new ArrayDeque<>(between);
        unfinished.addAll(after);
        // Every part gets a sample, however late it is.
        for (int unsampled = unfinished.size();
                !unfinished.isEmpty() && (unsampled > 0 || !scan.isSpent());
                unsampled--) {
            Part part = unfinished.remove();
            part.advance(scan, filter);
            if (part.next < part.to) {
                unfinished.add(part);
            }
        }
        long again = to < position ? sum(between) : 0;
        return new SeekPreview(again + sum(after), again, to < position ? 0 : sum(between), unfinished.isEmpty());
    }

    private static List<Part> parts(StreamScan scan, long wantedFrom, long wantedTo) {
        long from = Math.max(wantedFrom, scan.stream().earliest());
        long to = Math.min(wantedTo, scan.stream().end());
        long length = Math.max(MIN_PART_EVENTS, (to - from) / MAX_PARTS + 1);
        List<Part> parts = new ArrayList<>();
        for (long at = from; at < to; at += length) {
            parts.add(new Part(at, Math.min(to, at + length)));
        }
        return parts;
    }

    private static long sum(List<Part> parts) {
        return Math.round(parts.stream()
                .mapToDouble(part -> (double) part.matched * (part.to - part.from) / (part.next - part.from))
                .sum());
    }

    /** A range of offsets, which is counted from its beginning. */
    private static final class Part {

        final long from;
        final long to;
        long next;
        long matched;

        Part(long from, long to) {
            this.from = from;
            this.to = to;
            this.next = from;
        }

        void advance(StreamScan scan, GroupFilter filter) {
            LogBatch read = new LogBatch(scan.batchAt(next));
            long end = Math.min(to, read.endOffset());
            matched += filter.count(read, next, end);
            next = end;
        }
    }
}
