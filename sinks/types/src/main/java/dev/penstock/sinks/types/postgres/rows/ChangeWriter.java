package dev.penstock.sinks.types.postgres.rows;

import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.connection.SqlFailures;
import dev.penstock.sinks.types.postgres.migrations.Route;
import dev.penstock.sinks.types.postgres.rows.Change.Kind;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.tables.Constraints;
import dev.penstock.sinks.types.postgres.tables.Ddl;
import dev.penstock.sinks.types.postgres.tables.TargetTable;
import dev.penstock.sinks.types.postgres.values.Value;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes changes of one batch within a transaction of the session. */
public final class ChangeWriter {

    /** A query has at most 1,664 columns, and an update by values needs two for each of the table's. */
    private static final int MAX_VALUES = 1_650;

    /** ON CONFLICT costs Postgres much more than a plain insert. For fewer rows than this, that is not worth the risk of a wrong assumption. */
    private static final int MIN_NEW_ROWS = 50;

    /** What outlasts a batch. */
    public record Parts(
            Session session, Source source, ForeignKeys foreignKeys, EarlyDeletes earlyDeletes, Cascades cascades) {}

    private final Parts parts;
    private final Session session;
    private final LackingValues lacking;
    private final UniqueConflicts conflicts;
    private final SinkBatch batch;
    private final CopyPhase phase;
    private final Deadline deadline;
    private final boolean assumesRows;
    private final Map<TableName, Boolean> rowSecurity = new HashMap<>();
    /** Whether the foreign keys of the present set are suspended. */
    private boolean isSuspended;

    /** @param assumesRows whether to assume that the copy has the rows that the source had before these changes, and no others */
    public ChangeWriter(Parts parts, SinkBatch batch, CopyPhase phase, Deadline deadline, boolean assumesRows) {
        this.assumesRows = assumesRows;
        this.parts = parts;
        this.session = parts.session;
        this.lacking = new LackingValues(parts.source, batch);
        this.conflicts = new UniqueConflicts(session, new PresentRows(parts.source, batch.tables()), phase);
        this.batch = batch;
        this.phase = phase;
        this.deadline = deadline;
    }

    /** Writes a change with omitted values alone, so that only the values of one row are in memory. */
    public void write(List<Change> changes, boolean suspendsForeignKeys) throws SQLException, NotWritten {
        int from = 0;
        for (int i = 0; i < changes.size(); i++) {
            if (!changes.get(i).omitted().isEmpty()) {
                writePlanned(changes.subList(from, i), suspendsForeignKeys);
                writePlanned(List.of(withOmitted(changes.get(i))), suspendsForeignKeys);
                from = i + 1;
            }
        }
        writePlanned(changes.subList(from, changes.size()), suspendsForeignKeys);
        parts.cascades.written();
    }

    /** If the values are newer than the event, or the row is gone, later events of the row follow. */
    private Change withOmitted(Change change) throws NotWritten {
        deadline.check();
        Optional<Map<String, @Nullable Value>> values = lacking.read(change, change.omitted());
        TableName table = change.route().source();
        if (values.isEmpty() && !batch.tables().getsDeletes(table)) {
            batch.tables()
                    .reportStale("a row of " + table.text() + " was deleted before the sink could read a value that is"
                            + " too large for an event, so the copy lacks that value or the row");
        }
        return values.map(change::with).orElseGet(change::withoutOmitted);
    }

    private void writePlanned(List<Change> changes, boolean suspendsForeignKeys) throws SQLException, NotWritten {
        for (List<Change> set : Plan.of(changes)) {
            parts.cascades.before(set);
            isSuspended =
                    suspendsForeignKeys && parts.foreignKeys.suspend(set.get(0).table());
            if (set.get(0).isRemoval() && !isSuspended) {
                parts.foreignKeys.spareChildren(set.get(0).table());
                writeSet(set);
                parts.foreignKeys.resume();
            } else if (!assumesRows && conflicts.areExpected(set.get(0))) {
                writeOverConflicts(set);
            } else {
                writeSet(set);
            }
        }
        parts.foreignKeys.resume();
    }

    private void writeOverConflicts(List<Change> set) throws SQLException, NotWritten {
        Optional<SQLException> conflict =
                session.attempt(() -> writeSet(set), UniqueConflicts.UNIQUE, UniqueConflicts.EXCLUSION);
        if (conflict.isEmpty()) {
            return;
        }
        // The children of a row must stay while it is away.
        if (!parts.foreignKeys.suspend(set.get(0).table()) || !conflicts.makeRoom(set)) {
            throw conflict.get();
        }
        if (!isSuspended) {
            parts.foreignKeys.resume();
        }
        writeSet(set);
    }

