package dev.penstock.replicator.log;

import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The part of a {@link ReplicatedLog} that knows the source's tables. Its futures complete as those of a {@link SourceLog} do. */
public interface VersionLog {
    /** Appends the batch and stores the versions that begin in it, atomically. */
    CompletableFuture<SourceLog.AppendOutcome> append(List<TableVersion> versions, EventBatch batch);

    /** Stores versions without events, in the order of calls with {@link SourceLog#append}. Refused for another last position. */
    CompletableFuture<SourceLog.Outcome> recordVersions(SourcePosition previous, List<TableVersion> versions);

    /** The versions of the source's tables, as applied on this node. */
    StreamTables tables();

    /** As {@link SourceLog#mayStore}. */
    boolean mayStore(Feature feature);

    /** Recorded published tables, as applied on this node. */
    List<String> publishedTables();

    /** Records the tables that the publication has or had, {@code schema.table} each, for the next leader. */
    CompletableFuture<SourceLog.Outcome> recordTables(List<String> publishedTables);
}
