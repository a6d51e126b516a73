package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.ReplicatedLog;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What the builder of one definition reads from and writes to.
 *
 * @param catalogLook completes when the log has versions with the names that the catalog had at the call
 */
record Ports(
        ReplicatedLog log,
        DocumentLog documents,
        DocumentSource source,
        Outbox outbox,
        LargeTurn largeTurn,
        Supplier<CompletableFuture<Void>> catalogLook) {}
