package dev.penstock.replicator.render;

import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import java.util.Map;

/** Renderers for types of extensions, by name: their oids differ in each database. Stateless. */
final class ExtensionRenderers {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /** The last two belong to pgvector. */
    static final Map<String, ValueRenderer> BY_NAME = Map.of(
            "hstore", ExtensionRenderers::hstore,
            "vector", (ValueRenderer.OfLists) ScalarRenderers::json,
            "halfvec", (ValueRenderer.OfLists) ScalarRenderers::json);

    private ExtensionRenderers() {}

    /** Renders {@code "a"=>"1", "b"=>NULL} as an object of strings and nulls. */
    static void hstore(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        int start = out.length();
        if (!pairs(text, from, to, out)) {
            out.truncate(start);
            ValueRenderer.asText(text, from, to, out);
        }
    }

    private static boolean pairs(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        out.write('{');
        int at = from;
        while (at < to) {
            if (at > from) {
                if (at + 2 > to || text[at] != ',' || text[at + 1] != ' ') {
                    return false;
                }
                out.write(',');
                at += 2;
            }
            int keyEnd = quotedEnd(text, at, to);
            if (keyEnd < 0 || keyEnd + 2 >= to || text[keyEnd] != '=' || text[keyEnd + 1] != '>') {
                return false;
            }
            string(text, at, keyEnd, out);
            out.write(':');
            at = keyEnd + 2;
            if (isNull(text, at, to)) {
                out.raw(NULL);
                at += NULL.length;
            } else {
                int valueEnd = quotedEnd(text, at, to);
                if (valueEnd < 0) {
                    return false;
                }
                string(text, at, valueEnd, out);
                at = valueEnd;
            }
        }
        out.write('}');
        return true;
    }

    private static void string(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        byte[] plain = Quoted.plain(text, from, to);
        out.string(plain, 0, plain.length);
    }

    /** Index behind the closing quote; -1 if there is none. */
    private static int quotedEnd(byte[] text, int from, int to) {
        if (from >= to || text[from] != '"') {
            return -1;
        }
        for (int i = from + 1; i < to; i++) {
            if (text[i] == '\\') {
                i++;
            } else if (text[i] == '"') {
                return i + 1;
            }
        }
        return -1;
    }

    private static boolean isNull(byte[] text, int at, int to) {
        return at + 4 <= to && text[at] == 'N' && text[at + 1] == 'U' && text[at + 2] == 'L' && text[at + 3] == 'L';
    }
}
