package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.EqualKeys;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Renders key values for their hash: values that are equal in Postgres get equal text. {@code KeySpelling} lists the types
 * for which that holds, and groups leave all others out of the order. Stateless.
 */
final class ComparedValues {

    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int BPCHAR = 1042;
    private static final int INTERVAL = 1186;
    private static final int NUMERIC_ARRAY = 1231;
    private static final int NUMERIC = 1700;
    private static final int JSONB = 3802;
    private static final int NUMRANGE = 3906;
    private static final int NUMMULTIRANGE = 4532;

    /** Type of an extension: its oid differs in each database. */
    private static final String CITEXT = "citext";

    private static final byte[] ZERO = {'0'};

    private ComparedValues() {}

    /**
     * Renderer for the hash; {@code written} itself where equal values have one text.
     *
     * @param written renderer of the type in events
     */
    static ValueRenderer of(int type, Map<Integer, TypeDefinition> types, ValueRenderer written) {
        int oid = type;
        TypeDefinition definition = types.get(oid);
        for (int depth = 0; definition != null && definition.base() != 0 && depth < TypeRenderers.MAX_DEPTH; depth++) {
            oid = definition.base();
            definition = types.get(oid);
        }
        if (definition != null && definition.name().equals(CITEXT)) {
            return ComparedValues::ignoringCase;
        }
        return switch (oid) {
            case FLOAT4, FLOAT8 -> (text, from, to, out) -> withoutSign(written, text, from, to, out);
            case BPCHAR -> (text, from, to, out) -> written.render(text, from, trimmed(text, from, to, ' '), out);
            case NUMERIC -> (text, from, to, out) -> written.render(text, from, scaled(text, from, to), out);
            case INTERVAL -> rewritten(written, text -> EqualKeys.interval(text).orElse(text));
            case JSONB, NUMERIC_ARRAY, NUMRANGE, NUMMULTIRANGE -> rewritten(written, EqualKeys::withoutScales);
            default -> written;
        };
    }

    /** ISO 8859-1 keeps the bytes that the form does not change, even if they are no UTF-8. */
    private static ValueRenderer rewritten(ValueRenderer written, UnaryOperator<String> form) {
        return (text, from, to, out) -> {
            byte[] equal = form.apply(new String(text, from, to - from, StandardCharsets.ISO_8859_1))
                    .getBytes(StandardCharsets.ISO_8859_1);
            written.render(equal, 0, equal.length, out);
        };
    }

    private static void withoutSign(ValueRenderer written, byte[] text, int from, int to, JsonBytes out)
            throws EventTooLargeException {
        if (to - from == 2 && text[from] == '-' && text[from + 1] == '0') {
            written.render(ZERO, 0, 1, out);
        } else {
            written.render(text, from, to, out);
        }
    }

    private static int trimmed(byte[] text, int from, int to, char last) {
        int end = to;
        while (end > from && text[end - 1] == last) {
            end--;
        }
        return end;
    }

    /** End of a numeric without trailing zeros of its scale. */
    private static int scaled(byte[] text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text[i] == '.') {
                int end = trimmed(text, from, to, '0');
                return end == i + 1 ? i : end;
            }
        }
        return to;
    }

    /** Lowers each character, which ignores at least the differences that any collation's lower() ignores. */
    private static void ignoringCase(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        out.require((long) to - from + 2);
        byte[] lower = new String(text, from, to - from, StandardCharsets.UTF_8)
                .codePoints()
                .map(c -> Character.toLowerCase(Character.toUpperCase(c)))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        out.string(lower, 0, lower.length);
    }
}
