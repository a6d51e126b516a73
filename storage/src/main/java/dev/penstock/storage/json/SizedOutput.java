package dev.penstock.storage.json;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the bytes that a writer makes, or only counts them. A writer runs twice, so that its result is allocated once and at
 * its exact size, where a growing buffer would take up to three times as much. For one thread.
 */
public final class SizedOutput {

    private final byte @Nullable [] bytes;
    private long position;

    /** Writes into the array from this index on. Without an array it only counts. */
    public SizedOutput(byte @Nullable [] bytes, int position) {
        this.bytes = bytes;
        this.position = position;
    }

    public static long lengthOf(Consumer<SizedOutput> writer) {
        SizedOutput counter = new SizedOutput(null, 0);
        writer.accept(counter);
        return counter.position;
    }

    public static byte[] bytesOf(Consumer<SizedOutput> writer) {
        byte[] bytes = new byte[Math.toIntExact(lengthOf(writer))];
        writer.accept(new SizedOutput(bytes, 0));
        return bytes;
    }

    public long position() {
        return position;
    }

    public void write(int oneByte) {
        if (bytes != null) {
            bytes[(int) position] = (byte) oneByte;
        }
        position++;
    }

    public void write(byte[] source, int from, int to) {
        if (bytes != null) {
            System.arraycopy(source, from, bytes, (int) position, to - from);
        }
        position += to - from;
    }

    public void write(JsonSlice json) {
        write(json.bytes(), json.from(), json.from() + json.length());
    }
}