    /** Writes what takes the place of some changes of the present set. */
    private void writeInPlace(List<Change> changes) throws SQLException, NotWritten {
        for (List<Change> set : Plan.of(changes)) {
            writeSet(set);
        }
    }

    private void writeSet(List<Change> set) throws SQLException, NotWritten {
        deadline.check();
        LongSummaryStatistics bytes = set.stream().mapToLong(Change::bytes).summaryStatistics();
        new Rounding(session, bytes.getMax() > Session.LARGE_ROW_BYTES).check(set);
        Change first = set.get(0);
        switch (first.kind()) {
            case APPEND -> append(first.action() == Action.READ ? parts.earlyDeletes.survivors(set) : set);
            case INSERT, UPSERT -> upsert(set);
            case DELETE -> delete(set);
            case TRUNCATE -> truncate(set);
            case PATCH -> complete(notFound(set, Statements::patch));
            case MOVE -> moveWithValues(set);
            case UPDATE_ONE -> updateByValues(set);
            case DELETE_ONE -> withoutOldRows(notFound(set, Statements::deleteOne));
        }
        session.wrote(bytes.getSum(), bytes.getMax());
    }

    private void run(List<Change> set, Function<Statements, String> statement) throws SQLException {
        if (!set.isEmpty()) {
            Statements sql = new Statements(set);
            session.later(statement.apply(sql), sql.parameters());
        }
    }

    private List<Change> notFound(List<Change> set, Function<Statements, String> statement) throws SQLException {
        Statements sql = new Statements(set);
        if (assumesRows
                && session.assumes(
                        statement.apply(sql), "pg_catalog.count(distinct n) = " + set.size(), sql.parameters())) {
            return List.of();
        }
        return Statements.without(set, session.query(statement.apply(sql), row -> row.getInt(1), sql.parameters()));
    }

    private void append(List<Change> set) throws SQLException {
        run(set, Statements::append);
    }

    /** A policy hides rows from a delete without an error, and from a comparison too. */
    private void delete(List<Change> set) throws SQLException {
        Route route = set.get(0).route();
        if (!hasRowSecurity(route.table().name())) {
            run(set, Statements::delete);
        } else if (!notFound(set, sql -> sql.delete() + " returning v.n").isEmpty()) {
            String reason = "a delete has not found its row under row-level security";
            route.version()
                    .ifPresentOrElse(
                            table -> batch.tables().reportMissedDelete(table, reason),
                            () -> batch.tables().reportStale(reason));
        }
    }

    private boolean hasRowSecurity(TableName table) throws SQLException {
        Boolean has = rowSecurity.get(table);
        if (has == null) {
            has = session.hasRowSecurity(table);
            rowSecurity.put(table, has);
        }
        return has;
    }

    private void updateByValues(List<Change> set) throws SQLException, NotWritten {
        if (set.get(0).row().size() + set.get(0).match().size() <= MAX_VALUES) {
            withoutOldRows(notFound(set, Statements::updateOne));
            return;
        }
        writeSet(set.stream()
                .map(one -> new Change(Kind.DELETE_ONE, one.action(), one.route(), one.match(), Map.of(), List.of()))
                .toList());
        append(set.stream()
                .map(one -> new Change(Kind.APPEND, one.action(), one.route(), Map.of(), one.row(), List.of()))
                .toList());
    }

    private void upsert(List<Change> set) throws SQLException {
        Change first = set.get(0);
        Constraints constraints = first.table().constraints();
        if (constraints.defers(first.match().keySet())) {
            // ON CONFLICT cannot use a deferrable key.
            append(notFound(set, Statements::patch));
        } else if (constraints.hasTriggers() && first.kind() == Kind.UPSERT) {
            // ON CONFLICT would fire the triggers of an insert too.
            run(notFound(set, Statements::patch), Statements::upsert);
        } else if (assumesRows
                && set.size() >= MIN_NEW_ROWS
                && set.stream().allMatch(change -> change.kind() == Kind.INSERT)) {
            append(set);
        } else {
            run(set, Statements::upsert);
        }
    }

    /** Deletes the rows instead if another table refers to one of these, a check is pending, or the role may not truncate. */
    private void truncate(List<Change> set) throws SQLException, NotWritten {
        List<String> tables =
                set.stream().map(change -> change.table().onlySql()).distinct().toList();
        if (session.attempt(
                        () -> session.execute("truncate " + String.join(", ", tables)),
                        "0A000",
                        "55006",
                        SqlFailures.NO_PRIVILEGE)
                .isPresent()) {
            session.execute(IntStream.range(0, tables.size())
                    .mapToObj(i -> "d" + i + " as (delete from " + tables.get(i) + ")")
                    .collect(Collectors.joining(", ", "with ", " select")));
        }
        for (Change change : set) {
            if (change.action() == Action.READ) {
                parts.earlyDeletes.begin(change.table());
            }
        }
    }

