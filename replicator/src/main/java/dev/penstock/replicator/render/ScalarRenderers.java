package dev.penstock.replicator.render;

import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonSyntax;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Renderers of types that are one JSON scalar. */
final class ScalarRenderers {

    private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ZONE_MINUTES = ":00".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] MAX_SAFE = Long.toString((1L << 53) - 1).getBytes(StandardCharsets.US_ASCII);

    private ScalarRenderers() {}

    /** Renders a string, unchanged: the default of all types. Also for numeric, to keep its scale and digits. */
    static void text(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        out.string(text, from, to);
    }

    static void bool(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        if (to - from == 1 && text[from] == 't') {
            out.raw(TRUE);
        } else if (to - from == 1 && text[from] == 'f') {
            out.raw(FALSE);
        } else {
            ValueRenderer.asText(text, from, to, out);
        }
    }

    /** Renders an integer of any width with all digits. */
    static void integer(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        int at = from < to && text[from] == '-' ? from + 1 : from;
        boolean plain = at < to && (text[at] != '0' || to - at == 1); // JSON knows no leading zeros
        if (plain && JsonSyntax.digitsEnd(text, at, to) == to) {
            out.raw(text, from, to);
        } else {
            ValueRenderer.asText(text, from, to, out);
        }
    }

    /** Renders an integer as a number in the range in which a double has every integer, else as a string. */
    static void safeInteger(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        int digits = from < to && text[from] == '-' ? from + 1 : from;
        int length = to - digits;
        boolean safe = length < MAX_SAFE.length
                || (length == MAX_SAFE.length && Arrays.compare(text, digits, to, MAX_SAFE, 0, MAX_SAFE.length) <= 0);
        if (safe) {
            integer(text, from, to, out);
        } else {
            out.string(text, from, to);
        }
    }

    /** Renders the shortest exact number as given; NaN and the infinities, which JSON lacks, as strings. */
    static void floating(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        if (from < to && JsonSyntax.numberEnd(text, from, to) == to) {
            out.raw(text, from, to);
        } else {
            out.string(text, from, to);
        }
    }

    /**
     * Copies a JSON value: order, duplicate keys, spaces and digits stay. A null gets a space before it. That changes
     * nothing for a parser, and lets a copy in another database tell it from SQL's NULL.
     */
    static void json(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        if (JsonSyntax.isValue(text, from, to)) {
            int first = from;
            while (text[first] <= ' ') {
                first++;
            }
            if (text[first] == 'n') {
                out.write(' ');
            }
            out.raw(text, from, to);
        } else {
            ValueRenderer.asText(text, from, to, out);
        }
    }

    /** Renders {@code 2024-02-29 12:34:56} with T for the space; infinity unchanged. */
    static void timestamp(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        int start = out.length();
        out.string(text, from, to);
        withT(out, start);
    }

    /** Renders a timestamp with a complete offset: Postgres shortens it to {@code +00}. */
    static void timestamptz(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        int zone = zoneEnd(text, from, to);
        int start = out.length();
        if (zone < 0) {
            out.string(text, from, to);
        } else {
            // Only digits, signs and colons up to the zone, at most " BC" after it: nothing to escape.
            out.write('"');
            out.raw(text, from, zone);
            out.raw(ZONE_MINUTES);
            out.raw(text, zone, to);
            out.write('"');
        }
        withT(out, start);
    }

    /** End of a zone with hours only ({@code +00}); -1 if there is no zone, or it has minutes. */
    private static int zoneEnd(byte[] text, int from, int to) {
        int end = to - from > 3 && text[to - 1] == 'C' && text[to - 2] == 'B' && text[to - 3] == ' ' ? to - 3 : to;
        if (end - from > 10
                && (text[end - 3] == '+' || text[end - 3] == '-')
                && JsonSyntax.digitsEnd(text, end - 2, end) == end) {
            for (int i = from; i < end - 3; i++) {
                byte b = text[i];
                if (!(b >= '0' && b <= '9') && b != '-' && b != ':' && b != '.' && b != ' ') {
                    return -1;
                }
            }
            return end;
        }
        return -1;
    }

    private static void withT(JsonBytes out, int start) {
        byte[] bytes = out.bytes();
        if (bytes[start + 1] < '0' || bytes[start + 1] > '9') {
            return;
        }
        for (int i = start + 1; i < out.length(); i++) {
            if (bytes[i] == ' ') {
                bytes[i] = 'T';
                return;
            }
        }
    }
}
