package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;

/** Reads the events of a document's tables from the log. One thread. */
final class LogFollower {

    /** The events of a transaction from this one on count as a large change. */
    private static final int LARGE_TRANSACTION = 10_000;

    /** One call reads about this much, so that the other lanes get their turns. */
    private static final int MAX_BATCHES = 200;

    private static final int MAX_EVENTS = 20_000;

    private final Ports ports;
    private final SnapshotGate gate;

    /** The transactions before a gap may be those of another server. */
    private final int epoch;

    private final boolean skipsLargeTransactions;

    LogFollower(Ports ports, SnapshotGate gate, boolean skipsLargeTransactions) {
        this.ports = ports;
        this.gate = gate;
        this.epoch = ports.log().state().orElseThrow().epoch();
        this.skipsLargeTransactions = skipsLargeTransactions;
    }

    static boolean isOfLargeTransaction(SourcePosition position) {
        return position.ordinal() >= LARGE_TRANSACTION;
    }

    /** Returns the offset after the next batches that only have other tables. */
    long skip(DocumentPlan plan, long from, long end) {
        long offset = from;
        for (int i = 0; i < MAX_BATCHES && offset < end; i++) {
            Optional<BackfillLog.Batch> batch = ports.log().batchAt(offset);
            if (batch.isEmpty() || concerns(plan, batch.get())) {
                break;
            }
            offset = batch.get().endOffset();
        }
        return offset;
    }

    /** Reads until there is enough to do or a transaction is not visible, and returns the offset of the next event. */
    long read(DocumentSource.Look look, long from, long end, Touched into) {
        long offset = from;
        for (int i = 0; i < MAX_BATCHES && offset < Math.min(end, from + MAX_EVENTS); i++) {
            BackfillLog.Batch batch = ports.log().batchAt(offset).orElse(null);
            if (batch == null) {
                into.widen(Touched.Reach.RESTART);
                return end;
            }
            offset = concerns(look.plan(), batch) ? read(look, batch, offset, into) : batch.endOffset();
            if (offset < batch.endOffset()) {
                break;
            }
        }
        return offset;
    }

    private long read(DocumentSource.Look look, BackfillLog.Batch batch, long from, Touched into) {
        EventBatch events = batch.events().apply(ports.largeTurn()::awaitFor);
        EventBatch.Columns columns = events.columns();
        List<List<JoinedTable>> bySubject = batch.header().subjects().stream()
                .map(subject -> tablesOf(look.plan(), subject, batch.tables()))
                .toList();
        int i = (int) (from - batch.baseOffset());
        for (; i < events.size() && !into.isFull(); i++) {
            List<JoinedTable> tables = bySubject.get(columns.subject(i));
            if (columns.action(i) == Action.GAP) {
                gate.restart();
                into.widen(Touched.Reach.REBUILD);
            } else if (!tables.isEmpty() && columns.action(i) != Action.READ && !skips(columns.position(i))) {
                ChangeEvent event = events.event(i);
                if (into.isLarge() && !isOfLargeTransaction(event.position())) {
                    // The next transaction must not share the limited rate.
                    break;
                }
                if (event.position().epoch() >= epoch && !look.snapshot().sees(event.xid())) {
                    gate.delivered(event.xid());
                    break;
                }
                // An event has no version if it was on its way while the upgrade to versions was finished.
                batch.tables()
                        .version(event.subject().version())
                        .ifPresentOrElse(
                                version -> tables.forEach(table -> into.add(table, event, version, batch.tables())),
                                () -> into.widen(Touched.Reach.RESTART));
            }
        }
        return batch.baseOffset() + i;
    }

    private boolean skips(SourcePosition position) {
        return skipsLargeTransactions && isOfLargeTransaction(position);
    }

    private boolean concerns(DocumentPlan plan, BackfillLog.Batch batch) {
        BatchHeader header = batch.header();
        boolean isSkipped = skips(header.first())
                && header.first().commitLsn().equals(header.last().commitLsn());
        return !isSkipped
                && header.groupId() == 0
                && header.subjects().stream()
                        .anyMatch(subject -> subject.kind() == EventSubject.Type.SOURCE
                                || !tablesOf(plan, subject, batch.tables()).isEmpty());
    }

    /** A table can occur several times in a tree. Its oid tells it, because it may have had another name at the time of an event. */
    private static List<JoinedTable> tablesOf(DocumentPlan plan, EventSubject subject, StreamTables versions) {
        if (subject.kind() != EventSubject.Type.TABLE || subject.derived()) {
            return List.of();
        }
        Optional<TableVersion> version = versions.version(subject.version());
        return plan.followed().stream()
                .filter(table -> version.map(one -> isOf(one, table))
                        .orElseGet(() -> table.tree().table().equals(new TableName(subject.schema(), subject.name()))))
                .toList();
    }

    private static boolean isOf(TableVersion version, JoinedTable table) {
        return version.origin().oid() == table.oid()
                || (table.partitioned()
                        && version.ancestors().stream().anyMatch(ancestor -> ancestor.oid() == table.oid()));
    }
}
