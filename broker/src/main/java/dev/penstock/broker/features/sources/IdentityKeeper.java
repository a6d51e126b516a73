package dev.penstock.broker.features.sources;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.storage.model.ForeignText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the tables that a source's definition names at REPLICA IDENTITY FULL, with their new partitions, and takes FULL back when Postgres
 * comes to reject their writes. It connects only when the coverage of a source shows something to do, which only the leader has. It has
 * a thread of its own, because it waits for databases.
 */
public final class IdentityKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IdentityKeeper.class);
    private static final long PERIOD_MILLIS = 500;

    /** Each attempt on a table that is in use delays the application by the lock timeout. */
    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(1_000, 15_000);

    /** @param count how many attempts in a row were made on these tables */
    private record Attempt(List<String> tables, int count, long nextNanos) {}

    private final SourceReaders readers;
    private final OldValuesService oldValues;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-identity-keeper"));

    public IdentityKeeper(SourceReaders readers, OldValuesService oldValues) {
        this.readers = readers;
        this.oldValues = oldValues;
        var unused = thread.scheduleWithFixedDelay(this::look, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        for (SourceStatus status : readers.status()) {
            List<String> tables = status.coverage().publication().identities().toAlter();
            Attempt last = attempts.get(status.source());
            boolean isRepeated = last != null && last.tables.equals(tables);
            if (tables.isEmpty()) {
                attempts.remove(status.source());
            } else if (last == null || !isRepeated || System.nanoTime() - last.nextNanos >= 0) {
                int count = last != null && isRepeated ? last.count + 1 : 1;
                keep(status.source(), tables, count == 1);
                long delayNanos = TimeUnit.MILLISECONDS.toNanos(BACKOFF.delayMillis(count));
                attempts.put(status.source(), new Attempt(tables, count, System.nanoTime() + delayNanos));
            }
        }
    }

    private void keep(String source, List<String> tables, boolean logsFailures) {
        try {
            FixResult result = oldValues.keep(source, tables);
            for (String sql : result.applied()) {
                if (sql.endsWith(" FULL")) {
                    LOG.info("Source {}: ran {}, because the table is to have old values", source, sql);
                } else {
                    LOG.warn(
                            "Source {}: ran {}, because Postgres rejects the writes of the table with FULL",
                            source,
                            sql);
                }
            }
            if (logsFailures) {
                result.refused()
                        .forEach(one -> LOG.warn(
                                "Source {}: cannot change the replica identity of {} yet ({}); it is tried again",
                                source,
                                one.sql(),
                                one.detail()));
            }
            if (result.refused().size() < tables.size()) {
                var unused = readers.refreshPublished(source);
            }
        } catch (RuntimeException e) {
            if (logsFailures) {
                LOG.warn(
                        "Source {}: cannot change replica identities yet; it is tried again",
                        source,
                        ForeignText.forLog(e));
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
