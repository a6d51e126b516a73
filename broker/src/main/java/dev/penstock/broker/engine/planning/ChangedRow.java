package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.RowCondition;
import dev.penstock.storage.json.ArrayBounds;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.OldRow;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What an update, a delete or a read tells about its row before and after. One thread. */
final class ChangedRow {

    private final ChangeEvent event;
    private final Optional<TableVersion> version;
    private final Map<String, JsonSlice> values;
    private final List<String> unchanged;
    private final Set<String> omitted;
    private final long oldKeyHash;

    /** The old values that are known. */
    private final Map<String, JsonSlice> old = new LinkedHashMap<>();

    ChangedRow(LogBatch batch, int i) {
        this.event = batch.decoded().event(i);
        this.version = batch.version(i);
        this.oldKeyHash = KeyChange.isIn(batch, i) ? event.oldKeyHash() : event.keyHash();
        this.values = JsonSlice.of(event.record()).members();
        this.unchanged = JsonSlice.of(event.unchanged()).texts();
        Map<String, JsonSlice> changes = JsonSlice.of(event.changes()).members();
        boolean namesAll = event.action() != Action.UPDATE || namesAllChanges(batch.valuesAt(i));
        this.omitted = Omissions.of(event).record().keySet();
        List<String> oldOmitted = Omissions.oldValuesOf(event);
        values.forEach((column, value) -> {
            if (changes.containsKey(column) || identifies(column) || (namesAll && !oldOmitted.contains(column))) {
                old.put(column, changes.getOrDefault(column, value));
            }
        });
    }

    /**
     * Postgres updates a table without a key only with REPLICA IDENTITY FULL, which tells also for an event without a version. A partition can
     * have another identity than its root, and events from below feature level 12 do not say so.
     */
    private boolean namesAllChanges(EventAt update) {
        boolean isInDoubt =
                version.filter(table -> !table.origin().partitions().oids().isEmpty())
                                .isPresent()
                        && OldRow.stored(update.unparsed()).isEmpty();
        return !hasKey() || (!isInDoubt && update.hasWholeOldRow());
    }

    boolean hasKey() {
        return event.key().length > 0;
    }

    boolean isOfKey(String column) {
        return event.subject().keyColumns().contains(column);
    }

    /** Returns whether the column is of the key, or of an index that is the replica identity. */
    boolean identifies(String column) {
        return isOfKey(column)
                || version.filter(table -> table.replicaIdentity() == TableVersion.ReplicaIdentity.INDEX
                                && table.identityColumns().contains(column))
                        .isPresent();
    }

    boolean hasColumn(String column) {
        return event.action() == Action.DELETE ? mayHave(version, column) : values.containsKey(column) || lacks(column);
    }

    private boolean lacks(String column) {
        return (unchanged.contains(column) && !values.containsKey(column)) || omitted.contains(column);
    }

    static boolean mayHave(Optional<TableVersion> table, String column) {
        return table.isEmpty() || table.get().column(column).isPresent();
    }

    RowCondition.Row after() {
        return new RowCondition.Row(JsonSlice.of(event.record()), JsonSlice.of(event.key()), this::lacks);
    }

    RowCondition.Row before() {
        return new RowCondition.Row(
                object(old, column -> true), oldKey(), column -> !old.containsKey(column) && hasColumn(column));
    }

    /** Returns a delete of the row under its old key, with those of its old values that are wanted, and without the context. */
    ChangeEvent asDelete(Predicate<String> wanted) {
        return builder(Action.DELETE)
                .keyHash(oldKeyHash)
                .oldKeyHash(0)
                .record(object(old, wanted).bytes())
                .key(ArrayBounds.withoutNotes(oldKey().bytes()))
                .unparsed(hasKey() ? ChangeEvent.ABSENT : event.unparsed())
                .build();
    }

    ChangeEvent asInsert() {
        return builder(Action.INSERT)
                .record(event.record())
                .key(event.key())
                .unparsed(event.unparsed())
                .build()
                .withContext(event.context());
    }

    /** Returns the changed columns of an update, also those whose old values are too large for it. */
    List<String> changedColumns() {
        return Stream.concat(
                        JsonSlice.of(event.changes()).members().keySet().stream(),
                        Omissions.oldValuesOf(event).stream())
                .toList();
    }

    /** Returns the update without the old values of these columns, and with their names in its metadata. */
    ChangeEvent withholding(List<String> columns) {
        Map<String, JsonSlice> changes = JsonSlice.of(event.changes()).members();
        columns.forEach(changes::remove);
        return builder(event.action())
                .record(event.record())
                .changes(
                        changes.isEmpty()
                                ? ChangeEvent.ABSENT
                                : object(changes, column -> true).bytes())
                .unchanged(event.unchanged())
                .key(event.key())
                .unparsed(WithheldChanges.addedTo(JsonSlice.of(event.unparsed()), columns))
                .build()
                .withContext(event.context());
    }

    /** Returns the update with these of its unchanged values, in the order of the table's columns. */
    ChangeEvent completedBy(Map<String, JsonSlice> large) {
        Map<String, JsonSlice> all = new LinkedHashMap<>();
        for (TableColumn column : version.orElseThrow().columns()) {
            Optional.ofNullable(values.getOrDefault(column.name(), large.get(column.name())))
                    .ifPresent(value -> all.put(column.name(), value));
        }
        List<JsonSlice> lacking = unchanged.stream()
                .filter(column -> !all.containsKey(column))
                .map(JsonOutput::quoted)
                .toList();
        return builder(event.action())
                .record(object(all, column -> true).bytes())
                .changes(event.changes())
                .unchanged(
                        lacking.isEmpty()
                                ? ChangeEvent.ABSENT
                                : JsonOutput.array(lacking).bytes())
                .key(event.key())
                .unparsed(event.unparsed())
                .build()
                .withContext(event.context());
    }

    private ChangeEvent.Builder builder(Action action) {
        return new ChangeEvent.Builder(event.position(), action, event.subject())
                .commitMicros(event.commitMicros())
                .xid(event.xid())
                .keyHash(event.keyHash())
                .oldKeyHash(event.oldKeyHash());
    }

    private JsonSlice oldKey() {
        Map<String, JsonSlice> key = JsonSlice.of(event.key()).members();
        key.replaceAll(old::getOrDefault);
        return key.isEmpty() ? JsonSlice.ABSENT : object(key, column -> true);
    }

    private static JsonSlice object(Map<String, JsonSlice> members, Predicate<String> wanted) {
        JsonOutput object = JsonOutput.object();
        members.forEach((column, value) -> {
            if (wanted.test(column)) {
                object.put(column, value.padded());
            }
        });
        return object.finish();
    }
}
