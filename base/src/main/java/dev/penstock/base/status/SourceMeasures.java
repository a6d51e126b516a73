package dev.penstock.base.status;

/**
 * Figures of a source. Each is -1 if it is unknown.
 *
 * @param retainedWalBytes WAL that the slot retains
 * @param safeWalBytes WAL that Postgres can still write before it invalidates the slot; also -1 if there is no limit
 * @param unseenMillis time since Postgres last reported the state of the slot, or since this node began to ask
 * @param largestEventBytes since this node began to read the source
 */
public record SourceMeasures(long retainedWalBytes, long safeWalBytes, long unseenMillis, long largestEventBytes) {

    public static final SourceMeasures UNKNOWN = new SourceMeasures(-1, -1, -1, -1);
}
