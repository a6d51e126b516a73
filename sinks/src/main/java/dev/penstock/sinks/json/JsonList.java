package dev.penstock.sinks.json;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes values for a server that is stricter than Postgres' type json. Spaces replace the line breaks within a value, and each
 * member whose name comes again in its object, because the last one counts in Postgres too. These are pure functions.
 */
public final class JsonList {

    /** Bounds the memory for the names of the open objects. The server judges the repeats of further names. */
    private static final int MAX_NAMES = 10_000;

    private JsonList() {}

    /** Writes each value on a line of its own. */
    public static byte[] lines(List<? extends Json> values) {
        return joined(values, 0, '\n');
    }

    /** Writes an array of one or more values. */
    public static byte[] array(List<? extends Json> values) {
        byte[] bytes = joined(values, 1, ',');
        bytes[0] = '[';
        bytes[bytes.length - 1] = ']';
        return bytes;
    }

    private static byte[] joined(List<? extends Json> values, int first, char afterEach) {
        long length = Output.lengthOf(out -> values.forEach(value -> value.writeTo(out)));
        byte[] bytes = new byte[Math.toIntExact(first + length + values.size())];
        Output out = new Output(bytes, first);
        for (Json value : values) {
            int from = (int) out.position();
            value.writeTo(out);
            normalize(bytes, from, (int) out.position());
            out.write(afterEach);
        }
        return bytes;
    }

    private static void normalize(byte[] bytes, int from, int to) {
        ArrayDeque<Map<ByteBuffer, Integer>> objects = new ArrayDeque<>();
        int names = 0;
        int lastString = from;
        for (int at = from; at < to; at = RawJson.after(bytes, at, to)) {
            switch (bytes[at]) {
                case '\n', '\r' -> bytes[at] = ' ';
                case '"' -> lastString = at;
                case '{' -> objects.push(new HashMap<>());
                case '}' -> names -= objects.pop().size();
                case ':' -> {
                    ByteBuffer name =
                            ByteBuffer.wrap(bytes, lastString, RawJson.after(bytes, lastString, to) - lastString);
                    Integer earlier = objects.element().remove(name);
                    if (earlier != null) {
                        int colon = RawJson.endOfPart(bytes, earlier, to);
                        Arrays.fill(bytes, earlier, RawJson.endOfPart(bytes, colon + 1, to) + 1, (byte) ' ');
                        names--;
                    }
                    if (names < MAX_NAMES) {
                        objects.element().put(name, lastString);
                        names++;
                    }
                }
                default -> {}
            }
        }
    }
}
