package dev.penstock.replicator.flow;

import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.MessageRenderer;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.toast.ToastValues;
import dev.penstock.replicator.toast.UnchangedToastFetcher;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.replicator.watch.Interval;
import dev.penstock.replicator.watch.LargeTransactionWatch;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TransactionContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Turns the messages of one connection into events: counts the ordinals of each transaction, skips events that the log
 * has, renders the others. One thread.
 */
final class ChangeAssembler {

    /** Interval of checks whether types have changed. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String slot;
    private final CommitOrder order;

    private final RelationCache relations;
    private final CapturedTables captured;
    private final PartitionIdentities partitions = new PartitionIdentities();
    private final JsonBytes out;
    private final EventLimit limit;
    private final BatchAssembler batches;
    private final List<SourceTask> tasks;
    private final TableVersions versions;
    private final UnchangedToastFetcher toast;
    private final RestoreDivergence divergence;
    private final CurrentContext context = new CurrentContext();
    private final SourceLog log;
    private final LargeTransactionWatch large = new LargeTransactionWatch();
    private final Interval types = new Interval();
    private final Interval unparsedTypes = new Interval();
    private boolean inTransaction;
    private Lsn commitLsn = Lsn.ZERO;
    private long commitMicros;
    private int xid;
    private long ordinal;
    private SourcePosition at = SourcePosition.ORIGIN;
    /** Content of a marker, which is no event. */
    private @Nullable String marker;

    private Lsn received = Lsn.ZERO;

    /** The change at {@link #at}, while it waits for its TOAST values. */
    private PgOutputMessage.@Nullable RowChange waiting;

    ChangeAssembler(
            String slot,
            CommitOrder order,
            RelationCache relations,
            CapturedTables captured,
            JsonBytes out,
            ConnectionOutput output,
            List<SourceTask> tasks,
            UnchangedToastFetcher toast,
            RestoreDivergence divergence,
            SourceLog log) {
        this.slot = slot;
        this.order = order;
        this.relations = relations;
        this.captured = captured;
        this.out = out;
        this.limit = output.limit();
        this.batches = output.batches();
        this.versions = output.versions();
        this.tasks = tasks;
        this.toast = toast;
        this.divergence = divergence;

        this.log = log;
    }

    boolean inTransaction() {
        return inTransaction;
    }

    LargeTransactionWatch largeTransactions() {
        return large;
    }

    /** Number of announced tables, see {@link RelationCache#announced}. */
    long tablesAnnounced() {
        return relations.announced();
    }

    /** Number of values sent as text since the replicator's start. */
    long valuesAsText() {
        return out.valuesAsText();
    }

    /** Size of the largest event since the replicator's start. */
    long largestEventBytes() {
        return out.largestBytes();
    }

    /** End of the last transaction received as a whole. */
    Lsn received() {
        return received;
    }

    void accept(ChangeFeed feed, boolean isOversized, long nowNanos) throws SourceFault {
        try {
            accept(feed.message(isOversized), feed, nowNanos);
        } catch (MalformedMessageException e) {
            throw undecodable(e);
        } catch (EventTooLargeException e) {
            throw tooLarge("the shape of a table", e);
        }
    }

    /** Returns whether the next message has to wait, because the last one does. */
    boolean isWaiting() {
        return waiting != null;
    }

    /** Adds the change that waits, if it may follow by now. */
    void resume(long nowNanos) throws SourceFault {
        try {
            if (waiting != null) {
                add(waiting, relations.table(waiting.relation()), nowNanos);
            }
        } catch (MalformedMessageException e) {
            throw undecodable(e);
        }
    }

    private SourceFault.Retry undecodable(MalformedMessageException e) {
        return new SourceFault.Retry(
                "undecodable", "slot '" + slot + "', transaction committed at " + commitLsn + ": " + e.getMessage(), e);
    }

    private void accept(PgOutputMessage message, ChangeFeed feed, long nowNanos)
            throws SourceFault, MalformedMessageException, EventTooLargeException {
        switch (message) {
            case PgOutputMessage.RowChange change -> row(partitions.asLogged(change), nowNanos);
            case PgOutputMessage.Begin begin -> begin(begin, nowNanos);
            case PgOutputMessage.Commit commit -> commit(commit, nowNanos);
            case Relation relation -> {
                partitions.announce(relation);
                toast.announced(relation);
                relations.announce(relation, xid);
                if (!order.isBeforeKnownMessage() && !captured.skips(relation.oid())) {
                    divergence.announced(relations.table(relation.oid()), commitLsn, xid, nowNanos);
                }
            }
            case PgOutputMessage.Truncate truncate -> {
                partitions.truncated();
                for (int oid : truncate.relations()) {
                    truncate(oid, nowNanos);
                }
            }
            case PgOutputMessage.Logical logical -> logical(logical, feed, nowNanos);
            case PgOutputMessage.Origin _, PgOutputMessage.Type _ -> {
                // The log does not record origins, and the catalog has the names of types.
            }
        }
    }

