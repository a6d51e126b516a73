package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DocumentScan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Works on builds and large changes in turn, each at its rate. */
final class ScanLane implements Lane {

    /** To find the next keys of a change Postgres may have to sort all of them, so one query reads those of several chunks. */
    private static final int KEYS_AT_ONCE = 10_000;

    private record Keys(List<List<String>> next, boolean areLast) {}

    private final DocumentSource source;
    private final Progress progress;
    private final DocumentWriter writer;
    private final RateLimiter ofBuilds;
    private final RateLimiter ofChanges;
    private final Map<DocumentScan, Keys> readAhead = new HashMap<>();

    ScanLane(
            DocumentSource source,
            Progress progress,
            DocumentWriter writer,
            RateLimiter ofBuilds,
            RateLimiter ofChanges) {
        this.source = source;
        this.progress = progress;
        this.writer = writer;
        this.ofBuilds = ofBuilds;
        this.ofChanges = ofChanges;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        return progress.scans().ready().stream()
                .mapToLong(scan -> limiterOf(scan).waitNanos(nowNanos))
                .min()
                .orElse(IDLE);
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        List<DocumentScan> ready = progress.scans().ready();
        DocumentScan scan = ready.stream()
                .filter(one -> limiterOf(one).waitNanos(nowNanos) <= 0)
                .findFirst()
                .orElseThrow();
        readAhead.keySet().retainAll(ready);
        Keys keys = keysOf(scan);
        Action action = scan.kind() == DocumentScan.Kind.BUILD ? Action.READ : Action.UPDATE;
        DocumentWriter.Chunk chunk = writer.build(keys.next, key -> action, limiterOf(scan), nowNanos);
        Keys left = new Keys(keys.next.subList(chunk.keys(), keys.next.size()), keys.areLast);
        if (left.next.isEmpty() && left.areLast) {
            progress.scans().finished(scan);
            if (scan.kind() == DocumentScan.Kind.BUILD) {
                progress.built();
            }
        } else {
            DocumentScan moved = scan.movedTo(keys.next.get(chunk.keys() - 1), chunk.keys());
            progress.scans().moved(scan, moved);
            readAhead.put(moved, left);
        }
        progress.save(chunk.events(), List.of());
    }

    private Keys keysOf(DocumentScan scan) throws SourceFault, BackfillRefused {
        Keys known = readAhead.remove(scan);
        if (known != null && !known.next.isEmpty()) {
            return known;
        }
        List<List<String>> keys = source.keysAfter(
                DocumentSource.Roots.joinedTo(scan.table(), scan.values()), scan.cursor(), KEYS_AT_ONCE);
        return new Keys(keys, keys.size() < KEYS_AT_ONCE);
    }

    private RateLimiter limiterOf(DocumentScan scan) {
        return scan.kind() == DocumentScan.Kind.BUILD ? ofBuilds : ofChanges;
    }
}
