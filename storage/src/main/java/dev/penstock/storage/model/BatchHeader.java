package dev.penstock.storage.model;

import java.util.List;

/**
 * Header of a batch: readable without the index and the bodies.
 *
 * @param previous position of the event before {@code first} in the source's log, for compare-and-append
 * @param endLsn end LSN of the last transaction that this batch completes; {@link Lsn#ZERO} if it completes none
 * @param endsTransaction true if the last event ends its transaction
 * @param maxCommitMicros largest commit time of its events, microseconds since 1970 UTC
 * @param subjects subjects of its events, numbered by their place in this list
 * @param groupId the only group that gets these events, which are rows of a backfill; 0 = all groups
 */
public record BatchHeader(
        String source,
        String database,
        SourcePosition previous,
        SourcePosition first,
        SourcePosition last,
        Lsn endLsn,
        boolean endsTransaction,
        int eventCount,
        long maxCommitMicros,
        List<EventSubject> subjects,
        int groupId) {

    /** In an archive and in a filled stream, this stands for the group of a backfill's rows. No group has this id. */
    public static final int ARCHIVED_GROUP = Integer.MAX_VALUE;

    public BatchHeader {
        subjects = List.copyOf(subjects);
    }

    /** Header of events for all groups. */
    public BatchHeader(
            String source,
            String database,
            SourcePosition previous,
            SourcePosition first,
            SourcePosition last,
            Lsn endLsn,
            boolean endsTransaction,
            int eventCount,
            long maxCommitMicros,
            List<EventSubject> subjects) {
        this(
                source,
                database,
                previous,
                first,
                last,
                endLsn,
                endsTransaction,
                eventCount,
                maxCommitMicros,
                subjects,
                0);
    }
}