    private void truncate(int oid, long nowNanos)
            throws SourceFault, MalformedMessageException, EventTooLargeException {
        boolean isNew = advance(nowNanos);
        if (!relations.stores(oid, xid)) {
            return;
        }
        TableRenderer table = relations.table(oid);
        tasks.forEach(task -> task.truncated(table, xid));
        if (isNew) {
            versions.truncated(table, xid);
            versions.before(table, at, commitMicros, xid, nowNanos);
            batches.add(context.addTo(table.truncate(at, commitMicros, xid)), nowNanos);
        }
    }

    /** A change that the source does not store takes an ordinal too, so that positions do not depend on its definition. */
    private void row(PgOutputMessage.RowChange change, long nowNanos)
            throws SourceFault, MalformedMessageException, EventTooLargeException {
        if (advance(nowNanos) && relations.stores(change.relation(), xid)) {
            add(change, relations.table(change.relation()), nowNanos);
        }
    }

    private void add(PgOutputMessage.RowChange sent, TableRenderer announced, long nowNanos)
            throws SourceFault, MalformedMessageException {
        try {
            PgOutputMessage.RowChange change = captured.stored(sent);
            TableRenderer table = relations.current(announced, xid);
            versions.before(table, at, commitMicros, xid, nowNanos);
            ToastValues values = toastValues(table, sent, nowNanos).orElse(null);
            waiting = values == null ? sent : null;
            if (values == null) {
                return;
            }
            long asText = out.valuesAsText();
            ChangeEvent event = table.render(at, commitMicros, xid, change);
            if (suspectsTypes(out.valuesAsText() > asText, nowNanos) && relations.refresh()) {
                table = relations.table(change.relation());
                change = captured.stored(sent);
                versions.before(table, at, commitMicros, xid, nowNanos);
                event = table.render(at, commitMicros, xid, change);
            }
            event = values.addTo(event, table, change, limit.maxBytes(), this::storesExactValues);
            event = withOldRow(event, table.relation(), change);
            limit.report(event);
            batches.add(context.addTo(event), nowNanos);
            for (SourceTask task : tasks) {
                task.changed(event, table, change);
            }
        } catch (EventTooLargeException e) {
            String name =
                    announced.relation().schema() + "." + announced.relation().name();
            throw tooLarge("a change of table " + name, e);
        }
    }

    /** Returns nothing while the change has to wait for them. */
    private Optional<ToastValues> toastValues(TableRenderer table, PgOutputMessage.RowChange change, long nowNanos)
            throws SourceFault {
        if (!change.lacksValues()) {
            return Optional.of(ToastValues.NONE);
        }
        return toast.complete(
                captured.asSent(table), change, new PgOutputMessage.Begin(commitLsn, commitMicros, xid), nowNanos);
    }

    private ChangeEvent withOldRow(ChangeEvent event, Relation relation, PgOutputMessage.RowChange change) {
        return partitions
                .oldRowOf(change, () -> versions.versionOf(relation))
                .filter(_ -> storesExactValues())
                .map(old -> event.withMetadata(old.written()))
                .orElse(event);
    }

    private boolean storesExactValues() {
        return log.mayStore(Feature.EXACT_VALUES);
    }

    /** True if types may have changed: at once after a value that does not parse, else after an interval. */
    private boolean suspectsTypes(boolean unparsed, long nowNanos) {
        return unparsed
                ? unparsedTypes.isDue(REFRESH_NANOS, nowNanos)
                : relations.mayChange() && types.isDue(REFRESH_NANOS, nowNanos);
    }

    private void begin(PgOutputMessage.Begin begin, long nowNanos) throws MalformedMessageException, SourceFault {
        if (inTransaction) {
            throw new MalformedMessageException(
                    "expected the end of the transaction, but another begins at " + begin.commitLsn());
        }
        at = order.ofCommit(begin.commitLsn(), begin.commitMicros());
        if (!at.commitLsn().equals(begin.commitLsn()) && order.isNew(at)) {
            divergence.beforeShifted(at.commitLsn(), nowNanos);
        }
        inTransaction = true;
        commitLsn = begin.commitLsn();
        commitMicros = begin.commitMicros();
        xid = begin.xid();
        ordinal = -1;
        marker = null;
        large.begin(nowNanos);
    }

    private void commit(PgOutputMessage.Commit commit, long nowNanos) throws MalformedMessageException, SourceFault {
        if (!inTransaction || !commit.commitLsn().equals(commitLsn)) {
            throw new MalformedMessageException("expected the end of the transaction committed at " + commitLsn
                    + ", but got that of " + commit.commitLsn());
        }
        inTransaction = false;
        large.commit();
        context.clear();
        batches.endTransaction(commit.endLsn(), nowNanos);
        if (marker != null && ordinal < 0) {
            TableVersions.Marker place = new TableVersions.Marker(at, commitMicros, xid, commit.endLsn());
            for (SourceTask task : tasks) {
                task.markerArrived(marker, place, nowNanos);
            }
        }
        received = received.max(commit.endLsn());
    }

