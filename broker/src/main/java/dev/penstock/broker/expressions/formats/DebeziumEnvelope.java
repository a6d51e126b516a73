package dev.penstock.broker.expressions.formats;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The format {@code debezium}: the value of a record of Debezium's connector for Postgres, without a schema. Stateless. */
final class DebeziumEnvelope {

    private static final JsonSlice UNAVAILABLE = JsonOutput.quoted("__debezium_unavailable_value");

    /** Debezium has no gaps, so a gap is a logical message with this prefix. */
    private static final String GAP_PREFIX = "penstock:gap";

    private DebeziumEnvelope() {}

    static byte[] of(NativeEvent event) {
        Action action = event.action();
        Instant committed = event.committed();
        JsonOutput envelope = JsonOutput.object();
        boolean isMessage = action == Action.MESSAGE || action == Action.GAP || action == Action.SCHEMA;
        if (isMessage) {
            envelope.put("message", message(event, action));
        } else {
            envelope.put("before", before(event, action));
            envelope.put("after", action == Action.DELETE ? JsonSlice.NULL : after(event));
        }
        envelope.put("transaction", JsonSlice.NULL)
                .put("source", source(event, action, committed))
                .put("op", op(action));
        // Debezium has the time of processing here. The commit time makes each delivery the same.
        return (isMessage ? envelope.put("ts_ms", committed.toEpochMilli()) : withTimes(envelope, committed))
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

    private static JsonSlice after(NativeEvent event) {
        List<String> unchanged = event.member("unchanged").texts();
        JsonSlice record = event.member("record");
        return unchanged.isEmpty() ? record : row(record.members(), unchanged);
    }

    /**
     * An event does not say which replica identity its table had. Only an old value outside the key shows that all old
     * values were sent, so that the other columns are known to be as before.
     */
    private static JsonSlice before(NativeEvent event, Action action) {
        if (action != Action.UPDATE) {
            return action == Action.DELETE ? event.member("record") : JsonSlice.NULL;
        }
        Map<String, JsonSlice> changes = event.member("changes").members();
        event.metadata("changes_omitted").texts().forEach(column -> changes.put(column, UNAVAILABLE));
        if (changes.isEmpty()) {
            return JsonSlice.NULL;
        }
        Map<String, JsonSlice> key = event.metadata("key").members();
        boolean onlyKey = key.keySet().containsAll(changes.keySet());
        Map<String, JsonSlice> row = onlyKey ? key : event.member("record").members();
        row.putAll(changes);
        return row(row, onlyKey ? List.of() : event.member("unchanged").texts());
    }

    private static JsonSlice row(Map<String, JsonSlice> columns, List<String> unavailable) {
        unavailable.forEach(column -> columns.putIfAbsent(column, UNAVAILABLE));
        return JsonOutput.object(columns);
    }

    /** The content is bytes in Debezium, which JSON has as base64. */
    private static JsonSlice message(NativeEvent event, Action action) {
        JsonSlice record = event.member("record");
        if (action == Action.GAP) {
            return message(JsonOutput.quoted(GAP_PREFIX), base64(record.copy()));
        }
        String content = record.member("content").text();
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
        return withTimes(source, committed).finish();
    }

    private static JsonOutput withTimes(JsonOutput object, Instant time) {
        long micros = time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
        return object.put("ts_ms", time.toEpochMilli()).put("ts_us", micros).put("ts_ns", micros * 1_000);
    }
}
