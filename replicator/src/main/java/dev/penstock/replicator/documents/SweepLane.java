package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.DocumentScan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Ends a build by deleting the documents that readers have, and whose roots are gone. */
final class SweepLane implements Lane {
    private static final int PAGES_AT_ONCE = 500;

    private final DocumentSource source;
    private final Progress progress;
    private final DocumentWriter writer;
    private final RateLimiter limiter;

    SweepLane(DocumentSource source, Progress progress, DocumentWriter writer, RateLimiter limiter) {
        this.source = source;
        this.progress = progress;
        this.writer = writer;
        this.limiter = limiter;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        return progress.scans().dueSweep().isPresent() ? limiter.waitNanos(nowNanos) : IDLE;
    }

    /** The cursor stays until its pages have no more such documents. */
    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        DocumentScan sweep = progress.scans().dueSweep().orElseThrow();
        List<Long> pages = progress.sent()
                .pagesFrom(sweep.hasBegun() ? Long.parseLong(sweep.cursor().get(0)) : 0, PAGES_AT_ONCE);
        Set<List<String>> keys = new LinkedHashSet<>();
        pages.forEach(page -> keys.addAll(progress.sent().keysOf(page)));
        if (keys.stream().anyMatch(key -> hasLostLabel(key, look.plan().root()))) {
            progress.truncateIf(true);
            progress.restart(look.plan());
            return;
        }
        if (!keys.isEmpty()) {
            source.keys(DocumentSource.Roots.joinedTo(0, List.copyOf(keys)), keys.size())
                    .forEach(keys::remove);
        }
        DocumentWriter.Chunk chunk = writer.build(List.copyOf(keys), key -> Action.READ, limiter, nowNanos);
        if (chunk.keys() == keys.size() && pages.size() < PAGES_AT_ONCE) {
            progress.scans().finished(sweep);
        } else if (chunk.keys() == keys.size()) {
            progress.scans().moved(sweep, sweep.movedTo(List.of(Long.toString(pages.get(pages.size() - 1) + 1)), 0));
        }
        progress.save(chunk.events(), List.of());
    }

    /** Postgres cannot be asked for a key with a label that its enum does not have any more. */
    private static boolean hasLostLabel(List<String> key, JoinedTable root) {
        return IntStream.range(0, key.size()).anyMatch(i -> {
            ColumnType type = root.column(root.key().get(i)).type();
            return type.kind() == ColumnType.Kind.ENUM && !type.labels().contains(key.get(i));
        });
    }
}
