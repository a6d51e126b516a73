package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a builder for each definition while one connection streams, and places their documents in the log. For the source's thread. */
public final class DocumentBuilders implements SourceTask {

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReplicatedLog log;
    private final Supplier<DocumentSource> sources;
    private final BatchAssembler batches;
    private final PendingAppends pendingAppends;
    private final TableVersions versions;
    private final Supplier<CompletableFuture<Void>> catalogLook;
    private final Runnable wake;
    private final LargeTurn largeTurn = new LargeTurn();
    private final List<BuilderThread> builders = new ArrayList<>();
    private long nextCheckNanos;

    public DocumentBuilders(
            ReplicatedLog log,
            Supplier<DocumentSource> sources,
            BatchAssembler batches,
            PendingAppends pendingAppends,
            TableVersions versions,
            Supplier<CompletableFuture<Void>> catalogLook,
            Runnable wake,
            long nowNanos) {
        this.log = log;
        this.sources = sources;
        this.batches = batches;
        this.pendingAppends = pendingAppends;
        this.versions = versions;
        this.catalogLook = catalogLook;
        this.wake = wake;
        this.nextCheckNanos = nowNanos;
    }

    @Override
    public void step(Lsn passed, long nowNanos) {
        if (nowNanos - nextCheckNanos >= 0) {
            nextCheckNanos = nowNanos + CHECK_NANOS;
            log.documents().ifPresent(documents -> followDefinitions(documents, nowNanos));
        }
        for (BuilderThread builder : builders) {
            builder.outbox().proposeUnmarked();
        }
    }

    private void followDefinitions(DocumentLog documents, long nowNanos) {
        List<DocumentState> defined = documents.definitions();
        for (BuilderThread builder : List.copyOf(builders)) {
            if (defined.stream().noneMatch(builder::builds)) {
                builder.close();
                builders.remove(builder);
            }
        }
        versions.keepDerived(
                defined.stream().map(state -> state.definition().table()).collect(Collectors.toSet()), nowNanos);
        for (DocumentState state : defined) {
            if (builders.stream().noneMatch(builder -> builder.builds(state))) {
                BuilderThread builder = new BuilderThread(
                        state, new Ports(log, documents, sources.get(), new Outbox(wake), largeTurn, catalogLook));
                builders.add(builder);
                builder.start();
            }
        }
    }

    /** Does now what would wait for its interval. */
    public void hurry(long nowNanos) {
        nextCheckNanos = nowNanos;
        builders.forEach(BuilderThread::hurry);
    }

    @Override
    public void logGrew() {
        builders.forEach(BuilderThread::wake);
    }

    @Override
    public boolean awaits(String marker) {
        return builders.stream().anyMatch(builder -> builder.outbox().awaits(marker));
    }

    /** The marker was alone in its transaction, which becomes that of the documents. */
    @Override
    public void markerArrived(String marker, TableVersions.Marker place, long nowNanos) {
        for (BuilderThread builder : builders) {
            builder.outbox().markerArrived(marker, write -> place(write, place, nowNanos));
        }
    }

    private CompletableFuture<Boolean> place(Write write, TableVersions.Marker place, long nowNanos) {
        if (write instanceof Write.Version version) {
            versions.derive(version.plan(), place, nowNanos);
            // If the log refuses the version, the connection ends, and this builder with it.
            return CompletableFuture.completedFuture(true);
        }
        Write.Events documents = (Write.Events) write;
        EventSubject subject = versions.ofDocuments(documents.table());
        EventBatch.Builder batch = batches.beginSeparate(nowNanos);
        for (ChangeEvent event : documents.events()) {
            SourcePosition at =
                    new SourcePosition(place.at().epoch(), place.at().commitLsn(), batch.count());
            batch.add(event.at(at, subject, place.commitMicros(), place.xid()));
        }
        batch.endTransaction(place.end());
        batch.forGroup(documents.groupId());
        EventBatch built = batch.build();
        CompletableFuture<SourceLog.AppendOutcome> outcome = documents.append().apply(built);
        batches.continueAfter(built.header().last());
        pendingAppends.add(built, outcome);
        return outcome.thenApply(SourceLog.AppendOutcome.Stored.class::isInstance);
    }

    @Override
    public void close() {
        builders.forEach(BuilderThread::close);
        builders.clear();
    }
}
