package dev.penstock.storage.model;

import java.util.Arrays;

/**
 * Says which {@link TransactionContext} each event of a batch has. The batch stores each context once, after its last body. Immutable.
 *
 * @param numbers for each event the number of its context, from 1 in the order of first use, or 0 if it has none. The array ends
 *     with the last event that has a context
 * @param ends at the index n, the length of the first n contexts together
 */
public record ContextColumn(int[] numbers, int[] ends) {

    public static final ContextColumn NONE = new ContextColumn(new int[0], new int[1]);

    public int number(int event) {
        return event < numbers.length ? numbers[event] : 0;
    }

    /** Returns where the event's context begins, counted from the end of the last body. */
    public int start(int event) {
        return ends[Math.max(0, number(event) - 1)];
    }

    /** Returns 0 if the event has no context. */
    public int length(int event) {
        return ends[number(event)] - start(event);
    }

    /** Returns the length of all contexts together. */
    public int bytes() {
        return ends[ends.length - 1];
    }

    /** Collects the contexts of events in their order. One thread, one use. */
    public static final class Builder {
        private int[] numbers = NONE.numbers;
        private int[] ends = NONE.ends;
        private int events;
        private int count;

        /** Returns how many contexts are defined. */
        public int count() {
            return count;
        }

        public int bytes() {
            return ends[count];
        }

        /** Defines the next context, and returns its number. */
        public int define(int length) {
            if (count + 1 == ends.length) {
                ends = Arrays.copyOf(ends, 2 * ends.length);
            }
            ends[count + 1] = ends[count] + length;
            return ++count;
        }

        public void assign(int event, int number) {
            if (number == 0) {
                return;
            }
            if (event >= numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * event + 1);
            }
            numbers[event] = number;
            events = event + 1;
        }

        public ContextColumn build() {
            return count == 0
                    ? NONE
                    : new ContextColumn(Arrays.copyOf(numbers, events), Arrays.copyOf(ends, count + 1));
        }
    }
}
