package dev.penstock.broker.features.verification.compare;

import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tells from stored events what a row was before and after them. Pure. */
final class RowStates {

    private RowStates() {}

    /** Returns the row after an update, with the unchanged large values of its earlier state. */
    static ChangeEvent after(ChangeEvent earlier, ChangeEvent update) {
        return isWhole(update) ? update : withRecord(update, overlaid(earlier.record(), update.record()));
    }

    /** Returns the row with the old values that the event has. */
    static ChangeEvent before(ChangeEvent event) {
        return event.changes().length == 0 ? event : withRecord(event, overlaid(event.record(), event.changes()));
    }

    static boolean isWhole(ChangeEvent event) {
        return event.unchanged().length == 0 && !omitsValues(event);
    }

    static boolean omitsValues(ChangeEvent event) {
        return !Omissions.of(event).record().isEmpty();
    }

    /** Returns a value that is equal for the events of one row of a table with a key. A delete has only the replica identity. */
    static List<Object> identity(ChangeEvent event, TableVersion table) {
        Map<String, JsonSlice> values = JsonSlice.of(event.record()).members();
        List<Object> identity = new ArrayList<>(List.of(table.tableId()));
        for (TableColumn column : table.orderColumns()) {
            identity.add(
                    values.getOrDefault(column.name(), JsonSlice.NULL).padded().written());
        }
        return identity;
    }

    /** Returns whether an update gives its row another key without all values, which the sink then takes from the copy. */
    static boolean movesValues(ChangeEvent event, TableVersion table) {
        return !isWhole(event) && !table.isDerived() && !identity(event, table).equals(identity(before(event), table));
    }

    /** Returns the key as Postgres reads it. */
    static List<String> key(ChangeEvent event, TableVersion table) {
        Map<String, JsonSlice> values = JsonSlice.of(event.record()).members();
        return table.key().stream()
                .map(column -> values.getOrDefault(column, JsonSlice.NULL).text())
                .toList();
    }

    private static byte[] overlaid(byte[] row, byte[] values) {
        Map<String, JsonSlice> all = JsonSlice.of(row).members();
        all.putAll(JsonSlice.of(values).members());
        return JsonDocument.object(all).bytes();
    }

    private static ChangeEvent withRecord(ChangeEvent event, byte[] record) {
        return new ChangeEvent.Builder(event.position(), event.action(), event.subject())
                .record(record)
                .key(event.key())
                .unparsed(event.unparsed())
                .build();
    }
}
