package dev.penstock.storage.model;

import java.util.List;
import java.util.Optional;

/**
 * How far the documents of a definition are built. The leader's builder writes it together with the documents.
 *
 * @param token names this progress, so that the next one can only follow it
 * @param revision of the definition that the builder has last taken up; 0 before the first
 * @param position stored offset of the next event that the builder reads
 * @param linkSet id of the stored links, by which the builder finds a row's former parent; 0 if there are none
 * @param mustTruncate true if the log may have documents that no longer exist, and whose keys are unknown
 */
public record DocumentProgress(
        long token,
        long revision,
        long position,
        long linkSet,
        DocumentShape shape,
        boolean mustTruncate,
        List<DocumentScan> scans,
        Oversized oversized,
        Optional<Problem> problem,
        Sent sent,
        Optional<TimerProgress> timer) {
    /**
     * What is known about the documents that readers have.
     *
     * @param set id of the pages with their last states; 0 below feature level 7
     * @param key digest of the columns and types of their keys
     * @param isComplete false while readers may have documents that the pages lack
     * @param resends whether the running build also sends the documents that have not changed
     * @param leftOut the published columns that the definition does not show, each as its table's index and oid, and its own number
     */
    public record Sent(long set, long key, boolean isComplete, boolean resends, List<Long> leftOut) {
        public static final Sent NONE = new Sent(0, 0, false, false, List.of());
    }

    /**
     * The unfinished builds and large changes. Both numbers are 0 if there are none.
     *
     * @param building true while all documents are built
     * @param done documents that they have read so far
     * @param estimate of all their documents
     */
    public record Backlog(boolean building, long done, long estimate) {}

    /**
     * The documents that are left out because they are larger than an event may be.
     *
     * @param keys of the first ones, as JSON. They count as values of rows. A key leaves when its document fits again or is deleted.
     * @param more true if there were too many to list, until the next build
     */
    public record Oversized(List<String> keys, boolean more) {
        public static final Oversized NONE = new Oversized(List.of(), false);

        public Oversized {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Why no documents are built at the moment. The builder keeps trying.
     *
     * @param broken true if the definition or the database must be changed, false for a cause that can pass, such as a lock
     * @param text can quote Postgres
     */
    public record Problem(boolean broken, String text, long sinceWallMillis) {}

    public DocumentProgress {
        scans = List.copyOf(scans);
    }

    public static DocumentProgress first(long token, long position) {
        return new DocumentProgress(
                token,
                0,
                position,
                0,
                DocumentShape.NONE,
                false,
                List.of(),
                Oversized.NONE,
                Optional.empty(),
                Sent.NONE,
                Optional.empty());
    }

    /** Returns the stored offset below which no event waits for its documents. */
    public long settled() {
        return scans.stream().mapToLong(DocumentScan::since).reduce(position, Math::min);
    }

    public Backlog backlog() {
        return new Backlog(
                scans.stream().anyMatch(DocumentScan::isOfBuild),
                scans.stream().mapToLong(DocumentScan::done).sum(),
                scans.stream()
                        .mapToLong(scan -> Math.max(scan.done(), scan.estimate()))
                        .sum());
    }

    public boolean isBroken() {
        return problem.filter(Problem::broken).isPresent();
    }

    public DocumentProgress withToken(long next) {
        return new DocumentProgress(
                next, revision, position, linkSet, shape, mustTruncate, scans, oversized, problem, sent, timer);
    }

    public OverdueRows held() {
        return timer.map(TimerProgress::held).orElse(OverdueRows.NONE);
    }

    public DocumentProgress holding(OverdueRows rows) {
        return new DocumentProgress(
                token,
                revision,
                position,
                linkSet,
                shape,
                mustTruncate,
                scans,
                oversized,
                problem,
                sent,
                timer.map(one -> one.holding(rows)));
    }

    public DocumentProgress withProblem(Optional<Problem> newProblem) {
        return new DocumentProgress(
                token, revision, position, linkSet, shape, mustTruncate, scans, oversized, newProblem, sent, timer);
    }
}
