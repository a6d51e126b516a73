package dev.penstock.replicator.feed;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the text of a key's column tells about the equality of its values in Postgres. */
public enum KeySpelling {
    /** Equal values have the same text. */
    ONE,
    /** Equal values have the same hash, because {@code ComparedValues} has a normal form for them. */
    NORMAL_FORM,
    /** Equal values may have different hashes. That is assumed of each type that is not listed here. */
    SEVERAL;

    /** Arrays of these have one text too, because arrays with other bounds are not equal. */
    private static final Set<String> WITH_ONE = Set.of(("bool int2 int4 int8 oid xid8 pg_lsn money uuid"
                    + " text varchar name char bytea bit varbit inet cidr macaddr macaddr8"
                    + " date time timetz timestamp timestamptz"
                    + " int4range int8range daterange tsrange tstzrange"
                    + " int4multirange int8multirange datemultirange tsmultirange tstzmultirange")
            .split(" "));

    private static final Set<String> WITH_NORMAL_FORM =
            Set.of("float4", "float8", "bpchar", "numeric", "interval", "jsonb", "numrange", "nummultirange");

    /** Returns no column if equal keys have equal hashes. Otherwise groups compare texts, for which a normal form does not help. */
    public static List<String> leftOutOfOrder(List<TableColumn> key, Predicate<TableColumn> nondeterministic) {
        return key.stream().noneMatch(column -> of(column.type(), nondeterministic.test(column)) == SEVERAL)
                ? List.of()
                : key.stream()
                        .filter(column -> of(column.type(), nondeterministic.test(column)) != ONE)
                        .map(TableColumn::name)
                        .toList();
    }

    /** @param nondeterministic whether the column has such a collation */
    public static KeySpelling of(ColumnType type, boolean nondeterministic) {
        if (nondeterministic) {
            return SEVERAL;
        }
        String name = type.name();
        return switch (type.kind()) {
            case ENUM -> ONE;
            case BUILT_IN -> WITH_ONE.contains(name) ? ONE : hasNormalForm(type) ? NORMAL_FORM : SEVERAL;
            case OTHER -> name.equals("ltree") ? ONE : name.equals("citext") && !type.array() ? NORMAL_FORM : SEVERAL;
            case COMPOSITE, UNKNOWN -> SEVERAL;
        };
    }

    /** Returns whether applications write one value of this type in several ways as a matter of course. */
    public static boolean ignoresCase(ColumnType type) {
        return type.kind() == ColumnType.Kind.OTHER && type.name().equals("citext");
    }

    /** Of the arrays only that of numeric itself has one, and not that of a domain. */
    private static boolean hasNormalForm(ColumnType type) {
        return type.array()
                ? type.name().equals("numeric") && type.declared().equals(type.sql())
                : WITH_NORMAL_FORM.contains(type.name());
    }
}
