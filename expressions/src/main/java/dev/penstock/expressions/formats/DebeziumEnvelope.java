package dev.penstock.expressions.formats;

import dev.penstock.expressions.formats.connect.DebeziumTypes;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The format {@code debezium}: the value of a record of Debezium's connector for Postgres, without a schema. Stateless. */
final class DebeziumEnvelope {

    /** Debezium has no gaps and no changes of tables, so they are logical messages, with this and their action as the prefix. */
    private static final String OWN_PREFIX = "penstock:";

    private DebeziumEnvelope() {}

    static byte[] of(NativeEvent event, Optional<TableVersion> version) {
        // Flink reads an instant only if it ends in Z. It reads the other times as the native event has them.
        List<TableColumn> instants = version.map(TableVersion::columns).orElse(List.of()).stream()
                .filter(column -> column.type().name().equals("timestamptz"))
                .toList();
        Action action = event.action();
        JsonSlice row = event.member("record");
        if (action != Action.TRUNCATE
                && !isMessage(action)
                && (!instants.isEmpty()
                        || event.member("unchanged").contains("\"")
                        || !event.omitted().isEmpty())) {
            row = written(DebeziumRows.row(event), instants);
        }
        if (action == Action.DELETE) {
            return around(event, row, JsonSlice.NULL);
        }
        Optional<Map<String, JsonSlice>> old =
                action == Action.UPDATE ? DebeziumRows.oldRow(event, version) : Optional.empty();
        return around(event, old.map(columns -> written(columns, instants)).orElse(JsonSlice.NULL), row);
    }

    private static JsonSlice written(Map<String, JsonSlice> row, List<TableColumn> converted) {
        for (TableColumn column : converted) {
            row.computeIfPresent(
                    column.name(),
                    (name, value) ->
                            DebeziumTypes.of(column.type()).convert(value).orElse(value));
        }
        return JsonOutput.object(row);
    }

    static boolean isMessage(Action action) {
        return op(action).equals("m");
    }

    static byte[] around(NativeEvent event, JsonSlice before, JsonSlice after) {
        Action action = event.action();
        Instant committed = event.committed();
        JsonOutput envelope = JsonOutput.object();
        if (isMessage(action)) {
            envelope.put("message", message(event, action));
        } else {
            envelope.put("before", before).put("after", after);
        }
        envelope.put("transaction", JsonSlice.NULL)
                .put("source", source(event, action, committed))
                .put("op", op(action));
        // Debezium has the time of processing here. The commit time makes each delivery the same.
        return (isMessage(action) ? envelope.put("ts_ms", committed.toEpochMilli()) : withTimes(envelope, committed))
                .finish()
                .bytes();
    }

    private static String op(Action action) {
        return switch (action) {
            case INSERT -> "c";
            case UPDATE -> "u";
            case DELETE -> "d";
            case READ -> "r";
            case TRUNCATE -> "t";
            case MESSAGE, GAP, SCHEMA -> "m";
        };
    }

    /** The content is bytes in Debezium, which JSON has as base64. */
    private static JsonSlice message(NativeEvent event, Action action) {
        JsonSlice record = event.member("record");
        if (action != Action.MESSAGE) {
            return message(JsonOutput.quoted(OWN_PREFIX + action.word()), base64(record.copy()));
        }
        String content = (event.omitted().isEmpty() ? record.member("content") : DebeziumRows.OMITTED).text();
        boolean isEncoded = !record.member("encoding").isNull();
        return message(record.member("prefix"), isEncoded ? content : base64(content.getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonSlice message(JsonSlice prefix, String content) {
        return JsonOutput.object().put("prefix", prefix).put("content", content).finish();
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static JsonSlice source(NativeEvent event, Action action, Instant committed) {
        JsonSlice lsn = event.metadata("commit_lsn");
        JsonOutput source = JsonOutput.object()
                .put("version", "penstock")
                .put("connector", "postgresql")
                .put("name", event.name("stream"))
                .put("snapshot", Boolean.toString(action == Action.READ))
                .put("db", event.name("database"))
                .put("sequence", JsonSlice.NULL)
                .put("schema", event.name("schema"))
                .put("table", event.name("table"))
                .put("txId", event.metadata("xid"))
                .put("lsn", lsn.isNull() ? 0 : Lsn.parse(lsn.text()).value())
                .put("xmin", JsonSlice.NULL)
                .put("origin", JsonSlice.NULL)
                .put("origin_lsn", JsonSlice.NULL)
                .put("offset", Long.parseLong(event.member("offset").text()));
        if (!event.withheld().isEmpty()) {
            source.put(WithheldChanges.MEMBER, String.join(",", event.withheld()));
        }
        return withTimes(source, committed).finish();
    }

    private static JsonOutput withTimes(JsonOutput object, Instant time) {
        long micros = time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
        return object.put("ts_ms", time.toEpochMilli()).put("ts_us", micros).put("ts_ns", micros * 1_000);
    }
}
