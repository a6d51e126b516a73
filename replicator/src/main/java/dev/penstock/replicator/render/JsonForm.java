package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import java.util.List;
import java.util.Map;

/** Form in which {@link TypeRenderers} writes the values of a type, for programs that declare it. */
public sealed interface JsonForm {

    /** One value. */
    enum Scalar implements JsonForm {
        BOOLEAN,
        /** Text only for values that JSON lacks, such as NaN. */
        NUMBER,
        TEXT,
        NUMBER_OR_TEXT,
        ANY
    }

    /** @param type its name in the catalog, such as {@code int4} */
    record BuiltIn(String type, Scalar scalar) implements JsonForm {}

    record ListOf(JsonForm element, boolean hasNulls) implements JsonForm {
        /** The elements of an array of Postgres can always be null. */
        public ListOf(JsonForm element) {
            this(element, true);
        }
    }

    record ObjectOf(List<Member> members) implements JsonForm {
        public ObjectOf {
            members = List.copyOf(members);
        }
    }

    /** Label of an enum. */
    record OneOf(List<String> labels) implements JsonForm {
        public OneOf {
            labels = List.copyOf(labels);
        }
    }

    record Member(String name, JsonForm form, boolean nullable) {
        /** The members of a composite type can always be null. */
        public Member(String name, JsonForm form) {
            this(name, form, true);
        }
    }

    /** @param types the type and all its parts, built-in ones too */
    static JsonForm of(int oid, Map<Integer, TypeDefinition> types, NumberForms forms) {
        return of(oid, types, Map.of(), forms);
    }

    /** @param enums labels of the enums among the types */
    static JsonForm of(
            int oid, Map<Integer, TypeDefinition> types, Map<Integer, List<String>> enums, NumberForms forms) {
        return of(oid, types, enums, forms, 0);
    }

    private static JsonForm of(
            int oid,
            Map<Integer, TypeDefinition> types,
            Map<Integer, List<String>> enums,
            NumberForms forms,
            int depth) {
        List<String> labels = enums.get(oid);
        if (labels != null) {
            return new OneOf(labels);
        }
        TypeDefinition definition = types.get(oid);
        if (definition == null || depth == TypeRenderers.MAX_DEPTH) {
            return Scalar.TEXT;
        }
        if (definition.base() != 0) {
            return of(definition.base(), types, enums, forms, depth + 1);
        }
        if (definition.element() != 0) {
            return new ListOf(of(definition.element(), types, enums, forms, depth + 1));
        }
        if (!definition.attributes().isEmpty()) {
            return new ObjectOf(definition.attributes().stream()
                    .filter(attribute -> !attribute.dropped())
                    .map(attribute ->
                            new Member(attribute.name(), of(attribute.type(), types, enums, forms, depth + 1)))
                    .toList());
        }
        return Integer.compareUnsigned(oid, TypeRenderers.FIRST_ASSIGNED_OID) < 0
                ? new BuiltIn(definition.name(), builtIn(definition.name(), forms))
                : ofExtension(definition.name());
    }

    private static Scalar builtIn(String name, NumberForms forms) {
        return switch (name) {
            case "bool" -> Scalar.BOOLEAN;
            case "int2", "int4", "oid", "xid", "float4", "float8" -> Scalar.NUMBER;
            case "int8", "xid8" -> number(forms.bigint());
            case "numeric" -> number(forms.numeric());
            case "json", "jsonb" -> Scalar.ANY;
            default -> Scalar.TEXT;
        };
    }

    private static Scalar number(NumberForm form) {
        return switch (form) {
            case TEXT -> Scalar.TEXT;
            case NUMBER -> Scalar.NUMBER;
            case SAFE -> Scalar.NUMBER_OR_TEXT;
        };
    }

    private static JsonForm ofExtension(String name) {
        return ExtensionRenderers.BY_NAME.containsKey(name) ? Scalar.ANY : Scalar.TEXT;
    }
}
