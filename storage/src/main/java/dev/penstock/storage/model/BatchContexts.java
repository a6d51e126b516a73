package dev.penstock.storage.model;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the distinct contexts of a batch that is being built. One thread, one use. */
final class BatchContexts {

    private final ContextColumn.Builder column = new ContextColumn.Builder();
    private final Map<ByteBuffer, Integer> numbers = new LinkedHashMap<>();

    /** The changes of a transaction share one array, which is therefore looked up only once. */
    private byte[] last = ChangeEvent.ABSENT;

    private int lastNumber;

    void add(int event, byte[] context) {
        if (context.length == 0) {
            return;
        }
        if (context != last) {
            lastNumber = numbers.computeIfAbsent(ByteBuffer.wrap(context), added -> column.define(context.length));
            last = context;
        }
        column.assign(event, lastNumber);
    }

    int bytes() {
        return column.bytes();
    }

    ContextColumn column() {
        return column.build();
    }

    /** Returns the first {@code length} bytes of the bodies, followed by the contexts. */
    byte[] after(byte[] bodies, int length) {
        byte[] all = Arrays.copyOf(bodies, length + bytes());
        ByteBuffer rest = ByteBuffer.wrap(all, length, bytes());
        numbers.keySet().forEach(context -> rest.put(context.duplicate()));
        return all;
    }
}
