package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.ColumnValues;
import dev.penstock.expressions.EventAt;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a batch's events for an ordered group: from its index and header, and, where the group has key columns,
 * from the events' values. Thread-safe.
 *
 * <p>With key columns an event has two keys, their values and its row's own key: so the changes of a row stay in order
 * also where the columns' old values are missing. An event that changes one of the two also has
 * the old one. An event without the values, or that changes both, is a barrier.
 */
public final class EventOrders {

    /** Orders by the keys of rows. */
    public static final EventOrders BY_ROW = new EventOrders(Map.of(), false, false);

    /** Also connects the two events of a row that moves between partitions. */
    public static final EventOrders BY_MOVING_ROW = new EventOrders(Map.of(), false, true);

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** @param subject that of the partitioned table for which the columns were named, or else the table's own */
    private record Chosen(ColumnValues values, long subject) {}

    private final Map<String, List<String>> keyColumns;
    private final boolean followsTables;
    private final boolean ordersMoves;

    /** Filled as subjects occur, because a plan meets few of the tables that a group may name. */
    private final Map<EventSubject, Optional<Chosen>> chosen = new ConcurrentHashMap<>();

    private EventOrders(Map<String, List<String>> keyColumns, boolean followsTables, boolean ordersMoves) {
        this.ordersMoves = ordersMoves;
        this.followsTables = followsTables;
        this.keyColumns = keyColumns;
    }

    public static EventOrders of(GroupState group) {
        return group.config().keyColumns().isEmpty() && !group.ordersMoves()
                ? BY_ROW
                : new EventOrders(group.config().keyColumns(), group.followsTables(), group.ordersMoves());
    }

    /** Whether bodies are read. */
    boolean readsValues() {
        return !keyColumns.isEmpty();
    }

    /** The hash of each of the batch's subjects, by their number. */
    public static long[] subjects(LogBatch batch) {
        return batch.header().subjects().stream().mapToLong(EventOrders::hash).toArray();
    }

    public KeyOrder at(LogBatch batch, int i, long[] subjects) {
        long own = subjects[batch.columns().subject(i)];
        Chosen columns = readsValues() ? chosenOf(batch, i) : null;
        long subject = columns == null ? own : columns.subject;
        RowHashes row = batch.columns().barrier(i) ? null : RowHashes.of(batch, i, own);
        if (row == null) {
            return new KeyOrder(subject, 0, subject);
        }
        if (columns == null) {
            return new KeyOrder(row.key(), row.oldKey(), subject, row.key() == 0 ? 0 : moveKey(batch, i));
        }
        return byColumns(batch, i, columns, row, own);
    }

    /**
     * Returns the order of an event in a replay. Below feature level 12 the rows of a table without a key have got no identity, so the
     * replay gives them one order together.
     */
    public static KeyOrder inReplay(KeyOrder order, LogBatch batch, int i) {
        boolean isUnknown = order.key() == 0
                && batch.version(i).filter(RowIdentity::mayChangeRows).isPresent();
        return isUnknown ? new KeyOrder(hash(order.subject(), "all rows"), 0, order.subject()) : order;
    }

    private @Nullable Chosen chosenOf(LogBatch batch, int i) {
        EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
        return subject.kind() == EventSubject.Type.TABLE
                ? chosen.computeIfAbsent(
                                subject,
                                first -> columnsOf(
                                        subject,
                                        batch.version(i)
                                                .filter(any -> followsTables)
                                                .map(batch.names()::upTo)
                                                .orElse(List.of())))
                        .orElse(null)
                : null;
    }

