package dev.penstock.sinks.types.postgres.connection;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The settings of a {@code PostgresSink}.
 *
 * @param name the name of the sink, under which the destination stores its position
 * @param schema has the tables and the position; if it is empty, a copy has the schema of its source, and all else is in public
 * @param table gives the name of an event's table; if it is empty, a copy has the name of its source
 * @param timeoutMillis the time that a batch may take
 */
public record PostgresSettings(
        String name,
        Server server,
        Mode mode,
        Optional<String> schema,
        Optional<Function<SinkEvent, String>> table,
        Set<Option> options,
        long timeoutMillis) {

    /** NAMEDATALEN of Postgres, less one. It cuts a longer name off, so two names could become one. */
    public static final int MAX_NAME_BYTES = 63;

    private static final String AUDIT_TABLE = "penstock_audit";

    public enum Mode {
        COPY,
        AUDIT
    }

    public enum Option {
        /** Creates the schemas, tables and columns that are missing, and makes its copies follow migrations. */
        CREATE_TABLES,
        APPLY_TRUNCATES,
        /** Drops the columns and tables that the source has dropped. */
        APPLY_DROPS,
        /** Owns its tables, so it also drops the columns that it does not write any more. */
        MIRROR,
        /** Writes as a logical subscription does, without triggers and without checks of foreign keys. */
        SKIP_TRIGGERS,
        /** Gets only the rows that match a condition, so the present values of a row may be none of its business. */
        FILTERED
    }

    public PostgresSettings {
        options = Set.copyOf(options);
    }

    /** Returns whether a schema, table or column can have this name. */
    public static boolean isName(String name) {
        return !name.isEmpty() && name.indexOf(0) < 0 && name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    /** Returns the schema of the tables that have no source. */
    public String ownSchema() {
        return schema.orElse("public");
    }

    public TableName target(SinkEvent event) {
        boolean copy = mode == Mode.COPY;
        String named = table.map(function -> function.apply(event)).orElse(copy ? event.table() : AUDIT_TABLE);
        return new TableName(copy ? schema.orElse(event.schema()) : ownSchema(), named);
    }

    /**
     * Returns the copy of a table with this name, or nothing if the target depends on more than the name.
     *
     * @param any an event of the same stream
     */
    public Optional<TableName> home(TableName source, SinkEvent any) {
        JsonSlice known = new EventParts(any).get("metadata");
        JsonSlice metadata = JsonOutput.object()
                .put("stream", known.member("stream"))
                .put("database", known.member("database"))
                .put("schema", source.schema())
                .put("table", source.table())
                .finish();
        byte[] json = JsonOutput.object().put("metadata", metadata).finish().copy();
        try {
            return Optional.of(target(new SinkEvent(
                            0, "", Action.SCHEMA, source.schema(), source.table(), 0, new byte[0], json, json)))
                    .filter(target -> isName(target.table()));
        } catch (InvalidEventException needsMore) {
            return Optional.empty();
        }
    }
}
