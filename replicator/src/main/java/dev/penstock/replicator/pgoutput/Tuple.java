package dev.penstock.replicator.pgoutput;

import java.util.Arrays;
import java.util.Map;

/** Column values of one row image, as ranges of the message's bytes. Valid until somebody changes these bytes. */
public final class Tuple {

    static final int NULL = -1;
    static final int UNCHANGED = -2;

    /** The length of an omitted value is this minus its size. */
    static final int OMITTED = -3;

    private final byte[] bytes;
    /** Start and length of each column; a negative length is NULL, UNCHANGED, or that of an omitted value. */
    private final int[] ranges;

    Tuple(byte[] bytes, int[] ranges) {
        this.bytes = bytes;
        this.ranges = ranges;
    }

    /**
     * Tuple of values from another origin than a message.
     *
     * @param bytes callers must not change them afterwards
     * @param ranges start and length of each column; a length of -1 is NULL
     */
    public static Tuple of(byte[] bytes, int[] ranges) {
        return new Tuple(bytes, ranges.clone());
    }

    static Tuple read(WireReader in) throws MalformedMessageException {
        int count = in.u16("the number of columns");
        if (count > in.remaining()) {
            throw new MalformedMessageException(
                    "expected " + count + " columns, but only " + in.remaining() + " bytes are left");
        }
        int[] ranges = new int[2 * count];
        for (int i = 0; i < count; i++) {
            byte kind = in.u8("a column's kind");
            switch (kind) {
                case 'n' -> ranges[2 * i + 1] = NULL;
                case 'u' -> ranges[2 * i + 1] = UNCHANGED;
                case 't' -> {
                    int length = in.i32("a column's length");
                    ranges[2 * i] = in.skip(length, "a column's value");
                    ranges[2 * i + 1] = length;
                }
                default ->
                    throw new MalformedMessageException(
                            "expected a column of kind n, u or t, but got byte " + (kind & 0xff));
            }
        }
        return new Tuple(in.bytes(), ranges);
    }

    public int size() {
        return ranges.length / 2;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** True for SQL NULL; in a key tuple also for columns outside the key, which are not sent. */
    public boolean isNull(int column) {
        return ranges[2 * column + 1] == NULL;
    }

    /** True for an unchanged TOASTed value: not sent, and not null. */
    public boolean isUnchanged(int column) {
        return ranges[2 * column + 1] == UNCHANGED;
    }

    /** True for a value that was too large to be kept in memory, and of which only the size is known. */
    public boolean isOmitted(int column) {
        return ranges[2 * column + 1] <= OMITTED;
    }

    /** True if the bytes have the column's value. */
    public boolean hasText(int column) {
        return ranges[2 * column + 1] >= 0;
    }

    /** Returns the size of a value's text, also if it is omitted. */
    public int textBytes(int column) {
        return isOmitted(column) ? OMITTED - ranges[2 * column + 1] : end(column) - start(column);
    }

    public long textBytes() {
        long sum = 0;
        for (int i = 0; i < size(); i++) {
            sum += textBytes(i);
        }
        return sum;
    }

    public int start(int column) {
        return ranges[2 * column];
    }

    public int end(int column) {
        return ranges[2 * column] + Math.max(0, ranges[2 * column + 1]);
    }

    /** Same image; missing values come from an earlier image of the row. */
    public Tuple over(Tuple earlier) {
        int[] merged = ranges.clone();
        boolean taken = false;
        for (int i = 0; i < merged.length; i += 2) {
            if (merged[i + 1] == UNCHANGED && earlier.ranges[i + 1] != UNCHANGED) {
                merged[i] = bytes.length + earlier.ranges[i];
                merged[i + 1] = earlier.ranges[i + 1];
                taken = true;
            }
        }
        if (!taken) {
            return this;
        }
        byte[] both = Arrays.copyOf(bytes, bytes.length + earlier.bytes.length);
        System.arraycopy(earlier.bytes, 0, both, bytes.length, earlier.bytes.length);
        return new Tuple(both, merged);
    }

    /** Returns the image with only these columns. */
    Tuple only(int[] columns) {
        int[] kept = new int[2 * columns.length];
        for (int i = 0; i < columns.length; i++) {
            kept[2 * i] = ranges[2 * columns[i]];
            kept[2 * i + 1] = ranges[2 * columns[i] + 1];
        }
        return new Tuple(bytes, kept);
    }

    /** Same image with other texts in some columns. */
    Tuple with(Map<Integer, byte[]> texts) {
        int length = bytes.length;
        byte[] all = Arrays.copyOf(
                bytes,
                length + texts.values().stream().mapToInt(text -> text.length).sum());
        int[] merged = ranges.clone();
        for (Map.Entry<Integer, byte[]> column : texts.entrySet()) {
            byte[] text = column.getValue();
            System.arraycopy(text, 0, all, length, text.length);
            merged[2 * column.getKey()] = length;
            merged[2 * column.getKey() + 1] = text.length;
            length += text.length;
        }
        return new Tuple(all, merged);
    }

    /** True if the column is null in both, or is known to have the same text. */
    public boolean sameValue(int column, Tuple other) {
        int length = ranges[2 * column + 1];
        if (length != other.ranges[2 * column + 1] || isOmitted(column)) {
            return false;
        }
        return length <= 0
                || Arrays.equals(
                        bytes, start(column), end(column), other.bytes, other.start(column), other.end(column));
    }
}
