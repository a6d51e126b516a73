package dev.penstock.storage.model;

/**
 * Position of a change at its source: epoch, commit LSN of its transaction (of a non-transactional message the last byte of its record)
 * and ordinal in the transaction, from 0. Totally ordered in this sequence; positions in the log of a source strictly
 * rise.
 *
 * @param schemaStep 0 for a change. Schema events have the ordinal of the change that they precede and count here from 1 on, so that
 *     no ordinal depends on them.
 */
public record SourcePosition(int epoch, Lsn commitLsn, long ordinal, int schemaStep)
        implements Comparable<SourcePosition> {

    /** Position before the first event of a source: no event has LSN 0/0. */
    public static final SourcePosition ORIGIN = new SourcePosition(0, Lsn.ZERO, 0);

    private static final int ORDINAL_BITS = 40;

    public SourcePosition(int epoch, Lsn commitLsn, long ordinal) {
        this(epoch, commitLsn, ordinal, 0);
    }

    /** Returns the lowest position in the transaction that was committed at this LSN. */
    public static SourcePosition firstOf(int epoch, Lsn commitLsn) {
        return new SourcePosition(epoch, commitLsn, 0, 1);
    }

    /** The inverse of {@link #packedOrdinal}. */
    public static SourcePosition unpack(int epoch, Lsn commitLsn, long packed) {
        return packed >= 0
                ? new SourcePosition(epoch, commitLsn, packed)
                : new SourcePosition(
                        epoch,
                        commitLsn,
                        packed & ((1L << ORDINAL_BITS) - 1),
                        (int) ((packed & Long.MAX_VALUE) >>> ORDINAL_BITS) + 1);
    }

    /** Returns ordinal and step as they are stored: the ordinal itself for a change, and a negative number for a schema event. */
    public long packedOrdinal() {
        return schemaStep == 0 ? ordinal : Long.MIN_VALUE | (schemaStep - 1L) << ORDINAL_BITS | ordinal;
    }

    /** Returns the position for a schema event before this change and after {@code last}. */
    public SourcePosition schemaEventAfter(SourcePosition last) {
        boolean hasSome = last.epoch == epoch && last.commitLsn.equals(commitLsn) && last.ordinal == ordinal;
        return new SourcePosition(epoch, commitLsn, ordinal, hasSome ? last.schemaStep + 1 : 1);
    }

    public boolean isAfter(SourcePosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(SourcePosition other) {
        int byEpoch = Integer.compare(epoch, other.epoch);
        if (byEpoch != 0) {
            return byEpoch;
        }
        int byLsn = commitLsn.compareTo(other.commitLsn);
        if (byLsn != 0) {
            return byLsn;
        }
        // The step 0 comes last.
        return ordinal != other.ordinal
                ? Long.compare(ordinal, other.ordinal)
                : Integer.compareUnsigned(schemaStep - 1, other.schemaStep - 1);
    }

    @Override
    public String toString() {
        return "(epoch " + epoch + ", " + commitLsn + ", " + ordinal
                + (schemaStep == 0 ? "" : ", schema event " + schemaStep) + ")";
    }
}