    /** Deals with updates and deletes whose old values no row has. */
    private void withoutOldRows(List<Change> set) throws SQLException, NotWritten {
        if (set.isEmpty()) {
            return;
        }
        Change first = set.get(0);
        List<String> key = first.route().key();
        boolean mayHaveCascaded = !isSuspended
                && first.table().constraints().toParents().stream().anyMatch(Constraints.ForeignKey::cascades);
        if (!key.isEmpty()) {
            writeInPlace(set.stream().map(change -> change.byKey(key)).toList());
        } else if (phase.isReplay() || (phase.isBackfilling(first) && !mayHaveCascaded)) {
            parts.earlyDeletes.add(set);
            append(first.kind() == Kind.UPDATE_ONE ? set : List.of());
        } else if (!mayHaveCascaded) {
            throw new NotWritten(Outcome.rejected("the event has no key, and no row of "
                    + first.table().name().text() + " has its old values; start a backfill of "
                    + first.route().source().text() + " for this sink"));
        }
    }

    private void moveWithValues(List<Change> set) throws SQLException, NotWritten {
        if (set.stream().noneMatch(lacking::areInDoubt)) {
            move(set);
            return;
        }
        for (Change one : set) {
            deadline.check();
            move(List.of(one.isSuperseded() ? one : lacking.readAgain(one)));
        }
    }

    private void move(List<Change> set) throws SQLException, NotWritten {
        if (new Statements(set).canMove()) {
            replace(notFound(set, Statements::move));
            return;
        }
        // The delete of the old row must not cascade, because the source has only updated it.
        TargetTable table = set.get(0).table();
        boolean suspends =
                !isSuspended && !table.constraints().fromChildren().isEmpty() && parts.foreignKeys.suspend(table);
        replace(set);
        if (suspends) {
            parts.foreignKeys.resume();
        }
    }

    /** Changes keys where an update cannot: the old row is missing, the new one exists, or the key is fixed. */
    private void replace(List<Change> moves) throws SQLException, NotWritten {
        if (moves.isEmpty()) {
            return;
        }
        protectRowsWithSameKey(moves);
        writeInPlace(moves.stream()
                .map(move -> new Change(Kind.DELETE, move.action(), move.route(), move.match(), Map.of(), List.of()))
                .toList());
        writeInPlace(moves.stream().map(move -> move.completedBy(Map.of())).toList());
    }

    /** If the source's key is deferrable, the row that has the new key may be another one, which is about to move too. */
    private void protectRowsWithSameKey(List<Change> moves) throws SQLException, NotWritten {
        Route route = moves.get(0).route();
        Statements sql = new Statements(moves);
        if (route.version().isEmpty()
                || !parts.source.hasDeferrableKey(route.version().get())
                || !session.hasRows(sql.newKeyOccurs(route.key(), 0), sql.parameters())) {
            return;
        }
        if (!phase.isReplay() && !route.table().constraints().defers(Set.copyOf(route.key()))) {
            throw NotWritten.needsRepair(
                    "two rows have the same key for a moment, which only the source allows; drop the key of "
                            + route.table().name().text() + ", and run "
                            + Ddl.alter(
                                            route.table().name(),
                                            "ADD PRIMARY KEY (" + Ddl.names(route.key()) + ") DEFERRABLE")
                                    .shown());
        }
        batch.tables()
                .invalidate(
                        route.version().get(),
                        "two of its rows had the same key for a moment",
                        SourceTables.Surplus.NONE);
    }

    /**
     * Inserts rows that the destination lacks, with the large values that the source has now. If these are newer than the
     * event, or the row is gone, later events of the row follow. A superseded change leaves its row to those.
     */
    private void complete(List<Change> patches) throws SQLException, NotWritten {
        List<Change> completed = new ArrayList<>();
        long bytes = 0;
        for (Change patch : patches) {
            deadline.check();

            Optional<Map<String, @Nullable Value>> found =
                    patch.isSuperseded() ? Optional.empty() : lacking.read(patch, patch.unchanged());
            if (found.isPresent()) {
                completed.add(patch.completedBy(found.get()).as(Kind.UPSERT));
                bytes += Change.bytesOf(found.get());
            }
            if (bytes > BatchMemory.FREE_BYTES) {
                writeInPlace(completed);
                completed.clear();
                bytes = 0;
            }
        }
        writeInPlace(completed);
    }
}
