package dev.penstock.storage.model;

/**
 * State of a source in the log. Changed only by committed commands.
 *
 * @param streamId stream of the source, created with its intent
 * @param epoch counter from 1; rises when an operator accepts a gap
 * @param last position of the last stored event, {@link SourcePosition#ORIGIN} before the first
 * @param endsTransaction true if {@code last} ends its transaction (or nothing is stored)
 * @param bound the highest LSN that may be reported to Postgres as flushed
 * @param systemId system identifier of the Postgres cluster, with the oid of the publication behind it; empty before ready
 * @param timeline timeline of the server at ready, or a later one that contains all stored changes; 0 before ready
 * @param consistentPoint start of the slot; {@link Lsn#ZERO} before ready
 * @param stopReason cause of the stop; empty unless {@code phase} is STOPPED
 */
public record SourceState(
        String name,
        int streamId,
        String database,
        String slot,
        String publication,
        Phase phase,
        int epoch,
        SourcePosition last,
        boolean endsTransaction,
        Lsn bound,
        String systemId,
        int timeline,
        Lsn consistentPoint,
        String stopReason) {

    /** Limit of remembered published tables: they are one row, written as a whole. */
    public static final int MAX_TABLES = 10_000;

    private static final int FIRST_EPOCH = 1;

    /** Source before its publication and slot exist. */
    public static SourceState intended(String name, int streamId, String database, String slot, String publication) {
        return new SourceState(
                name,
                streamId,
                database,
                slot,
                publication,
                Phase.INTENT,
                FIRST_EPOCH,
                SourcePosition.ORIGIN,
                true,
                Lsn.ZERO,
                "",
                0,
                Lsn.ZERO,
                "");
    }

    /** Source that reads from the start of its slot: the first slot, or after a gap that of the next epoch. */
    public SourceState ready(int newEpoch, String newSlot, String newSystemId, int newTimeline, Lsn slotBegins) {
        return new SourceState(
                name,
                streamId,
                database,
                newSlot,
                publication,
                Phase.READY,
                newEpoch,
                last,
                true,
                slotBegins,
                newSystemId,
                newTimeline,
                slotBegins,
                "");
    }

    /** Source after an append, or after its server confirmed that nothing else precedes the bound. */
    public SourceState movedTo(SourcePosition newLast, boolean endsTransaction, Lsn newBound) {
        return with(phase, newLast, endsTransaction, newBound, timeline, stopReason);
    }

    /** Source after the promotion of a standby that has all stored changes. */
    public SourceState onTimeline(int newTimeline) {
        return with(phase, last, endsTransaction, bound, newTimeline, stopReason);
    }

    /** Returns whether both read one database. A copy of a server has its system identifier, but mostly another timeline. */
    public boolean readsDatabaseOf(SourceState other) {
        return !systemId.isEmpty()
                && systemId.split(":", 2)[0].equals(other.systemId.split(":", 2)[0])
                && timeline == other.timeline
                && database.equals(other.database);
    }

    public SourceState stopped(String reason) {
        return with(Phase.STOPPED, last, endsTransaction, bound, timeline, reason);
    }

    private SourceState with(
            Phase newPhase,
            SourcePosition newLast,
            boolean endsTransaction,
            Lsn newBound,
            int newTimeline,
            String newReason) {
        return new SourceState(
                name,
                streamId,
                database,
                slot,
                publication,
                newPhase,
                epoch,
                newLast,
                endsTransaction,
                newBound,
                systemId,
                newTimeline,
                consistentPoint,
                newReason);
    }

    public enum Phase implements Coded {
        /** Publication and slot are being created. */
        INTENT(1),
        /** Publication and slot exist. Nothing is created again: their absence is a gap. */
        READY(2),
        /** Stopped by a gap; only an operator resumes it. */
        STOPPED(3);

        private final int code;

        Phase(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }
}
