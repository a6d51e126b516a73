package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Renders the changes of one relation. Prepares everything that all its rows share. One thread, that of the given
 * buffer; lives as long as the relation's shape on one connection.
 */
public final class TableRenderer {

    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
    private static final int[] NO_COLUMNS = {};

    private final Relation relation;
    private final JsonBytes out;
    private final TableKeys keys;
    /** {@code ,"name":} per column; the first one of an object is written without the comma. */
    private final byte[][] names;

    private final ValueRenderer[] values;
    private final RowKeyHash hash;
    private EventSubject subject;

    /** Columns of the current event whose value is text, because it did not parse as its type. */
    private final BitSet unparsed = new BitSet();

    /** Sizes of the old values that do not fit beside the new row, by column. */
    private final Map<String, Long> omittedOld = new LinkedHashMap<>();

    private final OmittedColumns omitted;
    private BooleanSupplier mayOmit = () -> false;

    /** Transaction of the current event; 0 for an existing row, which is as the catalog shows it. */
    private int xid;

    /** @param types definitions of the columns' types that are not built in */
    public TableRenderer(
            Relation relation,
            List<String> primaryKey,
            boolean deferrable,
            Map<Integer, TypeDefinition> types,
            NumberForms forms,
            JsonBytes out)
            throws EventTooLargeException {
        this.relation = relation;
        this.out = out;
        this.keys = TableKeys.of(relation, primaryKey, deferrable);
        int count = relation.columns().size();
        this.names = new byte[count][];
        this.values = new ValueRenderer[count];
        for (int i = 0; i < count; i++) {
            Relation.Column column = relation.columns().get(i);
            names[i] = member(column.name());
            values[i] = TypeRenderers.of(column.type(), types, forms, this::isLater);
        }
        this.hash = new RowKeyHash(relation, keys, names, values, types, forms, this::isLater);
        this.omitted = new OmittedColumns(relation, keys, names, values, out);
        this.subject = EventSubject.table(relation.schema(), relation.name(), columnNames(relation, keys.shown()));
    }

    /** @param allowed tells whether a row that is too large loses its largest values; otherwise its rendering fails */
    public TableRenderer omittingIf(BooleanSupplier allowed) {
        mayOmit = allowed;
        return this;
    }

    public Relation relation() {
        return relation;
    }

    /** Returns the columns of the key that the events of such a relation have. */
    public static List<String> keyColumns(Relation relation, List<String> primaryKey, boolean deferrable) {
        return columnNames(
                relation, TableKeys.of(relation, primaryKey, deferrable).shown());
    }

    public List<String> keyColumns() {
        return subject.keyColumns();
    }

    /** Returns the indexes of the columns by which the stream follows a row. */
    public List<Integer> identity() {
        return Arrays.stream(keys.order()).boxed().toList();
    }

    /** Returns the {@link #identity()} that a renderer of such a relation has. */
    public static List<Integer> identity(Relation relation, List<String> primaryKey, boolean deferrable) {
        return Arrays.stream(TableKeys.of(relation, primaryKey, deferrable).order())
                .boxed()
                .toList();
    }

    /** Returns the number of the table version that the next events get. */
    public int version() {
        return subject.version();
    }

    public void setVersion(int number) {
        subject = subject.withVersion(number);
    }

    /**
     * True if the transaction may have altered something after the current event: a later one, or that of the event. Ids
     * repeat after four billion transactions.
     */
    private boolean isLater(int other) {
        return xid != 0 && other != 0 && other - xid >= 0;
    }

    public ChangeEvent render(SourcePosition at, long commitMicros, int xid, PgOutputMessage.RowChange change)
            throws EventTooLargeException, MalformedMessageException {
        this.xid = xid;
        try {
            return change(at, commitMicros, change);
        } catch (EventTooLargeException e) {
            return omitted.fit(e, mayOmit, i -> holder(i, change), () -> change(at, commitMicros, change));
        }
    }

    /** Renders a change of the transaction of the last {@link #render}, and leaves out no value of its row. */
    public ChangeEvent change(SourcePosition at, long commitMicros, PgOutputMessage.RowChange change)
            throws EventTooLargeException, MalformedMessageException {
        return switch (change) {
            case PgOutputMessage.Insert insert -> insert(at, commitMicros, insert);
            case PgOutputMessage.Update update -> update(at, commitMicros, update);
            case PgOutputMessage.Delete delete -> delete(at, commitMicros, delete);
        };
    }

