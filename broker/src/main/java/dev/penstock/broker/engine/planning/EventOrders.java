package dev.penstock.broker.engine.planning;

import dev.penstock.broker.expressions.ColumnValues;
import dev.penstock.broker.expressions.EventAt;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a batch's events for an ordered group: from its index and header, and, where the group has key columns,
 * from the events' values. Thread-safe.
 *
 * <p>With key columns an event has two keys, their values and its row's own key: so the changes of a row stay in order
 * also where the columns' old values are missing. An event without the values, or that changes them, is a barrier.
 */
public final class EventOrders {

    /** Orders by the keys of rows. */
    public static final EventOrders BY_ROW = new EventOrders(Map.of());

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Map<String, List<String>> keyColumns;

    /** Filled as subjects occur, because a plan meets few of the tables that a group may name. */
    private final Map<EventSubject, Optional<ColumnValues>> chosen = new ConcurrentHashMap<>();

    private EventOrders(Map<String, List<String>> keyColumns) {
        this.keyColumns = keyColumns;
    }

    public static EventOrders of(GroupConfig config) {
        return config.keyColumns().isEmpty() ? BY_ROW : new EventOrders(config.keyColumns());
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
        long subject = subjects[batch.columns().subject(i)];
        if (batch.columns().barrier(i)) {
            return new KeyOrder(subject, 0, subject);
        }
        ColumnValues values = readsValues() ? chosenOf(batch, i) : null;
        return values == null
                ? new KeyOrder(batch.columns().keyHash(i), batch.columns().oldKeyHash(i), subject)
                : byColumns(batch, i, subject, values);
    }

    private @Nullable ColumnValues chosenOf(LogBatch batch, int i) {
        EventSubject subject = batch.header().subjects().get(batch.columns().subject(i));
        return subject.kind() == EventSubject.Type.TABLE
                ? chosen.computeIfAbsent(subject, this::columnsOf).orElse(null)
                : null;
    }

    private Optional<ColumnValues> columnsOf(EventSubject table) {
        return KeyColumns.of(keyColumns, new TableName(table.schema(), table.name()))
                .map(ColumnValues::new);
    }

    private static KeyOrder byColumns(LogBatch batch, int i, long subject, ColumnValues values) {
        Optional<String> text = KeyChange.isIn(batch, i)
                ? Optional.empty()
                : values.of(new EventAt(
                        batch.header(),
                        batch.columns(),
                        i,
                        () -> batch.decoded().bodies()));
        return text.map(found ->
                        new KeyOrder(hash(subject, found), batch.columns().keyHash(i), subject))
                .orElseGet(() -> new KeyOrder(subject, 0, subject));
    }

    /**
     * 64-bit FNV-1a from the subject's hash on, then mixed, as keys differ in their last characters; never 0. Must not
     * change.
     */
    private static long hash(long subject, String values) {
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
