package dev.penstock.broker.expressions;

/** Walks through a JSON value in place. All methods throw {@link ExpressionFailed} where it is cut short. One use. */
final class JsonCursor {

    private final byte[] bytes;
    private final int from;
    private final int to;
    private int at;

    JsonCursor(JsonSlice json) {
        this.bytes = json.bytes();
        this.to = json.from() + json.length();
        this.at = json.from();
        this.from = position();
    }

    /** Returns the index of the next byte that is not white space. */
    int position() {
        while (at < to && isSpace(bytes[at])) {
            at++;
        }
        if (at >= to) {
            throw JsonScan.unreadable();
        }
        return at;
    }

    byte peek() {
        return bytes[position()];
    }

    /** Moves into the object or array that comes next. */
    JsonCursor enter() {
        at = position() + 1;
        return this;
    }

    /** Moves to the next member or element, or leaves the object or array and returns false. */
    boolean advance() {
        byte next = peek();
        boolean ends = next == '}' || next == ']';
        at += ends || next == ',' ? 1 : 0;
        return !ends;
    }

    /** Reads the name of a member, and moves to its value. */
    String name() {
        int start = position();
        JsonScan.expect('"', bytes, start, to);
        at = JsonScan.endOfString(bytes, start + 1, to);
        String name = since(start).text();
        JsonScan.expect(':', bytes, position(), to);
        at++;
        return name;
    }

    /** Skips the next value and returns it. */
    JsonSlice value() {
        int start = position();
        at = start == from ? to : JsonScan.endOfValue(bytes, start, to);
        if (at == start) {
            throw JsonScan.unreadable();
        }
        while (isSpace(bytes[at - 1])) {
            at--;
        }
        return since(start);
    }

    /** Returns what was read since an earlier {@link #position}. */
    JsonSlice since(int start) {
        return new JsonSlice(bytes, start, at - start);
    }

    private static boolean isSpace(byte b) {
        return (b & 0xff) <= ' ';
    }
}
