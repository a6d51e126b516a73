package dev.penstock.storage.json;

import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The member {@code record} of an event with the action {@code schema}. It has no values of rows, and so no defaults. */
public final class SchemaRecord {

    private SchemaRecord() {}

    /** @param before the table's previous version; empty for a new table, which has an event only if it replaces another */
    public static byte[] of(Optional<TableVersion> before, TableVersion after) {
        List<TableChange> changes = before.map(was -> TableChange.between(was, after))
                .orElseGet(() -> List.of(new TableChange(
                        TableChange.Kind.TABLE_REPLACED, "", "", after.name().text())));
        return JsonOutput.object()
                .put("version", after.number())
                .put("columns", array(after.columns(), SchemaRecord::column))
                .put("key", array(after.key(), JsonOutput::quoted))
                .put("replica_identity", after.replicaIdentity().word())
                .put("changes", array(changes, SchemaRecord::change))
                .finish()
                .copy();
    }

    private static JsonSlice column(TableColumn column) {
        return JsonOutput.object()
                .put("name", column.name())
                .put("type", column.type().declared())
                .put("nullable", !column.notNull())
                .finish();
    }

    private static JsonSlice change(TableChange change) {
        return JsonOutput.object()
                .put("kind", change.kind().word())
                .put("column", textOrNull(change.column()))
                .put("from", textOrNull(change.from()))
                .put("to", textOrNull(change.to()))
                .finish();
    }

    private static JsonSlice textOrNull(String text) {
        return text.isEmpty() ? JsonSlice.NULL : JsonOutput.quoted(text);
    }

    private static <T> JsonSlice array(List<T> items, Function<T, JsonSlice> json) {
        return JsonOutput.array(items.stream().map(json).toList());
    }
}
