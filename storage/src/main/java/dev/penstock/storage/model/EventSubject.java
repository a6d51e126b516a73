package dev.penstock.storage.model;

import java.util.List;
import java.util.Optional;

/**
 * Subject of an event, as CloudEvents call it: a table, a logical-message prefix, or the source itself (gaps). Every
 * batch carries the subjects that it uses, so readers understand it without other state and skip batches without a
 * subject that they want.
 *
 * @param schema schema of the table, else empty
 * @param name table name or message prefix; empty for the source
 * @param keyColumns columns of the primary key, else of the identity index, in key order; may be empty
 * @param version number of the table's version, or {@link TableVersion#NONE}
 * @param formerName only of the schema event of a rename, so that a filter with the old name gets that event
 * @param derived true for a table of documents, which Postgres does not have. It always has a version.
 */
public record EventSubject(
        Type kind,
        String schema,
        String name,
        List<String> keyColumns,
        int version,
        Optional<TableName> formerName,
        boolean derived) {

    public enum Type implements Coded {
        TABLE(1),
        MESSAGE(2),
        SOURCE(3);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public static final EventSubject SOURCE =
            new EventSubject(Type.SOURCE, "", "", List.of(), TableVersion.NONE, Optional.empty(), false);

    public EventSubject {
        keyColumns = List.copyOf(keyColumns);
    }

    public static EventSubject table(String schema, String table, List<String> keyColumns) {
        return new EventSubject(Type.TABLE, schema, table, keyColumns, TableVersion.NONE, Optional.empty(), false);
    }

    public static EventSubject of(TableVersion table) {
        return new EventSubject(
                Type.TABLE,
                table.name().schema(),
                table.name().table(),
                table.key(),
                table.number(),
                Optional.empty(),
                table.isDerived());
    }

    public static EventSubject message(String prefix) {
        return new EventSubject(Type.MESSAGE, "", prefix, List.of(), TableVersion.NONE, Optional.empty(), false);
    }

    public EventSubject withVersion(int number) {
        return new EventSubject(kind, schema, name, keyColumns, number, formerName, derived);
    }

    public EventSubject withoutKey() {
        return new EventSubject(kind, schema, name, List.of(), version, formerName, derived);
    }

    public EventSubject renamedFrom(TableName former) {
        return new EventSubject(kind, schema, name, keyColumns, version, Optional.of(former), derived);
    }
}