    private void logical(PgOutputMessage.Logical message, ChangeFeed feed, long nowNanos)
            throws MalformedMessageException, SourceFault {
        if (message.prefix().equals(RowReader.MARKER_PREFIX)) {
            marker = new String(
                    message.bytes(), message.start(), message.end() - message.start(), StandardCharsets.UTF_8);
            if (inTransaction && ordinal < 0 && order.isNew(SourcePosition.firstOf(at.epoch(), at.commitLsn()))) {
                divergence.announced(marker, nowNanos);
            }
            return;
        }
        if (message.transactional()) {
            boolean isEvent = context.read(message);
            // A context takes an ordinal too, as it has in the positions that every release has stored.
            if (advance(nowNanos) && isEvent) {
                addMessage(message, at, commitMicros, xid, nowNanos);
            }
            return;
        }
        if (inTransaction) {
            throw new MalformedMessageException(
                    "expected no message outside transactions within one, but got one at " + message.lsn());
        }
        SourcePosition own = order.ofMessage(message.lsn());
        if (order.isNew(own)) {
            divergence.beforeShifted(own.commitLsn(), nowNanos);
            commitLsn = message.lsn(); // named if the message is too large
            addMessage(message, own, feed.sendMicros(), 0, nowNanos);
            batches.endTransaction(message.lsn(), nowNanos);
        }
        received = received.max(message.lsn());
    }

    private void addMessage(
            PgOutputMessage.Logical message, SourcePosition place, long micros, int inXid, long nowNanos)
            throws SourceFault {
        try {
            if (message.omittedBytes() > 0 && !mayOmit(message)) {
                throw new EventTooLargeException(out.limitBytes());
            }

            QueueMessage queue = QueueMessage.of(message);
            byte[] record = MessageRenderer.logical(message, log.messageMarks(message.prefix(), queue), out);
            ChangeEvent event = new ChangeEvent.Builder(place, Action.MESSAGE, EventSubject.message(message.prefix()))
                    .commitMicros(micros)
                    .xid(inXid)
                    .keyHash(queue.keyHash())
                    .record(record)
                    .unparsed(MessageRenderer.marks(message))
                    .sendOptions(queue.options())
                    .build();
            limit.report(event);
            batches.add(context.addTo(event), nowNanos);
        } catch (EventTooLargeException e) {
            if (message.end() > message.start() && mayOmit(message)) {
                addMessage(message.withoutContent(), place, micros, inXid, nowNanos);
            } else if (!TransactionContext.isPrefix(message.prefix())) {
                throw tooLarge("the logical message at " + message.lsn(), e);
            }
        }
    }

    /** A context that is too large is no event, and never stops the source. The changes after it have the mark too_large. */
    private boolean mayOmit(PgOutputMessage.Logical message) {
        return !TransactionContext.isPrefix(message.prefix()) && limit.omitsValues();
    }

    /** Counts one more event of the transaction; true if the log does not have it yet. */
    private boolean advance(long nowNanos) throws MalformedMessageException {
        if (!inTransaction) {
            throw new MalformedMessageException("expected the beginning of a transaction before its first change");
        }
        ordinal++;
        large.arrived(xid, ordinal + 1, nowNanos);
        at = new SourcePosition(at.epoch(), at.commitLsn(), ordinal);
        return order.isNew(at);
    }

    private SourceFault.Stop tooLarge(String what, EventTooLargeException e) {
        String cause = what + ", in the transaction committed at " + commitLsn + " (event " + ordinal
                + "), is larger than " + e.limitBytes() + " bytes as rendered";
        return new SourceFault.Stop(
                SourceFault.TOO_LARGE,
                limit.omitsValues()
                        ? Failure.of(cause + " even without its values; nothing is skipped: " + wayOn(ordinal))
                        : Failure.of(cause + "; nothing is skipped: ")
                                .then(EventLimit.REMEDY)
                                .then(", and it continues here"));
    }

    /** Adds the remedy to a change that Postgres failed to send: it belongs to the current transaction. */
    SourceFault.Stop withRemedy(SourceFault.Stop unsendable) {
        return inTransaction
                ? new SourceFault.Stop(
                        unsendable.code(),
                        unsendable
                                .failure()
                                .then(", in the transaction committed at " + commitLsn + "; nothing is skipped: "
                                        + wayOn(ordinal + 1)))
                : unsendable;
    }

    /** @param earlier how many changes of the transaction precede the one that fails */
    private String wayOn(long earlier) {
        String lost = earlier > 0
                ? "the log has the earlier changes of this transaction, which the gap will name and which a copy in Postgres rolls back. To go on without this change and the rest of the transaction"
                : "to go on without this transaction";
        return lost + ", run this and accept the gap: SELECT pg_replication_slot_advance('" + slot + "', '"
                + commitLsn.plus(1) + "')";
    }
}
