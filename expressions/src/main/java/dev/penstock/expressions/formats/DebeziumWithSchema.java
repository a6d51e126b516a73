package dev.penstock.expressions.formats;

import static dev.penstock.expressions.formats.connect.ConnectSchema.BYTES;
import static dev.penstock.expressions.formats.connect.ConnectSchema.INT64;
import static dev.penstock.expressions.formats.connect.ConnectSchema.STRING;

import dev.penstock.expressions.formats.connect.ConnectSchema;
import dev.penstock.expressions.formats.connect.ConnectType;
import dev.penstock.expressions.formats.connect.DebeziumTypes;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The format {@code debezium-schema}: Debezium's envelope and forms of values, with the schema of Kafka Connect. Each message has a
 * schema of its own, which always describes its payload. It is stateless.
 */
public final class DebeziumWithSchema {

    private static final String CONNECTOR = "io.debezium.connector.postgresql.";

    private static final List<JsonSlice> SOURCE_FIELDS = List.of(
            STRING.required("version"),
            STRING.required("connector"),
            STRING.required("name"),
            INT64.required("ts_ms"),
            STRING.optional("snapshot"),
            STRING.required("db"),
            STRING.optional("sequence"),
            INT64.optional("ts_us"),
            INT64.optional("ts_ns"),
            STRING.required("schema"),
            STRING.required("table"),
            INT64.optional("txId"),
            INT64.optional("lsn"),
            INT64.optional("xmin"),
            STRING.optional("origin"),
            INT64.optional("origin_lsn"),
            INT64.required("offset"));

    private static final JsonSlice SOURCE = source(List.of());

    private static final JsonSlice SOURCE_WITH_WITHHELD = source(List.of(STRING.optional(WithheldChanges.MEMBER)));
    private static final JsonSlice TRANSACTION = ConnectSchema.struct(List.of(
                    STRING.required("id"), INT64.required("total_order"), INT64.required("data_collection_order")))
            .named("event.block", 1)
            .optional("transaction");
    private static final List<JsonSlice> AFTER_THE_SOURCE = List.of(
            TRANSACTION,
            STRING.required("op"),
            INT64.optional("ts_ms"),
            INT64.optional("ts_us"),
            INT64.optional("ts_ns"));

    private static final JsonSlice MESSAGE = ConnectSchema.struct(
                    List.of(STRING.optional("prefix"), BYTES.optional("content")))
            .named(CONNECTOR + "Message", 1)
            .required("message");
    private static final ConnectSchema MESSAGE_VALUE = ConnectSchema.struct(
                    List.of(STRING.required("op"), INT64.optional("ts_ms"), SOURCE, TRANSACTION, MESSAGE))
            .named(CONNECTOR + "MessageValue", 1);
    private static final ConnectSchema MESSAGE_KEY =
            ConnectSchema.struct(List.of(STRING.optional("prefix"))).named(CONNECTOR + "MessageKey", 1);

    private DebeziumWithSchema() {}

    private static JsonSlice source(List<JsonSlice> further) {
        return ConnectSchema.struct(
                        Stream.concat(SOURCE_FIELDS.stream(), further.stream()).toList())
                .named(CONNECTOR + "Source", 1)
                .required("source");
    }

    static byte[] of(NativeEvent event, Optional<TableVersion> version) {
        JsonDocument envelope = JsonDocument.of(DebeziumEnvelope.around(event, JsonSlice.NULL, JsonSlice.NULL));
        if (DebeziumEnvelope.isMessage(event.action())) {
            return MESSAGE_VALUE.around(envelope);
        }
        DebeziumRows rows = DebeziumRows.of(event, version);
        // A JDBC sink would write a placeholder over the stored value, whereas it keeps a column that the schema lacks.
        List<JsonSlice> columns =
                convert(rows.present(), version, event.metadata("key").members().keySet(), event.lacking());
        String table = event.name("stream") + "." + event.name("schema") + "." + event.name("table");
        ConnectSchema row = ConnectSchema.struct(columns).named(table + ".Value", 0);
        List<JsonSlice> fields = new ArrayList<>(List.of(row.optional("before"), row.optional("after")));
        fields.add(event.withheld().isEmpty() ? SOURCE : SOURCE_WITH_WITHHELD);
        fields.addAll(AFTER_THE_SOURCE);
        // As edits the rows are copied only once.
        JsonDocument payload = envelope.with(
                        "before", rows.before().map(JsonDocument::object).orElse(JsonDocument.NULL))
                .with("after", rows.after().map(JsonDocument::object).orElse(JsonDocument.NULL));
        return ConnectSchema.struct(fields).named(table + ".Envelope", 2).around(payload);
    }

