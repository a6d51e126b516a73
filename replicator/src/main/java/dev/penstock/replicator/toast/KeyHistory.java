package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.ChangeFeed.Arrival;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage.Begin;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.replicator.toast.ValueEnds.End;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the following messages tell about the values that changes lack: which later change ends each of them, and up to which transactions
 * that is known. There is one for all tables, and it outlasts a query, so each message is looked at once. One thread.
 */
final class KeyHistory {
    /** The limit of the ends, which take about 200 bytes each. */
    private static final int MOST_ENDS = 200_000;

    private static final int PAGE_BITS = 12;

    /** The hash for the values of all tables. */
    private static final long EVERYTHING = 0;

    /** Stands in place of a column for the values from before an announcement that has moved the columns. */
    private static final long RESHAPED = -2;

    /** Finds the indexes of the columns by which the stream follows the rows of a table. */
    interface KeyLookup {
        List<Integer> keyOf(Relation relation) throws SourceFault;
    }

    /** The committed transactions among neighbouring ids. */
    private static final class Page {
        final BitSet xids = new BitSet();
        long lastPlace;
    }

    /** A table of which some change lacks a value, as it is at {@link #nextPlace}. */
    private static final class Table {
        final BitSet lackedColumns = new BitSet();
        Relation relation;
        List<Integer> key;
        long reshapedAt = -1;

        Table(Relation relation, List<Integer> key) {
            this.relation = relation;
            this.key = key;
        }

        boolean hasKey(Relation other, List<Integer> otherKey) {
            return columns(relation, key.stream()).equals(columns(other, otherKey.stream()));
        }

        boolean isExtendedBy(Relation next) {
            List<Integer> all =
                    IntStream.range(0, relation.columns().size()).boxed().toList();
            return next.columns().size() >= all.size()
                    && columns(relation, all.stream()).equals(columns(next, all.stream()));
        }

        /** The flags are left out, because another replica identity changes them alone. */
        private static List<Relation.Column> columns(Relation of, Stream<Integer> indexes) {
            return indexes.map(of.columns()::get)
                    .map(one -> new Relation.Column(one.name(), false, one.type(), one.modifier()))
                    .toList();
        }
    }

    private final KeyLookup keys;
    private final ValueEnds ends = new ValueEnds();
    private final Map<Integer, Page> committed = new HashMap<>();

    /** By oid, the last announcements before the present message, and those that have followed it. */
    private final Map<Integer, Relation> announced = new HashMap<>();

    private Map<Integer, Relation> announcedAhead = new HashMap<>();
    private Map<Integer, Table> tables = new HashMap<>();
    private long nextPlace;
    private Begin transaction = new Begin(Lsn.ZERO, 0, 0);
    private Lsn reached = Lsn.ZERO;

    KeyHistory(KeyLookup keys) {
        this.keys = keys;
    }

    /** Takes an announcement that is the present message. */
    void announced(Relation relation) {
        announced.put(relation.oid(), relation);
    }

    /** Forgets what precedes the present change. If it has not come as far as that, it starts over there. */
    void advanceTo(ToastTable table, LackingChange present) {
        ends.advanceTo(present.place());
        committed.values().removeIf(page -> page.lastPlace < present.place());
        if (nextPlace <= present.place()) {
            nextPlace = present.place() + 1;
            transaction = present.transaction();
            announcedAhead = new HashMap<>();
            tables = new HashMap<>();
            Table first = new Table(table.relation(), table.key());
            tables.put(table.relation().oid(), first);
            present.columns().stream().forEach(column -> noteLacked(first, present.row(), column, present.place()));
        }
    }

    long nextPlace() {
        return nextPlace;
    }

    boolean hasRoom() {
        return ends.size() < MOST_ENDS;
    }

    /** Returns the LSN up to which it knows all commits. */
    Lsn reached() {
        return reached;
    }

    /** Returns whether it knows all changes of a transaction. It never knows the id of a subtransaction. */
    boolean hasCommitOf(int writer) {
        Page page = committed.get(writer >>> PAGE_BITS);
        return page != null && page.xids.get(inPage(writer));
    }

    private static int inPage(int xid) {
        return xid & ((1 << PAGE_BITS) - 1);
    }

    /** Returns whether it follows the rows of the table by the key that a query uses. */
    boolean follows(ToastTable table) {
        Table known = tables.get(table.relation().oid());
        return known != null && known.hasKey(table.relation(), table.key());
    }

    /** Returns the columns whose values no later change is known to have ended. */
    BitSet unendedOf(ToastTable table, LackingChange change) {
        BitSet unended = new BitSet();
        change.columns().stream()
                .filter(column -> endOf(table, change, column).isEmpty())
                .forEach(unended::set);
        return unended;
    }

    /** Returns the first change of the same row that has ended one of the values. */
    Optional<LaterChange> laterChangeOf(ToastTable table, LackingChange change) {
        return change.columns().stream()
                .boxed()
                .flatMap(column -> endOf(table, change, column).stream())
                .min(Comparator.comparingLong(End::place))
                .flatMap(End::change);
    }

