package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Renderers by type oid. Built-in types have the same oids in every Postgres (its pg_type.dat); other types come with
 * their definition. A type without a renderer is a string of its Postgres text.
 */
public final class TypeRenderers {

    /**
     * First oid that a database assigns, beginning with its information_schema: these differ between databases
     * (FirstGenbkiObjectId).
     */
    public static final int FIRST_ASSIGNED_OID = 10_000;

    /** Limit of nested definitions, such as a domain over an array over a domain: deeper types are text. */
    static final int MAX_DEPTH = 16;

    private static final int NUMERIC = 1700;
    private static final int NUMERIC_ARRAY = 1231;
    private static final int INT8 = 20;
    private static final int INT8_ARRAY = 1016;
    private static final int XID8 = 5069;
    private static final int XID8_ARRAY = 271;

    private static final ValueRenderer TEXT = ScalarRenderers::text;

    /**
     * Renderer of floating point, and of numeric as a number: digits as they are, strings for values that JSON lacks.
     */
    private static final ValueRenderer NUMBER = ScalarRenderers::floating;

    /** Arrays of the built-in types whose elements are strings. */
    private static final int[] TEXT_ARRAYS = {
        1001,
        1002,
        1003,
        1009,
        1014,
        1015,
        791, // bytea, char, name, text, bpchar, varchar, money
        1182,
        1183,
        1270,
        1187,
        2951, // date, time, timetz, interval, uuid
        1041,
        651,
        1040,
        775, // inet, cidr, macaddr, macaddr8
        1017,
        1018,
        1019,
        629,
        719,
        1027, // point, lseg, path, line, circle, polygon
        1561,
        1563,
        143,
        3643,
        3645,
        4073, // bit, varbit, xml, tsvector, tsquery, jsonpath
        3905,
        3907,
        3909,
        3911,
        3913,
        3927,
        6150,
        6151,
        6152,
        6153,
        6155,
        6157, // ranges, multiranges
        1010,
        1012,
        1034,
        1263,
        2201,
        2949,
        3221,
        5039, // tid, cid, aclitem, cstring, refcursor, snapshots, pg_lsn
        1008,
        2207,
        2208,
        2209,
        2210,
        2211,
        3735,
        3770,
        4090,
        4097,
        4192 // reg…
    };

    private static final Map<Integer, ValueRenderer> BUILT_IN = builtIn();

    private TypeRenderers() {}

    /** Returns the renderer for values that a query has just read, whose types are as the catalog shows them. */
    public static ValueRenderer ofPresent(int oid, Map<Integer, TypeDefinition> types, NumberForms forms) {
        return of(oid, types, forms, xid -> false);
    }

    /** @param later true for a transaction that may have altered a type after the current value was written */
    static ValueRenderer of(int oid, Map<Integer, TypeDefinition> types, NumberForms forms, IntPredicate later) {
        return of(oid, types, forms, later, 0);
    }

    private static ValueRenderer of(
            int oid, Map<Integer, TypeDefinition> types, NumberForms forms, IntPredicate later, int depth) {
        ValueRenderer chosen = switch (oid) {
            case NUMERIC, NUMERIC_ARRAY -> forms.numeric() == NumberForm.NUMBER ? NUMBER : TEXT;
            case INT8, INT8_ARRAY, XID8, XID8_ARRAY -> bigint(forms.bigint());
            default -> null;
        };
        if (chosen != null) {
            boolean array = oid == NUMERIC_ARRAY || oid == INT8_ARRAY || oid == XID8_ARRAY;
            return array ? new ArrayRenderer(chosen, ',') : chosen;
        }
        ValueRenderer builtIn = BUILT_IN.get(oid);
        if (builtIn != null) {
            return builtIn;
        }
        TypeDefinition of = types.get(oid);
        if (of == null && Integer.compareUnsigned(oid, FIRST_ASSIGNED_OID) >= 0) {
            return ValueRenderer::asText; // dropped since, or not visible yet
        }
        if (of == null || depth == MAX_DEPTH) {
            return TEXT;
        }
        if (of.base() != 0) {
            return of(of.base(), types, forms, later, depth + 1);
        }
        if (of.element() != 0) {
            return new ArrayRenderer(of(of.element(), types, forms, later, depth + 1), of.delimiter());
        }
        if (!of.attributes().isEmpty()) {
            return new CompositeRenderer(
                    of.attributes().stream()
                            .map(attribute -> new CompositeRenderer.Attribute(
                                    attribute.name().getBytes(StandardCharsets.UTF_8),
                                    of(attribute.type(), types, forms, later, depth + 1),
                                    attribute.alteredBy()))
                            .toList(),
                    later);
        }
        return ExtensionRenderers.BY_NAME.getOrDefault(of.name(), TEXT);
    }

    private static ValueRenderer bigint(NumberForm form) {
        return switch (form) {
            case TEXT -> TEXT;
            case NUMBER -> ScalarRenderers::integer;
            case SAFE -> ScalarRenderers::safeInteger;
        };
    }

    private static Map<Integer, ValueRenderer> builtIn() {
        Map<Integer, ValueRenderer> renderers = new TreeMap<>();
        scalar(renderers, ScalarRenderers::bool, 16, 1000);
        scalar(renderers, ScalarRenderers::integer, 21, 1005); // int2
        scalar(renderers, ScalarRenderers::integer, 23, 1007); // int4
        scalar(renderers, ScalarRenderers::integer, 26, 1028); // oid
        scalar(renderers, ScalarRenderers::integer, 28, 1011); // xid
        scalar(renderers, ScalarRenderers::floating, 700, 1021);
        scalar(renderers, ScalarRenderers::floating, 701, 1022);
        scalar(renderers, (ValueRenderer.OfLists) ScalarRenderers::json, 114, 199);
        scalar(renderers, (ValueRenderer.OfLists) ScalarRenderers::json, 3802, 3807); // jsonb
        scalar(renderers, ScalarRenderers::timestamp, 1114, 1115);
        scalar(renderers, ScalarRenderers::timestamptz, 1184, 1185);
        scalar(renderers, (ValueRenderer.OfLists) ArrayRenderer::vector, 22, 1006); // int2vector
        scalar(renderers, (ValueRenderer.OfLists) ArrayRenderer::vector, 30, 1013); // oidvector
        for (int array : TEXT_ARRAYS) {
            renderers.put(array, new ArrayRenderer(TEXT, ','));
        }
        renderers.put(1020, new ArrayRenderer(TEXT, ';')); // box[]: the one built-in type with another delimiter
        return renderers;
    }

    private static void scalar(Map<Integer, ValueRenderer> renderers, ValueRenderer renderer, int oid, int arrayOid) {
        renderers.put(oid, renderer);
        renderers.put(arrayOid, new ArrayRenderer(renderer, ','));
    }
}