    /**
     * Returns the key of a row's record.
     *
     * @param key as the native event has it
     * @param table the prefix of the topics, the schema and the table, with dots between them
     */
    public static byte[] rowKey(byte[] key, Optional<TableVersion> version, String table) {
        Map<String, JsonSlice> columns = JsonSlice.of(key).members();
        List<JsonSlice> fields = new ArrayList<>();
        for (Map.Entry<String, JsonSlice> column : columns.entrySet()) {
            ConnectType type = version.flatMap(known -> known.column(column.getKey()))
                    .map(known -> DebeziumTypes.of(known.type()))
                    .orElseGet(() -> DebeziumTypes.guessedFrom(column.getValue()));
            fields.add(convertColumn(List.of(columns), column.getKey(), type, true));
        }
        return ConnectSchema.struct(fields).named(table + ".Key", 0).around(JsonDocument.object(columns));
    }

    /** Returns the key of a logical message's record, whose payload is an object with the prefix. */
    public static byte[] messageKey(byte[] payload) {
        return MESSAGE_KEY.around(JsonDocument.of(payload));
    }

    /** Converts the values of the rows in place, and returns the fields of their schema. */
    private static List<JsonSlice> convert(
            List<Map<String, JsonSlice>> rows, Optional<TableVersion> version, Set<String> key, List<String> leftOut) {
        Map<String, ConnectType> types = new LinkedHashMap<>();
        version.ifPresent(known ->
                known.columns().forEach(column -> types.put(column.name(), DebeziumTypes.of(column.type()))));
        leftOut.forEach(types::remove);
        for (Map<String, JsonSlice> row : rows) {
            leftOut.forEach(row::remove);
            row.forEach((name, value) -> types.computeIfAbsent(name, unknown -> guess(rows, name)));
        }
        List<JsonSlice> fields = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<String, ConnectType> column : types.entrySet()) {
            String name = column.getKey();
            fields.add(convertColumn(rows, name, column.getValue(), key.contains(name)));
            for (Map<String, JsonSlice> row : rows) {
                bytes += valueOf(row, name).length();
            }
            ConnectType.requireRoom(bytes);
        }
        return fields;
    }

    private static ConnectType guess(List<Map<String, JsonSlice>> rows, String name) {
        List<JsonSlice> values = rows.stream().map(row -> valueOf(row, name)).toList();
        return values.stream()
                .map(DebeziumTypes::guessedFrom)
                .filter(type ->
                        values.stream().allMatch(value -> type.convert(value).isPresent()))
                .findFirst()
                .orElse(DebeziumTypes.ANY);
    }

    /** If a value does not fit the type, the field of this one message is a string, so that nothing is lost or misread. */
    private static JsonSlice convertColumn(
            List<Map<String, JsonSlice>> rows, String name, ConnectType type, boolean isKey) {
        List<JsonSlice> converted = new ArrayList<>();
        for (Map<String, JsonSlice> row : rows) {
            JsonSlice value = valueOf(row, name);
            Optional<JsonSlice> result = type.convert(value);
            if (result.isEmpty() && !value.equals(DebeziumRows.UNAVAILABLE)) {
                return convertColumn(rows, name, DebeziumTypes.ANY, isKey);
            }
            converted.add(result.orElse(JsonSlice.NULL));
        }
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).put(name, converted.get(i));
        }
        return isKey && converted.stream().noneMatch(JsonSlice::isNull)
                ? type.schema().required(name)
                : type.schema().optional(name);
    }

    private static JsonSlice valueOf(Map<String, JsonSlice> row, String name) {
        return row.getOrDefault(name, JsonSlice.NULL);
    }
}
