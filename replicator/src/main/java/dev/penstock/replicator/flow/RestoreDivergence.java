package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.replicator.versions.TableVersions.News;
import dev.penstock.replicator.watch.MigrationWatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After a restore, stops reusing the old cluster's offsets at the first point where its log may differ. That is a marker of the old
 * cluster, or a migration, because there it may have stored events that Postgres does not send. One thread.
 */
final class RestoreDivergence {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreDivergence.class);

    private final SourceLog log;
    private final BatchAssembler batches;
    private final PendingAppends pendingAppends;
    private final List<SourceTask> tasks;
    private final TableVersions versions;

    /** The end of the WAL when the connection began. A lost cluster has read nothing beyond it. */
    private final Lsn walEnd;

    /** Whether a lost cluster may have had first versions that this one lacks, against which it saw migrations. */
    private boolean mayLackVersions;

    RestoreDivergence(SourceLog log, ConnectionOutput output, List<SourceTask> tasks, Lsn walEnd) {
        this.log = log;
        this.batches = output.batches();
        this.pendingAppends = output.pendingAppends();
        this.versions = output.versions();
        this.tasks = tasks;
        this.walEnd = walEnd;
    }

    /** Takes note of a marker beyond the end of the log, before its commit. */
    void announced(String content, long nowNanos) {
        if (content.equals(SourceProbe.FLUSH_MARKER)) {
            return;
        }
        if (content.startsWith(MigrationWatch.QUIET_MARKER)) {
            mayLackVersions = true;
        } else if (tasks.stream().noneMatch(task -> task.awaits(content)) && log.retraces()) {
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

    private void diverge(long nowNanos) {
        LOG.info("The lost cluster may have stored other events after its backup, so the offsets of the stream jump");
        batches.closeAll(nowNanos);
        pendingAppends.diverge();
    }
}
