package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.DocumentScan;
import java.util.List;

/** Stores the links of the existing rows. The events since the builder's position then correct them. */
final class LinkLane implements Lane {

    private static final int MOST_ROWS = 20_000;

    private final DocumentSource source;
    private final Progress progress;
    private int rows = 1_000;

    LinkLane(DocumentSource source, Progress progress) {
        this.source = source;
        this.progress = progress;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        return progress.scans().nextOfLinks().isPresent() ? 0 : IDLE;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        DocumentScan scan = progress.scans().nextOfLinks().orElseThrow();
        JoinedTable table = look.plan().tables().get(scan.table());
        int ofKey = table.key().size();
        List<List<String>> read = source.linksAfter(table, scan.cursor(), rows);
        Links links = progress.links();
        int taken = 0;
        for (; taken < read.size() && !links.isFull(); taken++) {
            List<String> row = read.get(taken);
            links.put(table, row.subList(0, ofKey), row.subList(ofKey, row.size()));
        }
        if (taken == read.size() && taken < rows) {
            progress.scans().finished(scan);
        } else {
            progress.scans().moved(scan, scan.movedTo(read.get(taken - 1).subList(0, ofKey), 0));
            rows = links.isFull() ? taken : Math.min(MOST_ROWS, rows + rows / 2 + 1);
        }
        progress.recovered();
        progress.save(List.of(), links.take());
    }
}
