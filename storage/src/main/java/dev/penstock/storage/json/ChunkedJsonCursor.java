package dev.penstock.storage.json;

import java.io.ByteArrayOutputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Reads JSON that this node has made, from the pieces of a response. Skipping a value takes no memory, whereas Jackson
 * would copy each name and number in it. Not thread-safe.
 */
public final class ChunkedJsonCursor {

    private final Iterator<byte[]> pieces;
    private byte[] piece = {};
    private int at;

    public ChunkedJsonCursor(List<byte[]> pieces) {
        this.pieces = pieces.iterator();
    }

    /** Returns the first byte of the next name, value or closing bracket. */
    public int peek() {
        while (isSeparator(current())) {
            at++;
        }
        return current();
    }

    /** Moves past the bracket if it comes next. */
    public boolean take(char bracket) {
        boolean found = peek() == bracket;
        at += found ? 1 : 0;
        return found;
    }

    /** Returns the JSON of the next name or value. */
    public byte[] read() {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        pass(json::write);
        return json.toByteArray();
    }

    public void skip() {
        pass(unused -> {});
    }

    private void pass(IntConsumer out) {
        int first = peek();
        if (first != '"' && first != '{' && first != '[') {
            do {
                next(out);
            } while (!isSeparator(current()) && current() != '}' && current() != ']');
            return;
        }
        int depth = 0;
        do {
            switch (next(out)) {
                case '"' -> passRestOfString(out);
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                default -> {}
            }
        } while (depth > 0);
    }

    private void passRestOfString(IntConsumer out) {
        for (int b = next(out); b != '"'; b = next(out)) {
            if (b == '\\') {
                next(out);
            }
        }
    }

    private int next(IntConsumer out) {
        int b = current();
        at++;
        out.accept(b);
        return b;
    }

    private int current() {
        while (at == piece.length) {
            piece = pieces.next();
            at = 0;
        }
        return piece[at] & 0xff;
    }

    private static boolean isSeparator(int b) {
        return b <= ' ' || b == ',' || b == ':';
    }
}
