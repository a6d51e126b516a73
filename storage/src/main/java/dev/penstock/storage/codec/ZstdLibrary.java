package dev.penstock.storage.codec;

import com.github.luben.zstd.util.Native;
import java.nio.file.Path;

/** Native library of zstd; one per process. */
public final class ZstdLibrary {

    private static final int SAMPLE_BYTES = 1 << 10;

    private ZstdLibrary() {}

    /**
     * Unpacks the library into {@code directory} and loads it. By itself zstd-jni does so with the first batch, and a batch that
     * comes while the disk is full would leave the process without zstd for good. A library that is loaded stays as it is.
     */
    public static void loadFrom(Path directory) {
        Native.load(directory.toFile());
        // The first call links all functions of the library, for which the first rows of a new leader would have to
        // wait.
        byte[] sample = new byte[SAMPLE_BYTES];
        BodyCompression.Packed packed = BodyCompression.pack(sample);
        packed.compression().unpack(packed.bytes(), 0, packed.length(), sample.length);
    }
}