    private Optional<End> endOf(ToastTable table, LackingChange change, int column) {
        return ends.first(
                change.place(),
                RowKeys.hash(change.row(), column),
                RowKeys.hash(change.row(), RESHAPED),
                change.row(),
                RowKeys.hash(table.relation().oid(), List.of()),
                EVERYTHING);
    }

    /** Takes the message at {@link #nextPlace}. */
    void pass(Held one) throws SourceFault {
        long place = one.place();
        nextPlace = place + 1;
        switch (one.message()) {
            case null -> {
                if (one.arrival() == Arrival.KEEPALIVE) {
                    reached = reached.max(one.lsn());
                } else {
                    // Postgres has left changes out.
                    end(EVERYTHING, place, null);
                }
            }
            case Begin begin -> transaction = begin;
            case PgOutputMessage.Commit commit -> {
                Page page = committed.computeIfAbsent(transaction.xid() >>> PAGE_BITS, _ -> new Page());
                page.xids.set(inPage(transaction.xid()));
                page.lastPlace = place;
                reached = reached.max(commit.endLsn());
            }
            case Relation relation -> pass(relation, place);
            case PgOutputMessage.Truncate truncate ->
                IntStream.of(truncate.relations())
                        .filter(tables::containsKey)
                        .forEach(oid -> end(RowKeys.hash(oid, List.of()), place, Action.TRUNCATE));
            case RowChange change -> pass(change, place);
            case PgOutputMessage.Logical _, PgOutputMessage.Origin _, PgOutputMessage.Type _ -> {}
        }
    }

    private void pass(Relation relation, long place) throws SourceFault {
        announcedAhead.put(relation.oid(), relation);
        Table table = tables.get(relation.oid());
        if (table == null || table.relation.equals(relation)) {
            return;
        }
        List<Integer> key = keys.keyOf(relation);
        if (!table.hasKey(relation, key)) {
            end(RowKeys.hash(relation.oid(), List.of()), place, null);
        } else if (!table.isExtendedBy(relation)) {
            table.reshapedAt = place;
        }
        table.relation = relation;
        table.key = key;
    }

    private void pass(RowChange change, long place) throws SourceFault {
        Table table = tableOf(change);
        if (table == null || table.key.isEmpty()) {
            return;
        }
        int oid = change.relation();
        List<ByteBuffer> after = RowKeys.after(change, table.key);
        List<ByteBuffer> before =
                change instanceof PgOutputMessage.Update update ? RowKeys.before(update, table.key) : after;
        long row = RowKeys.hash(oid, after);
        if (after.isEmpty() || before.isEmpty()) {
            end(RowKeys.hash(oid, List.of()), place, null);
        } else if (!before.equals(after)) {
            endIfLacked(RowKeys.hash(oid, before), place, Action.UPDATE);
            endIfLacked(row, place, null);
        } else if (change instanceof PgOutputMessage.Update update) {
            endSentValues(table, update, row, place);
        } else {
            endIfLacked(row, place, change instanceof PgOutputMessage.Delete ? Action.DELETE : null);
        }
        for (int i = 0; i < change.columnCount(); i++) {
            if (change.lacks(i)) {
                noteLacked(table, row, i, place);
            }
        }
    }

    /** Returns null while no change of the table lacks a value. */
    private @Nullable Table tableOf(RowChange change) throws SourceFault {
        Table table = tables.get(change.relation());
        if (table != null || !change.lacksValues()) {
            return table;
        }
        Relation relation = announcedAhead.getOrDefault(change.relation(), announced.get(change.relation()));
        if (relation != null) {
            table = new Table(relation, keys.keyOf(relation));
            tables.put(relation.oid(), table);
        }
        return table;
    }

    private void endSentValues(Table table, PgOutputMessage.Update update, long row, long place) {
        if (!ends.mayBeLacked(row)) {
            return;
        }
        ends.add(new End(RowKeys.hash(row, RESHAPED), place, table.reshapedAt, named(Action.UPDATE)));
        table.lackedColumns.stream()
                .filter(column -> column < update.columnCount() && !update.row().isUnchanged(column))
                .forEach(column -> endIfLacked(RowKeys.hash(row, column), place, Action.UPDATE));
    }

    private void noteLacked(Table table, long row, int column, long place) {
        table.lackedColumns.set(column);
        ends.noteLacked(row, place);
        ends.noteLacked(RowKeys.hash(row, column), place);
    }

    private void endIfLacked(long hash, long place, @Nullable Action cause) {
        if (ends.mayBeLacked(hash)) {
            end(hash, place, cause);
        }
    }

    /** @param cause null if it is no change of the row whose values end */
    private void end(long hash, long place, @Nullable Action cause) {
        ends.add(new End(hash, place, place, cause == null ? Optional.empty() : named(cause)));
    }

    private Optional<LaterChange> named(Action action) {
        return Optional.of(new LaterChange(action, transaction.commitLsn()));
    }
}