    private ChangeEvent insert(SourcePosition at, long commitMicros, PgOutputMessage.Insert change)
            throws EventTooLargeException, MalformedMessageException {
        Tuple row = fitting(change.row());
        begin();
        int unchanged = record(row, null, false);
        int recordEnd = out.length();
        int[] shown = shown(row, null);
        byte[] key = key(row, null, shown);
        long keyHash = shown.length == 0 ? 0 : hash.of(row, null, recordEnd, out);
        return new ChangeEvent.Builder(at, Action.INSERT, subject(shown))
                .commitMicros(commitMicros)
                .xid(xid)
                .keyHash(keyHash)
                .oldKeyHash(otherwise(keyHash, row, null))
                .record(out.copy(0, recordEnd))
                .unchanged(unchanged == 0 ? ChangeEvent.ABSENT : names(row::isUnchanged))
                .key(key)
                .unparsed(unparsedNames())
                .build();
    }

    private ChangeEvent update(SourcePosition at, long commitMicros, PgOutputMessage.Update change)
            throws EventTooLargeException, MalformedMessageException {
        Tuple row = fitting(change.row());
        Tuple old = change.old() == null ? null : fitting(change.old());
        boolean oldIsKey = change.oldIsKey();
        begin();
        int unchangedCount = record(row, old, oldIsKey);
        int recordEnd = out.length();
        byte[] unchanged = unchangedCount == 0 ? ChangeEvent.ABSENT : names(i -> holder(i, row, old, oldIsKey) == null);
        int keyStart = out.length();
        int[] shown = shown(row, old);
        byte[] key = key(row, old, shown);
        long keyHash = shown.length == 0 ? 0 : hash.of(row, old, keyStart, out);
        long oldHash = old == null || !orderChanged(row, old) ? 0 : oldOrderHash(old);
        if (oldHash == 0 || oldHash == keyHash) {
            oldHash = otherwise(keyHash, row, old);
        }
        // Last, in the remaining room: a row that could be inserted can be updated.
        byte[] changes = old == null ? ChangeEvent.ABSENT : changes(row, old, oldIsKey);
        return new ChangeEvent.Builder(at, Action.UPDATE, subject(shown))
                .commitMicros(commitMicros)
                .xid(xid)
                .keyHash(keyHash)
                .oldKeyHash(oldHash)
                .record(out.copy(0, recordEnd))
                .changes(changes)
                .unchanged(unchanged)
                .key(key)
                .unparsed(unparsedNames())
                .build();
    }

    private ChangeEvent delete(SourcePosition at, long commitMicros, PgOutputMessage.Delete change)
            throws EventTooLargeException, MalformedMessageException {
        Tuple old = fitting(change.old());
        begin();
        int[] sent = sent(old, change.oldIsKey());
        object(old, null, omitted.without(sent), true);
        int recordEnd = out.length();
        // With an identity index the primary key may be missing: then only the index identifies the row.
        boolean shownKnown = isSent(old, keys.shown());
        int[] shown = shownKnown ? keys.shown() : change.oldIsKey() ? sent : shown(old, null);
        byte[] key = key(old, null, shown);
        long keyHash = shownKnown ? hash.of(old, null, recordEnd, out) : oldOrderHash(old);
        return new ChangeEvent.Builder(at, Action.DELETE, subject(shown))
                .commitMicros(commitMicros)
                .xid(xid)
                .keyHash(keyHash)
                .oldKeyHash(otherwise(keyHash, old, null))
                .record(out.copy(0, recordEnd))
                .key(key)
                .unparsed(unparsedNames())
                .build();
    }

    /**
     * Renders an existing row, whose position in the stream follows later.
     *
     * @param row row with all columns
     */
    public ChangeEvent read(Tuple row) throws EventTooLargeException, MalformedMessageException {
        fitting(row);
        xid = 0;
        try {
            return existing(row);
        } catch (EventTooLargeException e) {
            return omitted.fit(e, mayOmit, i -> row, () -> existing(row));
        }
    }

