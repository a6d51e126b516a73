package dev.penstock.storage.codec;

import dev.penstock.storage.model.SentDocument;
import java.util.LinkedHashMap;
import java.util.Map;

/** The bytes of a page of sent documents, by their keys. They are compressed as the bodies of a batch are, and an empty page has none. */
public final class SentPageCodec {
    private static final String NAME = "page of sent documents";

    private SentPageCodec() {}

    public static byte[] encode(Map<String, SentDocument> page) {
        if (page.isEmpty()) {
            return new byte[0];
        }
        ByteWriter out = new ByteWriter(8 << 10);
        page.forEach((key, sent) -> out.text(key).i64(sent.digest()).sized(sent.record()));
        byte[] plain = out.toBytes();
        BodyCompression.Packed packed = BodyCompression.pack(plain);
        return new ByteWriter(packed.length() + 6)
                .u8(packed.compression().code())
                .varint(plain.length)
                .raw(packed.bytes(), 0, packed.length())
                .toBytes();
    }

    public static Map<String, SentDocument> decode(byte[] packed) {
        Map<String, SentDocument> page = new LinkedHashMap<>();
        if (packed.length > 0) {
            ByteReader head = new ByteReader(NAME, packed);
            BodyCompression compression = BodyCompression.ofCode(head.u8());
            int length = head.bounded("a length", 64 << 20);
            ByteReader in = new ByteReader(NAME, compression.unpack(packed, head.position(), head.remaining(), length));
            while (in.remaining() > 0) {
                page.put(in.text(), new SentDocument(in.i64(), in.sized()));
            }
        }
        return page;
    }
}
