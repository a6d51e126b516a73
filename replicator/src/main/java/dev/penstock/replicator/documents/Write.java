package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a builder has the source's thread put into the log. */
sealed interface Write {

    /** The size of a batch, as that of a backfill's chunk. A single larger document passes alone. */
    int BATCH_BYTES = 448 << 10;

    /** The version of the derived table for all later documents. */
    record Version(DocumentPlan plan) implements Write {}

    /** @param groupId the only group that gets the events; 0 for all */
    record Events(
            TableName table,
            List<ChangeEvent> events,
            int groupId,
            Function<EventBatch, CompletableFuture<SourceLog.AppendOutcome>> append)
            implements Write {}

    /** Progress without events, which needs no marker. */
    record Advance(Supplier<CompletableFuture<SourceLog.Outcome>> propose) implements Write {}

    /** Returns at least one list, which is empty only if there are no events. */
    static List<List<ChangeEvent>> batches(List<ChangeEvent> events) {
        List<List<ChangeEvent>> batches = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < events.size(); i++) {
            long size = events.get(i).renderedBytes();
            if (i > from && bytes + size > BATCH_BYTES) {
                batches.add(events.subList(from, i));
                from = i;
                bytes = 0;
            }
            bytes += size;
        }
        batches.add(events.subList(from, events.size()));
        return batches;
    }
}
