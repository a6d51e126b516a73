package dev.penstock.storage.json;

/** Walks through a JSON value in place. All methods throw {@link MalformedJsonException} where it is cut short. One use. */
public final class JsonCursor {

    private final byte[] bytes;
    private final int from;
    private final int to;
    private int at;

    public JsonCursor(JsonSlice json) {
        this.bytes = json.bytes();
        this.to = json.from() + json.length();
        this.at = json.from();
        this.from = position();
    }

    /** Returns the index of the next byte that is not white space. */
    public int position() {
        while (at < to && isSpace(bytes[at])) {
            at++;
        }
        if (at >= to) {
            throw new MalformedJsonException();
        }
        return at;
    }

    public byte peek() {
        return bytes[position()];
    }

    /** Moves into the object or array that comes next. */
    public JsonCursor enter() {
        at = position() + 1;
        return this;
    }

    /** Moves to the next member or element, or leaves the object or array and returns false. */
    public boolean advance() {
        byte next = peek();
        boolean ends = next == '}' || next == ']';
        at += ends || next == ',' ? 1 : 0;
        return !ends;
    }

    /** Reads the name of a member, and moves to its value. */
    public String name() {
        return writtenName().text();
    }

    JsonSlice writtenName() {
        int start = position();
        JsonScan.expect('"', bytes, start, to);
        at = JsonScan.endOfString(bytes, start + 1, to);
        JsonSlice name = since(start);
        JsonScan.expect(':', bytes, position(), to);
        at++;
        return name;
    }

    /** Skips the next value and returns it. */
    public JsonSlice value() {
        int start = position();
        at = start == from ? to : JsonScan.endOfValue(bytes, start, to);
        if (at == start) {
            throw new MalformedJsonException();
        }
        while (isSpace(bytes[at - 1])) {
            at--;
        }
        return since(start);
    }

    /** Returns what was read since an earlier {@link #position}. */
    public JsonSlice since(int start) {
        return new JsonSlice(bytes, start, at - start);
    }

    private static boolean isSpace(byte b) {
        return (b & 0xff) <= ' ';
    }

    /** Moves to the value of the next member if its name is written like this one, which it is only in ASCII without escapes. */
    public boolean skipName(String name) {
        int start = position() + 1;
        int end = start + name.length();
        if (end + 1 >= to || bytes[end] != '"' || bytes[end + 1] != ':') {
            return false;
        }
        for (int i = start; i < end; i++) {
            if (bytes[i] != name.charAt(i - start) || bytes[i] == '\\' || bytes[i] == '"') {
                return false;
            }
        }
        at = end + 2;
        return true;
    }
}
