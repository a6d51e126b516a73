package dev.penstock.storage.model;

import java.util.List;

/**
 * The type of a column. All but the first three components look through domains.
 *
 * @param oid of the declared type, which a dump and restore changes unless the type is built in
 * @param declaredModifier {@code atttypmod}; -1 if there is none
 * @param declared as SQL writes it, such as {@code public.price[]}
 * @param sql the same without domains, such as {@code numeric(10,2)[]}
 * @param name {@code typname} of the base type, or of the elements of an array, such as {@code numeric} or {@code int4}
 * @param modifier of that type, in Postgres' encoding; -1 if there is none
 * @param labels of an enum, in their order
 * @param members only for a joined table in a document, whose type is {@code jsonb}: the members of its objects
 */
public record ColumnType(
        int oid,
        int declaredModifier,
        String declared,
        String sql,
        String name,
        int modifier,
        boolean array,
        Kind kind,
        List<String> labels,
        List<TableColumn> members) {

    public static final ColumnType TEXT = builtIn(25, "text", "text", -1);

    private static final List<String> TEXTS = List.of("text", "varchar");
    private static final List<String> JSON_EXTENSIONS = List.of("hstore", "vector", "halfvec");

    public enum Kind implements Coded {
        BUILT_IN(1),
        ENUM(2),
        COMPOSITE(3),
        /** A base type of an extension, or a range type of the user's. */
        OTHER(4),
        /** The type was dropped before the source read the change. Its values are text. */
        UNKNOWN(5);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public ColumnType {
        labels = List.copyOf(labels);
        members = List.copyOf(members);
    }

    public ColumnType(
            int oid,
            int declaredModifier,
            String declared,
            String sql,
            String name,
            int modifier,
            boolean array,
            Kind kind,
            List<String> labels) {
        this(oid, declaredModifier, declared, sql, name, modifier, array, kind, labels, List.of());
    }

    /** Returns the type of a joined table in a document. Its column has an array of objects if it is not null, and else one object. */
    public static ColumnType joined(List<TableColumn> members) {
        return new ColumnType(3802, -1, "jsonb", "jsonb", "jsonb", -1, false, Kind.BUILT_IN, List.of(), members);
    }

    public static ColumnType builtIn(int oid, String name, String sql, int modifier) {
        return new ColumnType(oid, modifier, sql, sql, name, modifier, false, Kind.BUILT_IN, List.of());
    }

    public static ColumnType unknown(int oid, int modifier) {
        return new ColumnType(oid, modifier, "text", "text", "text", -1, false, Kind.UNKNOWN, List.of());
    }

    /** Returns the built-in type that takes the JSON of the values as it is, for a database that lacks this type. */
    public String substitute() {
        boolean isJson = kind == Kind.COMPOSITE || (kind == Kind.OTHER && JSON_EXTENSIONS.contains(name));
        return (isJson ? "jsonb" : "text") + (array ? "[]" : "");
    }

    public ColumnType withoutLabels() {
        return new ColumnType(oid, declaredModifier, declared, sql, name, modifier, array, kind, List.of());
    }

    /** Returns whether a column keeps its values if it gets the other type. Postgres rewrites the table if another length or precision changes one. */
    public boolean hasSameTexts(ColumnType other) {
        return array == other.array
                && (name.equals(other.name) || (TEXTS.contains(name) && TEXTS.contains(other.name)));
    }
}
