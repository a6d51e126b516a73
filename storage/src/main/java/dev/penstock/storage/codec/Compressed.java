package dev.penstock.storage.codec;

/** Compresses a value that stands alone, as the bodies of a batch are compressed. No bytes stay no bytes. Stateless. */
public final class Compressed {
    private Compressed() {}

    public static byte[] pack(byte[] value) {
        if (value.length == 0) {
            return value;
        }
        BodyCompression.Packed packed = BodyCompression.pack(value);
        return new ByteWriter(packed.length() + 6)
                .u8(packed.compression().code())
                .varint(value.length)
                .raw(packed.bytes(), 0, packed.length())
                .toBytes();
    }

    public static byte[] unpack(byte[] packed) {
        if (packed.length == 0) {
            return packed;
        }
        ByteReader in = new ByteReader("compressed value", packed);
        BodyCompression compression = BodyCompression.ofCode(in.u8());
        int length = in.bounded("a length", 64 << 20);
        return compression.unpack(packed, in.position(), in.remaining(), length);
    }
}
