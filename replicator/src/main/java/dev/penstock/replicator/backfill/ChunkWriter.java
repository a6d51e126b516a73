package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes chunks to the log, at the places of their markers. Replicator thread only. */
public final class ChunkWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkWriter.class);

    /** @param hasBatch the log refuses any later batch unless it has stored this one, so the next chunk need not wait */
    record Proposal(CompletableFuture<?> stored, boolean hasBatch) {}

    private final BackfillLog log;
    private final BatchAssembler batches;
    private final PendingAppends pendingAppends;
    private final TableVersions versions;

    public ChunkWriter(BackfillLog log, BatchAssembler batches, PendingAppends pendingAppends, TableVersions versions) {
        this.log = log;
        this.batches = batches;
        this.pendingAppends = pendingAppends;
        this.versions = versions;
    }

    int lastVersion() {
        return versions.lastNumber();
    }

    /**
     * Returns nothing if the rows have to be read again.
     *
     * @param latest the events of the rows, as these are at the marker
     * @param followsBatch whether the chunk before it is appended, but perhaps not stored
     */
    Optional<Proposal> write(
            ChunkWork work,
            ReadRows rows,
            List<ChangeEvent> latest,
            boolean followsBatch,
            TableVersions.Marker place,
            long nowNanos)
            throws SourceFault {
        Optional<BackfillState> running =
                log.backfill(work.of.id()).filter(one -> one.phase() == BackfillState.Phase.RUNNING);
        boolean followsStored = running.filter(work::beginsAt).isPresent();
        if (!followsStored && (running.isEmpty() || !followsBatch || latest.isEmpty())) {
            return Optional.empty();
        }
        Optional<TableVersion> version = versions.ofBackfill(rows.of().relation(), rows.keyColumns(), place, nowNanos);
        // A version that is newer than the read may have partitions that its snapshot lacks.
        if (version.filter(one -> one.number() <= work.read.lastVersion).isEmpty()) {
            return Optional.empty();
        }
        String terms = terms(rows, version, place);
        if (work.read.run.isOutdated(terms)) {
            return followsStored ? Optional.of(beginAgain(work)) : Optional.empty();
        }
        BackfillLog.Chunk chunk = work.read.run.advance(work, rows, latest, terms);
        if (latest.isEmpty()) {
            return Optional.of(new Proposal(log.advance(chunk), false));
        }
        EventSubject subject = rows.events()
                .get(0)
                .subject()
                .withVersion(version.map(TableVersion::number).orElse(TableVersion.NONE));
        EventBatch.Builder batch = batches.beginSeparate(nowNanos);
        for (int i = 0; i < latest.size(); i++) {
            SourcePosition at =
                    new SourcePosition(place.at().epoch(), place.at().commitLsn(), i);
            batch.add(latest.get(i).at(at, subject, place.commitMicros(), rows.isTruncate() ? 0 : place.xid()));
        }
        batch.endTransaction(place.end());
        batch.forGroup(work.groupId(rows));
        return Optional.of(append(chunk, batch.build()));
    }

    /** They change with a gap, the table's entries in the publication, a partition that brings rows, and a migration that rewrites values. */
    private static String terms(ReadRows rows, Optional<TableVersion> version, TableVersions.Marker place) {
        return place.at().epoch() + "." + rows.of().membership()
                + version.map(one -> "." + one.origin().partitions().attachments() + "." + one.rewrites())
                        .orElse("");
    }

    private Proposal beginAgain(ChunkWork work) {
        LOG.info(
                "backfill {} of {} begins again, because rows may have come or moved behind its cursor",
                work.of.id(),
                work.read.run.table.text());
        work.read.keyless.ifPresent(KeylessRun::spoil);
        return new Proposal(log.advance(work.read.run.beginAgain(work.of)), false);
    }

    private Proposal append(BackfillLog.Chunk chunk, EventBatch batch) {
        CompletableFuture<SourceLog.AppendOutcome> outcome = log.append(chunk, batch);
        batches.continueAfter(batch.header().last());
        pendingAppends.add(batch, outcome);
        return new Proposal(outcome, true);
    }
}