    /** Only earlier names count, because the order of a stored event must never change. */
    private Optional<Chosen> columnsOf(EventSubject table, List<TableVersion> history) {
        List<TableName> wholes = history.isEmpty() ? List.of() : history.get(0).wholes();
        return Stream.of(
                        Stream.of(new TableName(table.schema(), table.name())),
                        wholes.stream(),
                        history.stream().map(TableVersion::name))
                .flatMap(names -> names)
                .flatMap(name -> KeyColumns.of(keyColumns, name)
                        .map(columns -> new Chosen(
                                new ColumnValues(columns.stream()
                                        .map(column -> presentName(column, history))
                                        .toList()),
                                hash(
                                        wholes.contains(name)
                                                ? EventSubject.table(name.schema(), name.table(), List.of())
                                                : table)))
                        .stream())
                .findFirst();
    }

    private static String presentName(String column, List<TableVersion> history) {
        return history.stream()
                .flatMap(version -> version.column(column).stream())
                .findFirst()
                .flatMap(was -> history.get(0).column(was.id()))
                .map(TableColumn::name)
                .orElse(column);
    }

    private KeyOrder byColumns(LogBatch batch, int i, Chosen columns, RowHashes row, long own) {
        long subject = columns.subject;
        boolean changesKey = KeyChange.isIn(batch, i);
        ColumnValues.Texts texts = columns.values.of(valuesAt(batch, i)).orElse(null);
        if (texts == null || (changesKey ? 1 : 0) + (texts.before().isPresent() ? 1 : 0) > (ordersMoves ? 1 : 0)) {
            return new KeyOrder(subject, 0, subject);
        }
        long left = changesKey
                ? rowKey(row.oldKey(), own, subject)
                : texts.before().map(old -> hash(subject, old)).orElseGet(() -> leftRow(batch, i, row, own, subject));
        return new KeyOrder(hash(subject, texts.after()), rowKey(row.key(), own, subject), subject, left);
    }

    /** An update of a table without a key can change what identifies its row, although it has no second hash that says so. */
    private long leftRow(LogBatch batch, int i, RowHashes row, long own, long subject) {
        boolean hasLeft = ordersMoves && batch.columns().keyHash(i) == 0 && row.oldKey() != 0;
        return hasLeft ? rowKey(row.oldKey(), own, subject) : moveKey(batch, i);
    }

    /** Returns the event with its columns under their stored names. */
    static EventAt valuesAt(LogBatch batch, int i) {
        return new EventAt(
                batch.header(), batch.columns(), i, () -> batch.decoded().bodies());
    }

    private long moveKey(LogBatch batch, int i) {
        return ordersMoves ? PartitionMoves.key(batch, i) : 0;
    }

    /** A key belongs to one subject, also while its table is attached or detached. */
    private static long rowKey(long stored, long own, long subject) {
        return subject == own || stored == 0 ? stored : hash(subject, Long.toString(stored));
    }

    /**
     * 64-bit FNV-1a from the subject's hash on, then mixed, as keys differ in their last characters; never 0. Must not
     * change.
     */
    static long hash(long subject, String values) {
        long hash = subject;
        for (int i = 0; i < values.length(); i++) {
            hash = step(hash, values.charAt(i));
        }
        return KeyHash.finish(hash);
    }

    /**
     * 64-bit FNV-1a over kind, schema and name; never 0. Kept in the group's state: must not change. A queue has one,
     * whichever prefix its messages come by: they have keys in common, and a key is of one subject.
     */
    public static long hash(EventSubject of) {
        EventSubject subject = of.kind() == EventSubject.Type.MESSAGE && QueueConfig.isPrefix(of.name())
                ? EventSubject.message(QueueConfig.envelopePrefix(QueueConfig.groupOf(of.name()), false))
                : of;
        long hash = step(FNV_OFFSET, (char) subject.kind().code());
        for (String part : new String[] {subject.schema(), subject.name()}) {
            for (int i = 0; i < part.length(); i++) {
                hash = step(hash, part.charAt(i));
            }
            hash = step(hash, '\0');
        }
        return hash == 0 ? 1 : hash;
    }

    private static long step(long hash, char c) {
        long low = (hash ^ (c & 0xff)) * FNV_PRIME;
        return (low ^ (c >>> 8)) * FNV_PRIME;
    }
}
