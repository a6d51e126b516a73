package dev.penstock.sinks;

import dev.penstock.storage.json.JsonCursor;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the columns of an event in one pass, and takes their names from its version, because a sink does this for every row. One use. */
final class EventColumns {

    private final List<TableColumn> declared;
    private final List<String> names = new ArrayList<>();
    private final List<JsonSlice> values = new ArrayList<>();
    private JsonSlice changes = JsonSlice.ABSENT;
    private JsonSlice unchanged = JsonSlice.ABSENT;
    private JsonSlice metadata = JsonSlice.ABSENT;

    private EventColumns(SinkEvent event) {
        this.declared = event.version().map(TableVersion::columns).orElse(List.of());
    }

    static List<SinkColumn> of(SinkEvent event) {
        EventColumns columns = new EventColumns(event);
        columns.read(event.json());
        return columns.all();
    }

    private void read(byte[] json) {
        for (JsonCursor cursor = new JsonCursor(JsonSlice.of(json)).enter(); cursor.advance(); ) {
            if (changes.length() > 0
                    && unchanged.length() > 0
                    && !names.isEmpty()
                    && !hasList(json, cursor.position())) {
                // Only the metadata's lists of columns are left to find, which few events have.
                return;
            }
            switch (cursor.name()) {
                case "record" -> readRow(cursor);
                case "changes" -> changes = cursor.value();
                case "unchanged" -> unchanged = cursor.value();
                case "metadata" -> metadata = cursor.value();
                default -> cursor.value();
            }
        }
    }

    private static boolean hasList(byte[] json, int from) {
        return new JsonSlice(json, from, json.length - from).contains("[");
    }

    private void readRow(JsonCursor cursor) {
        if (cursor.peek() != '{') {
            cursor.value();
            return;
        }
        for (cursor.enter(); cursor.advance(); ) {
            String expected =
                    names.size() < declared.size() ? declared.get(names.size()).name() : "";
            names.add(cursor.skipName(expected) ? expected : cursor.name());
            values.add(cursor.value());
        }
    }

    private List<SinkColumn> all() {
        List<String> unparsed = texts(metadata.member("unparsed"));
        List<String> omitted = texts(metadata.member("changes_omitted"));
        Map<String, JsonSlice> old = changes.members();
        unchanged.forEachElement(name -> dropValue(name.text()));
        unchanged.forEachElement(name -> names.add(name.text()));
        int firstOmitted = names.size();
        names.addAll(Omissions.in(metadata).record().keySet());
        List<SinkColumn> columns = new ArrayList<>(names.size());
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            columns.add(new SinkColumn(
                    name,
                    typeOf(name, i),
                    i < values.size() ? values.get(i) : JsonSlice.ABSENT,
                    Optional.ofNullable(old.get(name)),
                    omitted.contains(name),
                    unparsed.contains(name),
                    i >= firstOmitted));
        }
        return columns;
    }

    /** An unchanged value that the source has read can be newer than the event, so a copy keeps its own. */
    private void dropValue(String name) {
        int index = names.indexOf(name);
        if (index >= 0) {
            names.remove(index);
            values.remove(index);
        }
    }

    private static List<String> texts(JsonSlice array) {
        return array.isArray() ? array.texts() : List.of();
    }

    /** A row has its columns in the order of its version, so the search begins at the same index. */
    private Optional<ColumnType> typeOf(String name, int index) {
        for (int i = 0; i < declared.size(); i++) {
            TableColumn column = declared.get((index + i) % declared.size());
            if (column.name().equals(name)) {
                return Optional.of(column.type());
            }
        }
        return Optional.empty();
    }
}
