package dev.penstock.storage.json;

import java.util.Arrays;

/**
 * Growing buffer of JSON text in UTF-8, reused for each event. One thread.
 *
 * <p>Refuses to grow beyond the limit of one event, so that a row of any size needs bounded memory.
 */
public final class JsonBytes {

    private static final byte[] HEX = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'};
    private static final byte[] REPLACEMENT = {(byte) 0xef, (byte) 0xbf, (byte) 0xbd};

    /** Character after the backslash for an ASCII byte; 0 = no escape, 'u' = hexadecimal. */
    private static final byte[] ESCAPES = new byte[128];

    static {
        Arrays.fill(ESCAPES, 0, 0x20, (byte) 'u');
        ESCAPES['\b'] = 'b';
        ESCAPES['\f'] = 'f';
        ESCAPES['\n'] = 'n';
        ESCAPES['\r'] = 'r';
        ESCAPES['\t'] = 't';
        ESCAPES['"'] = '"';
        ESCAPES['\\'] = '\\';
    }

    private final int limitBytes;
    private byte[] bytes = new byte[1024];
    private int length;
    private int largest;
    private long asText;
    private boolean notesBounds;

    public JsonBytes(int limitBytes) {
        this.limitBytes = limitBytes;
    }

    public int length() {
        return length;
    }

    public int limitBytes() {
        return limitBytes;
    }

    /** Size of the largest rendered event. */
    public int largestBytes() {
        return Math.max(largest, length);
    }

    /** Fails before the limit would be exceeded. */
    public void require(long count) throws EventTooLargeException {
        if (length + count > limitBytes) {
            throw new EventTooLargeException(limitBytes);
        }
    }

    /** Buffer, which the next event overwrites: callers must not retain it. */
    public byte[] bytes() {
        return bytes;
    }

    public void clear() {
        largest = largestBytes();
        length = 0;
    }

    public void truncate(int to) {
        length = to;
    }

    public byte[] copy(int from, int to) {
        return Arrays.copyOfRange(bytes, from, to);
    }

    /**
     * Number of values written as strings because they did not parse as their type, or that had bytes which are no
     * UTF-8.
     */
    public long valuesAsText() {
        return asText;
    }

    /** Returns whether the arrays of the present value get their {@link ArrayBounds}. */
    public boolean notesBounds() {
        return notesBounds;
    }

    public void noteBounds(boolean notes) {
        notesBounds = notes;
    }

    public void countAsText() {
        asText++;
    }

    public void write(char ascii) throws EventTooLargeException {
        need(1);
        bytes[length++] = (byte) ascii;
    }

    public void raw(byte[] source) throws EventTooLargeException {
        raw(source, 0, source.length);
    }

    public void raw(byte[] source, int from, int to) throws EventTooLargeException {
        need(to - from);
        System.arraycopy(source, from, bytes, length, to - from);
        length += to - from;
    }

    /** Writes a JSON string. Bytes that are no UTF-8 (a SQL_ASCII database) become U+FFFD. */
    public void string(byte[] source, int from, int to) throws EventTooLargeException {
        need((long) to - from + 2);
        bytes[length++] = '"';
        boolean exact = true;
        int at = Utf8.endOfPlainAscii(source, from, to);
        raw(source, from, at);
        while (at < to) {
            int end = Utf8.endOfValid(source, at, to);
            escape(source, at, end);
            if (end < to) {
                raw(REPLACEMENT);
                exact = false;
            }
            at = end + 1;
        }
        write('"');
        if (!exact) {
            asText++;
        }
    }

    private void escape(byte[] source, int from, int to) throws EventTooLargeException {
        for (int at = escapeByEights(source, from, to); at < to; at = escapeByEights(source, at + 1, to)) {
            byte b = source[at];
            if (b >= 0 && ESCAPES[b] != 0) {
                escape(b);
            } else {
                need(1);
                bytes[length++] = b;
            }
        }
    }

    /** Returns where it has stopped: near the end of the text or of the buffer, or at an escape of six characters. */
    private int escapeByEights(byte[] source, int from, int to) {
        byte[] out = bytes;
        int room = Math.min(out.length, limitBytes) - Long.BYTES;
        int written = length;
        int at = from;
        while (at <= to - Long.BYTES && written < room) {
            long eight = EightBytes.get(source, at);
            EightBytes.put(out, written, eight);
            long marks = EightBytes.escaped(eight);
            if (marks == 0) {
                at += Long.BYTES;
                written += Long.BYTES;
                continue;
            }
            at += EightBytes.before(marks);
            written += EightBytes.before(marks);
            byte letter = ESCAPES[source[at]];
            if (letter == 'u') {
                break;
            }
            out[written++] = '\\';
            out[written++] = letter;
            at++;
        }
        length = written;
        return at;
    }

    private void escape(byte b) throws EventTooLargeException {
        need(6);
        bytes[length++] = '\\';
        bytes[length++] = ESCAPES[b];
        if (ESCAPES[b] == 'u') {
            bytes[length++] = '0';
            bytes[length++] = '0';
            bytes[length++] = HEX[b >> 4];
            bytes[length++] = HEX[b & 0xf];
        }
    }

    private void need(long count) throws EventTooLargeException {
        long wanted = length + count;
        if (wanted > bytes.length) {
            require(count);
            bytes = Arrays.copyOf(bytes, (int) Math.min(limitBytes, Math.max(wanted, bytes.length * 2L)));
        }
    }
}
