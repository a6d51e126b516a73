package dev.penstock.storage.model;

import java.util.List;

/**
 * Subject of an event, as CloudEvents call it: a table, a logical-message prefix, or the source itself (gaps). Every
 * batch carries the subjects that it uses, so readers understand it without other state and skip batches without a
 * subject that they want.
 *
 * @param schema schema of the table, else empty
 * @param name table name or message prefix; empty for the source
 * @param keyColumns columns of the primary key, else of the identity index, in key order; may be empty
 * @param version number of the table's version, or {@link TableVersion#NONE}
 */
public record EventSubject(Type kind, String schema, String name, List<String> keyColumns, int version) {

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

    public static final EventSubject SOURCE = new EventSubject(Type.SOURCE, "", "", List.of(), TableVersion.NONE);

    public EventSubject {
        keyColumns = List.copyOf(keyColumns);
    }

    public static EventSubject table(String schema, String table, List<String> keyColumns) {
        return new EventSubject(Type.TABLE, schema, table, keyColumns, TableVersion.NONE);
    }

    public static EventSubject message(String prefix) {
        return new EventSubject(Type.MESSAGE, "", prefix, List.of(), TableVersion.NONE);
    }

    public EventSubject withVersion(int number) {
        return new EventSubject(kind, schema, name, keyColumns, number);
    }
}
