package dev.penstock.storage.model;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * {@link SendOptions} of a batch, only of events that have any: most batches have none. Immutable.
 *
 * @param events places of these events in the batch, rising
 */
public record MessageColumns(int[] events, int[] delaySeconds, long[] deduplicationHigh, long[] deduplicationLow) {

    public static final MessageColumns NONE = new MessageColumns(new int[0], new int[0], new long[0], new long[0]);

    public int count() {
        return events.length;
    }

    /** True if no message asks for a delay above 0, or for deduplication. */
    public boolean areAllPlain() {
        return IntStream.range(0, count())
                .noneMatch(at -> delaySeconds[at] > 0 || optionsAt(at).hasDeduplication());
    }

    /** Options of event {@code i} of the batch. */
    public SendOptions of(int i) {
        int at = events.length == 0 ? -1 : Arrays.binarySearch(events, i);
        return at < 0 ? SendOptions.NONE : optionsAt(at);
    }

    /** Options of {@code events()[at]}. */
    public SendOptions optionsAt(int at) {
        return new SendOptions(delaySeconds[at], deduplicationHigh[at], deduplicationLow[at]);
    }

    public static final class Builder {

        private int count;
        private int[] events = new int[4];
        private int[] delaySeconds = new int[4];
        private long[] high = new long[4];
        private long[] low = new long[4];

        /** Adds the next event; stores nothing of an event without options. */
        public void add(int event, SendOptions options) {
            if (!options.hasDelay() && !options.hasDeduplication()) {
                return;
            }
            if (count == events.length) {
                events = Arrays.copyOf(events, count * 2);
                delaySeconds = Arrays.copyOf(delaySeconds, count * 2);
                high = Arrays.copyOf(high, count * 2);
                low = Arrays.copyOf(low, count * 2);
            }
            events[count] = event;
            delaySeconds[count] = options.delaySeconds();
            high[count] = options.deduplicationHigh();
            low[count] = options.deduplicationLow();
            count++;
        }

        public MessageColumns build() {
            return count == 0
                    ? NONE
                    : new MessageColumns(
                            Arrays.copyOf(events, count),
                            Arrays.copyOf(delaySeconds, count),
                            Arrays.copyOf(high, count),
                            Arrays.copyOf(low, count));
        }
    }
}
