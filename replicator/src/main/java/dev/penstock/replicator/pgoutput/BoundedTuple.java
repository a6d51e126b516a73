package dev.penstock.replicator.pgoutput;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects the values of a row of any size in bounded memory, because it omits the largest ones. One thread, one use. */
public final class BoundedTuple {

    /** The limit of the values that are kept. It is that of an event, which has no room for more. */
    public static final int MAX_BYTES = 16 << 20;

    private static final byte[] NOTHING = {};

    private final List<byte[]> values = new ArrayList<>();

    /** As in {@link Tuple}. */
    private final List<Integer> lengths = new ArrayList<>();

    private long keptBytes;

    public void addNull() {
        add(NOTHING, Tuple.NULL);
    }

    void addUnchanged() {
        add(NOTHING, Tuple.UNCHANGED);
    }

    public void addOmitted(int bytes) {
        add(NOTHING, Tuple.OMITTED - bytes);
    }

    public void add(byte[] value) {
        add(value, value.length);
        keptBytes += value.length;
        while (keptBytes > MAX_BYTES) {
            int bytes = Collections.max(lengths);
            int largest = lengths.lastIndexOf(bytes);
            values.set(largest, NOTHING);
            lengths.set(largest, Tuple.OMITTED - bytes);
            keptBytes -= bytes;
        }
    }

    private void add(byte[] value, int length) {
        values.add(value);
        lengths.add(length);
    }

    public Tuple build() {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(keptBytes));
        int[] ranges = new int[2 * values.size()];
        for (int i = 0; i < values.size(); i++) {
            ranges[2 * i] = bytes.position();
            ranges[2 * i + 1] = lengths.get(i);
            bytes.put(values.get(i));
        }
        return new Tuple(bytes.array(), ranges);
    }
}