    private ChangeEvent existing(Tuple row) throws EventTooLargeException {
        begin();
        record(row, null, false);
        int recordEnd = out.length();
        byte[] key = key(row, null, keys.shown());
        long keyHash = hash.of(row, null, recordEnd, out);
        return new ChangeEvent.Builder(SourcePosition.ORIGIN, Action.READ, subject)
                .keyHash(keyHash)
                .oldKeyHash(hash.otherwise(keyHash, row, null, out))
                .record(out.copy(0, recordEnd))
                .key(key)
                .unparsed(unparsedNames())
                .build();
    }

    /** Previous key of an update that changed it, as in the row's events; else absent. */
    public byte[] keyBefore(PgOutputMessage.Update change) throws EventTooLargeException {
        Tuple old = change.old();
        if (old == null || !isSent(old, keys.shown())) {
            return ChangeEvent.ABSENT;
        }
        boolean changed = false;
        for (int i : keys.shown()) {
            changed |= !change.row().isUnchanged(i) && !change.row().sameValue(i, old);
        }
        if (!changed) {
            return ChangeEvent.ABSENT;
        }
        out.clear();
        return key(old, null, keys.shown());
    }

    public ChangeEvent truncate(SourcePosition at, long commitMicros, int xid) {
        return new ChangeEvent.Builder(at, Action.TRUNCATE, subject)
                .commitMicros(commitMicros)
                .xid(xid)
                .barrier(true)
                .build();
    }

    private void begin() {
        out.clear();
        unparsed.clear();
        omittedOld.clear();
    }

    private byte[] unparsedNames() throws EventTooLargeException {
        byte[] names = unparsed.isEmpty() ? ChangeEvent.ABSENT : names(unparsed::get);
        return omitted.marked(names, omittedOld, mayOmit);
    }

    private Tuple fitting(Tuple tuple) throws MalformedMessageException {
        if (tuple.size() != names.length) {
            throw new MalformedMessageException("expected " + names.length + " columns of " + relation.schema() + "."
                    + relation.name() + ", but the row has " + tuple.size());
        }
        return tuple;
    }

    /**
     * Columns that an old row has. A key has null for all others, and no column of a replica identity is ever null. The
     * relation does not list them: a partition under the name of its root has an identity of its own.
     */
    private static int[] sent(Tuple old, boolean isKey) {
        return IntStream.range(0, old.size())
                .filter(i -> !(isKey && old.isNull(i)))
                .toArray();
    }

    /**
     * Columns of the row's key. No primary key is ever null: one with a null is newer than the row, and does not identify
     * it.
     */
    private int[] shown(Tuple row, @Nullable Tuple old) {
        if (isKnown(row, old, keys.shown())) {
            return keys.shown();
        }
        return isKnown(row, old, keys.order()) ? keys.order() : NO_COLUMNS;
    }

