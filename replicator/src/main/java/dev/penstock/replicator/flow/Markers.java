package dev.penstock.replicator.flow;

import dev.penstock.replicator.backfill.Backfills;
import dev.penstock.replicator.documents.DocumentBuilders;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.replicator.versions.TableVersions.News;
import dev.penstock.replicator.watch.MigrationWatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each marker of the stream to the one that wrote it. It also ends the retracing of a restored stream where the lost cluster may
 * have stored events that Postgres does not send: at a marker of that cluster, or at a migration. One thread.
 */
final class Markers {

    private static final Logger LOG = LoggerFactory.getLogger(Markers.class);

    private final ReplicatedLog log;
    private final BatchAssembler batches;
    private final PendingAppends pendingAppends;
    private final Backfills backfills;
    private final DocumentBuilders documents;
    private final TableVersions versions;
    private final MigrationWatch migrations;

    /** The end of the WAL when the connection began. A lost cluster has read nothing beyond it. */
    private final Lsn walEnd;

    /** Whether a lost cluster may have had first versions that this one lacks, against which it saw migrations. */
    private boolean mayLackVersions;

    Markers(
            ReplicatedLog log,
            BatchAssembler batches,
            PendingAppends pendingAppends,
            Backfills backfills,
            DocumentBuilders documents,
            TableVersions versions,
            MigrationWatch migrations,
            Lsn walEnd) {
        this.log = log;
        this.batches = batches;
        this.pendingAppends = pendingAppends;
        this.backfills = backfills;
        this.documents = documents;
        this.versions = versions;
        this.migrations = migrations;
        this.walEnd = walEnd;
    }

    /** Takes note of a marker beyond the end of the log, before its commit. */
    void announced(String content, long nowNanos) {
        if (content.equals(SourceProbe.FLUSH_MARKER)) {
            return;
        }
        if (content.startsWith(MigrationWatch.QUIET_MARKER)) {
            mayLackVersions = true;
        } else if (!backfills.awaits(content)
                && !documents.awaits(content)
                && !migrations.awaits(content)
                && log.retraces()) {
            diverge(nowNanos);
        }
    }

    /** Takes note of a table that is announced beyond the end of the log, before its change. */
    void announced(TableRenderer table, Lsn commitLsn, int xid, long nowNanos) throws SourceFault {
        if (walEnd.isAfter(commitLsn) && log.retraces()) {
            News news = versions.newsOf(table, xid);
            if (news == News.EVENTS || (news == News.VERSIONS && mayLackVersions)) {
                diverge(nowNanos);
            }
        }
    }

    /**
     * Takes note of a new position that is not the LSN which Postgres has sent. An earlier version has given that event another id, or has lost
     * it. The connection ends if the offsets have to jump, so that the event is not stored before that.
     */
    void beforeShifted(Lsn lsn, long nowNanos) throws SourceFault.Retry {
        if (walEnd.isAfter(lsn) && !Feature.COMMIT_ORDER.isIn(log.restoredAtLevel()) && log.retraces()) {
            diverge(nowNanos);
            throw new SourceFault.Retry("log_moved", "the offsets of the restored stream jump at " + lsn);
        }
    }

    /** The marker was alone in its transaction. */
    void arrived(String content, TableVersions.Marker place, long nowNanos) throws SourceFault {
        backfills.markerArrived(content, place, nowNanos);
        documents.markerArrived(content, place, nowNanos);
        migrations.markerArrived(content, place, nowNanos);
    }

    private void diverge(long nowNanos) {
        LOG.info("The lost cluster may have stored other events after its backup, so the offsets of the stream jump");
        batches.closeAll(nowNanos);
        pendingAppends.diverge();
    }
}
