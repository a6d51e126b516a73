package dev.penstock.broker.features.destinations.search;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A place of a document that has the value of a column.
 *
 * @param path the names that lead to it, of which there are several only if a body builds the document
 */
record Field(List<String> path, TableColumn column) {

    /** How values are searched. The kinds are wide, because a server cannot change the type of a field when its column is widened. */
    enum Kind {
        BOOLEAN,
        INTEGER,
        DECIMAL,
        DATE,
        /** Text that is compared as a whole. */
        KEYWORD,
        TEXT,
        /** Has no fixed shape or no words, so it is stored and cannot be searched. */
        STORED,
        /** The server chooses the type, because only some have one for embeddings. */
        VECTOR;

        static Kind of(ColumnType type) {
            return switch (type.kind()) {
                case ENUM -> KEYWORD;
                case COMPOSITE -> STORED;
                case BUILT_IN, OTHER, UNKNOWN ->
                    switch (type.name()) {
                        case "bool" -> BOOLEAN;
                        case "int2", "int4", "int8", "oid", "xid", "xid8" -> INTEGER;
                        case "float4", "float8", "numeric" -> DECIMAL;
                        case "date", "timestamp", "timestamptz" -> DATE;
                        case "uuid", "time", "timetz", "inet", "cidr", "macaddr", "macaddr8" -> KEYWORD;
                        case "json", "jsonb", "hstore", "bytea", "int2vector", "oidvector" -> STORED;
                        case "vector", "halfvec" -> VECTOR;
                        default -> TEXT;
                    };
            };
        }

        /** Returns whether a field of this kind stores and compares the values of the other correctly. */
        boolean holds(Kind other) {
            return this == other || (this == DECIMAL && other == INTEGER) || (isText() && other.isText());
        }

        private boolean isText() {
            return this == KEYWORD || this == TEXT;
        }
    }

    /** Returns the fields that can be declared. A server reads a dot in a name as a path, and reserves names with an underscore. */
    static List<Field> of(TableVersion version, SearchSettings.Mapping mapping) {
        Map<String, TableColumn> columns = new LinkedHashMap<>();
        version.columns().forEach(column -> columns.put(column.name(), column));
        List<Field> fields = new ArrayList<>();
        mapping.layout().apply(List.copyOf(columns.keySet())).forEach((path, name) -> {
            TableColumn column = columns.get(name);
            if (column != null
                    && Kind.of(column.type()) != Kind.VECTOR
                    && !path.isEmpty()
                    && path.stream().noneMatch(part -> part.isBlank() || part.contains(".") || part.startsWith("_"))) {
                fields.add(new Field(path, column));
            }
        });
        return fields;
    }

    String name() {
        return String.join(".", path);
    }

    Kind kind() {
        return Kind.of(column.type());
    }

    boolean mayBeEmbedding() {
        return column.type().array() && column.type().name().matches("float[48]");
    }
}