    private static boolean isKnown(Tuple row, @Nullable Tuple old, int[] columns) {
        for (int i : columns) {
            if ((row.isUnchanged(i) && old != null ? old : row).isNull(i)) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    private EventSubject subject(int[] shown) {
        return shown == keys.shown()
                ? subject
                : EventSubject.table(relation.schema(), relation.name(), columnNames(relation, shown))
                        .withVersion(version());
    }

    private static boolean isSent(Tuple old, int[] columns) {
        return Arrays.stream(columns).noneMatch(old::isNull);
    }

    /**
     * Tuple with column {@code i}'s new value: the row, or for an unchanged value the old one; null if it was not sent.
     */
    private @Nullable Tuple holder(int i, Tuple row, @Nullable Tuple old, boolean oldIsKey) {
        if (!row.isUnchanged(i)) {
            return row;
        }
        boolean known = old != null && !old.isUnchanged(i) && !(oldIsKey && old.isNull(i));
        return known ? old : null;
    }

    private @Nullable Tuple holder(int i, PgOutputMessage.RowChange change) {
        return switch (change) {
            case PgOutputMessage.Insert insert -> insert.row();
            case PgOutputMessage.Update update -> holder(i, update.row(), update.old(), update.oldIsKey());
            case PgOutputMessage.Delete delete -> delete.old();
        };
    }

    /** Renders the new row, and returns the number of unchanged columns that it lacks. */
    private int record(Tuple row, @Nullable Tuple old, boolean oldIsKey) throws EventTooLargeException {
        int unchanged = 0;
        boolean first = true;
        out.write('{');
        for (int i = 0; i < names.length; i++) {
            Tuple holder = holder(i, row, old, oldIsKey);
            if (holder == null) {
                unchanged++;
            } else if (!omitted.has(i)) {
                column(i, holder, first, true);
                first = false;
            }
        }
        out.write('}');
        return unchanged;
    }

    private byte[] names(IntPredicate wanted) throws EventTooLargeException {
        int start = out.length();
        char before = '[';
        for (int i = 0; i < names.length; i++) {
            if (wanted.test(i)) {
                out.write(before);
                out.raw(names[i], 1, names[i].length - 1);
                before = ',';
            }
        }
        out.write(']');
        return out.copy(start, out.length());
    }

    private byte[] changes(Tuple row, Tuple old, boolean oldIsKey) throws EventTooLargeException {
        int start = out.length();
        for (int i = 0; i < names.length; i++) {
            boolean known = !(oldIsKey && old.isNull(i));
            if (known && !row.isUnchanged(i) && !old.isUnchanged(i) && !row.sameValue(i, old)) {
                int before = out.length();
                try {
                    column(i, old, false, true);
                } catch (EventTooLargeException tooLittleRoom) {
                    out.truncate(before);
                    omittedOld.put(relation.columns().get(i).name(), (long) old.textBytes(i));
                }
            }
        }
        if (out.length() == start) {
            return ChangeEvent.ABSENT;
        }
        // The opening brace replaces the first column's comma; the closing one needs no room in the buffer.
        byte[] object = out.copy(start, out.length() + 1);
        object[0] = '{';
        object[object.length - 1] = '}';
        return object;
    }

    private void column(int i, Tuple tuple, boolean first, boolean withBounds) throws EventTooLargeException {
        long before = out.valuesAsText();
        out.noteBounds(withBounds);
        try {
            write(names[i], values[i], i, tuple, first, out);
        } finally {
            out.noteBounds(false);
        }
        if (out.valuesAsText() > before) {
            unparsed.set(i);
        }
    }

    /** @param name {@code ,"name":} */
    static void write(byte[] name, ValueRenderer value, int i, Tuple tuple, boolean first, JsonBytes out)
            throws EventTooLargeException {
        out.raw(name, first ? 1 : 0, name.length);
        if (tuple.isNull(i) || tuple.isUnchanged(i)) {
            out.raw(NULL);
        } else if (tuple.isOmitted(i)) {
            throw new EventTooLargeException(out.limitBytes());
        } else {
            value.render(tuple.bytes(), tuple.start(i), tuple.end(i), out);
        }
    }

    /** Renders the key at the end of the buffer, and copies it. */
    private byte[] key(Tuple row, @Nullable Tuple old, int[] columns) throws EventTooLargeException {
        if (columns.length == 0) {
            return ChangeEvent.ABSENT;
        }
        int start = out.length();
        object(row, old, columns, false);
        return out.copy(start, out.length());
    }

    private void object(Tuple row, @Nullable Tuple old, int[] columns, boolean withBounds)
            throws EventTooLargeException {
        out.write('{');
        for (int k = 0; k < columns.length; k++) {
            int i = columns[k];
            column(i, row.isUnchanged(i) && old != null ? old : row, k == 0, withBounds);
        }
        out.write('}');
    }

    private boolean orderChanged(Tuple row, Tuple old) {
        for (int i : keys.order()) {
            if (!row.isUnchanged(i) && !old.isNull(i) && !row.sameValue(i, old)) {
                return true;
            }
        }
        return false;
    }

    private long otherwise(long keyHash, Tuple row, @Nullable Tuple old) throws EventTooLargeException {
        return keyHash == 0 ? 0 : hash.otherwise(keyHash, row, old, out);
    }

    private long oldOrderHash(Tuple old) throws EventTooLargeException {
        if (keys.order().length == 0 || !isSent(old, keys.order())) {
            return 0;
        }
        return hash.of(old, null, out);
    }

    private byte[] member(String name) throws EventTooLargeException {
        byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
        out.clear();
        out.write(',');
        out.string(utf8, 0, utf8.length);
        out.write(':');
        return out.copy(0, out.length());
    }

    private static List<String> columnNames(Relation relation, int[] columns) {
        return Arrays.stream(columns)
                .mapToObj(i -> relation.columns().get(i).name())
                .toList();
    }
}
