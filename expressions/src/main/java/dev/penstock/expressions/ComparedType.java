package dev.penstock.expressions;

import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import java.util.List;
import java.util.stream.Stream;

/** The types of Postgres whose equality and order follow from their values in an event, by the rule that they need. */
enum ComparedType {
    TEXT,
    /** char(n), whose trailing spaces do not count. */
    PADDED,
    /** citext. */
    CASELESS,
    ENUM,
    NUMBER,
    /** Postgres compares a real with another number as a double precision, which has other digits. */
    REAL,
    BOOLEAN,
    UUID,
    DATE,
    TIMESTAMP,
    TIMESTAMPTZ,
    TIME,
    /** A value of JSON, or one whose type is not known. The other operand decides how it is read. */
    UNTYPED,
    /** Any other type. Its text says nothing about how Postgres compares it. */
    OTHER;

    private static final ColumnType JSON = ColumnType.joined(List.of());

    /** An array has the rule of its elements, and a domain that of its base type. */
    static ComparedType of(ColumnType type) {
        return switch (type.kind()) {
            case BUILT_IN -> ofBuiltIn(type.name());
            case ENUM -> ENUM;
            case OTHER -> type.name().equals("citext") ? CASELESS : OTHER;
            case COMPOSITE -> OTHER;
            case UNKNOWN -> UNTYPED;
        };
    }

    private static ComparedType ofBuiltIn(String name) {
        return switch (name) {
            case "text", "varchar", "name", "char" -> TEXT;
            case "bpchar" -> PADDED;
            case "int2", "int4", "int8", "oid", "numeric", "float8" -> NUMBER;
            case "float4" -> REAL;
            case "bool" -> BOOLEAN;
            case "uuid" -> UUID;
            case "date" -> DATE;
            case "timestamp" -> TIMESTAMP;
            case "timestamptz" -> TIMESTAMPTZ;
            case "time" -> TIME;
            case "json", "jsonb" -> UNTYPED;
            default -> OTHER;
        };
    }

    /** Returns the rule for an operand in the events of one version. */
    static ComparedType of(Expression operand, ColumnNames names) {
        if (operand instanceof Expression.Member member) {
            ColumnType column = member.rowColumn().map(names::type).orElse(null);
            return column == null ? UNTYPED : of(typeOf(member, column));
        }
        return operand instanceof Computed.Coalesce || operand instanceof Computed.Choice
                ? members(operand).findFirst().map(member -> of(member, names)).orElse(UNTYPED)
                : UNTYPED;
    }

    /** Returns the members of rows whose value an operand can have. */
    static Stream<Expression.Member> members(Expression operand) {
        return switch (operand) {
            case Expression.Member member when member.rowColumn().isPresent() -> Stream.of(member);
            case Computed.Coalesce _, Computed.Choice _ ->
                ShapeEvaluation.operands(operand).stream().flatMap(ComparedType::members);
            default -> Stream.empty();
        };
    }

    /** Returns the type of a member that is a column or lies within one. The types of the attributes of a composite type are not known, so they count as JSON. */
    static ColumnType typeOf(Expression.Member member, ColumnType column) {
        ColumnType type = column;
        for (int i = 1; i < member.path().size(); i++) {
            if (member.path().get(i) instanceof MemberTree.Step.Name(String name)) {
                type = type.members().stream()
                        .filter(one -> one.name().equals(name))
                        .map(TableColumn::type)
                        .findFirst()
                        .orElse(JSON);
            } else if (!type.array() && type.members().isEmpty()) {
                type = JSON;
            }
        }
        return type;
    }

    /** Returns whether two values are equal only if their texts are, apart from padding and case. */
    boolean isText() {
        return this == TEXT || this == PADDED || this == CASELESS || this == ENUM;
    }

    boolean isPointInTime() {
        return this == DATE || this == TIMESTAMP || this == TIMESTAMPTZ;
    }
}
