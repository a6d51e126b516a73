package dev.penstock.sinks.postgres;

import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.json.RawJson;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the row of an audit table for an event. */
final class AuditRows {

    private static final Source.Table TABLE = new Source.Table(
            List.of(
                    new Source.Column("event_id", "text", "text"),
                    new Source.Column("event_offset", "bigint", "bigint"),
                    new Source.Column("action", "text", "text"),
                    new Source.Column("schema_name", "text", "text"),
                    new Source.Column("table_name", "text", "text"),
                    new Source.Column("key", "jsonb", "jsonb"),
                    new Source.Column("record", "jsonb", "jsonb"),
                    new Source.Column("changes", "jsonb", "jsonb"),
                    new Source.Column("unchanged", "jsonb", "jsonb"),
                    new Source.Column("committed_at", "timestamptz", "timestamptz"),
                    new Source.Column("metadata", "jsonb", "jsonb")),
            List.of(),
            List.of(),
            false);

    private AuditRows() {}

    static Change of(SinkEvent event, TableName target, Tables tables) throws SQLException, NotWritten {
        Map<String, RawJson> members = new RawJson(event.json()).members();
        Map<String, @Nullable Value> row = new LinkedHashMap<>();
        row.put("event_id", Value.of(event.id()));
        row.put("event_offset", Value.of(Long.toString(event.offset())));
        row.put("action", Value.of(event.action().word()));
        row.put("schema_name", event.table().isEmpty() ? null : Value.of(event.schema()));
        row.put("table_name", event.table().isEmpty() ? null : Value.of(event.table()));
        row.put("key", event.key().length == 0 ? null : Value.of(event.key()));
        row.put(
                "committed_at",
                Value.of(Instant.EPOCH
                        .plus(event.commitMicros(), ChronoUnit.MICROS)
                        .toString()));
        for (String name : List.of("record", "changes", "unchanged", "metadata")) {
            RawJson value = members.get(name);
            row.put(name, value == null || value.isNull() ? null : new Value(value::writeJson));
        }
        TargetTable table = tables.with(target, row.keySet(), () -> TABLE);
        return new Change(Change.Kind.APPEND, table, target, Map.of(), row, List.of());
    }
}
