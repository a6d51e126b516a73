package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import java.util.List;

/** Something that changes what is known about the copy of a table. Its texts are only shown, and nothing depends on them. */
public sealed interface Cause {

    /** What a comparison has seen. It says nothing about a doubt that was stored after its revision of the record. */
    sealed interface Observed extends Cause {
        long revision();
    }

    /**
     * The copy may differ.
     *
     * @param former the versions under whose names the destination may still have rows
     * @param partitionsSince if only partitions have come or gone, the version before that; else 0
     */
    record Doubted(String reason, SourceTables.Surplus surplus, List<Integer> former, int partitionsSince)
            implements Cause {
        public Doubted(String reason, SourceTables.Surplus surplus) {
            this(reason, surplus, List.of(), 0);
        }
    }

    /** The copy is to get the existing rows. */
    record Wanted(String reason, SourceTables.Surplus surplus) implements Cause {}

    /** An event had no effect, for a reason that also keeps a comparison from succeeding. So a repetition is no news. */
    record Omitted(String reason) implements Cause {}

    /** No comparison can end the doubt at present. */
    record Hindered(String reason) implements Cause {}

    record Backfilled(boolean isReconcilable) implements Cause {}

    /** The events below this offset are older than the copy. */
    record ValidFrom(long offset) implements Cause {}

    /** All causes up to this fingerprint have been applied. */
    record Seen(TableState.Fingerprint fingerprint) implements Cause {}

    /** The target of a mirror has no rows. */
    record FoundEmpty(long revision) implements Observed {}

    record Advanced(long revision, TableState.Cursor cursor) implements Observed {}

    /**
     * @param problem why the outcome is not better
     * @param offset the sink's position before the comparison, as clients know it
     */
    record Compared(long revision, Outcome outcome, String problem, boolean repairs, long offset) implements Observed {

        /** Returns what two passes say together about one table. */
        public Compared and(Compared other) {
            Compared worse = outcome.compareTo(other.outcome) >= 0 ? this : other;
            return new Compared(
                    Math.min(revision, other.revision),
                    worse.outcome,
                    worse.problem,
                    repairs,
                    Math.min(offset, other.offset));
        }
    }

    /** The best first. */
    enum Outcome {
        EQUAL,
        /** The copy has all rows, and was not searched for others. */
        COMPLETE,
        DIFFERENT,
        /** Some rows cannot be compared or repaired. */
        HINDERED,
        /** The pass has not come to its end. */
        UNFINISHED
    }

    enum Plain implements Cause {
        /** The sink has changed, and its source does not tell what the copy should have. */
        UNKNOWABLE,
        /** An operator leaves the destination as it is. */
        ACCEPTED,
        /** The sink does not write the table any more. */
        LEFT,
        /** The sink has asked the source for the large values of a row. */
        READ_VALUES
    }
}
