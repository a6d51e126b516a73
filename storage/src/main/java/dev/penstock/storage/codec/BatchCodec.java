package dev.penstock.storage.codec;

import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;

/**
 * Codec of batches, byte by byte in docs/internals/stored-format.md: a frame of fixed width, then header section, index block and
 * compressed bodies. Nothing that only apply knows, such as the base offset, is part of it: the replicator's bytes are
 * stored unchanged. Stateless.
 *
 * <p>{@link #header} and {@link #columns} trust no length but do not check the checksum; {@link #verify},
 * {@link #decode} and {@link #bodies} do.
 */
public final class BatchCodec {

    /**
     * Limit of a batch's uncompressed bodies: an event of 16 MiB fits twice over, and a forged length cannot exhaust
     * memory.
     */
    public static final int MAX_BODY_BYTES = 64 << 20;

    static final int VERSION = 1;
    static final int FRAME_BYTES = 28;

    private static final int MAGIC = 0x5042;
    private static final int CHECKSUM_AT = 4;
    private static final int COMPRESSION_MASK = 0b011;
    private static final int LAST_IN_TRANSACTION = 0b100;

    private BatchCodec() {}

    private record Frame(
            BodyCompression compression,
            boolean endsTransaction,
            int headerEnd,
            int indexEnd,
            int bodyBytes,
            int unpackedBytes,
            int events) {}

    public static byte[] encode(EventBatch batch) {
        if (batch.bodies().length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException(
                    "expected bodies of at most " + MAX_BODY_BYTES + " bytes, but they have " + batch.bodies().length);
        }
        BodyCompression.Packed packed = BodyCompression.pack(batch.bodies());
        ByteWriter out = new ByteWriter(FRAME_BYTES + 512 + batch.size() * 32 + packed.length());
        int flags = packed.compression().code() | (batch.header().endsTransaction() ? LAST_IN_TRANSACTION : 0);
        out.u16(MAGIC).u8(VERSION).u8(flags);
        for (int at = CHECKSUM_AT; at < FRAME_BYTES; at += Integer.BYTES) {
            out.i32(0);
        }
        BatchHeaderCodec.write(out, batch.header());
        int headerEnd = out.size();
        BatchIndexCodec.write(out, batch);
        int indexEnd = out.size();
        out.raw(packed.bytes(), 0, packed.length());
        out.setI32(8, headerEnd - FRAME_BYTES)
                .setI32(12, indexEnd - headerEnd)
                .setI32(16, packed.length())
                .setI32(20, batch.bodies().length)
                .setI32(24, batch.size());
        return out.withChecksum(CHECKSUM_AT);
    }

    public static BatchHeader header(byte[] bytes) {
        return header(bytes, frame(bytes));
    }

    /** Index block, read without the bodies. */
    public static EventBatch.Columns columns(byte[] bytes) {
        Frame frame = frame(bytes);
        return columns(bytes, frame, header(bytes, frame));
    }

    public static EventBatch decode(byte[] bytes) {
        Verified verified = verify(bytes);
        return new EventBatch(verified.header(), verified.columns(), unpack(bytes, verified.columns()));
    }

    /** The bodies, for a reader that has the batch's {@link #columns} already. */
    public static byte[] bodies(byte[] bytes, EventBatch.Columns columns) {
        Checksums.check("batch", bytes, CHECKSUM_AT);
        return unpack(bytes, columns);
    }

    private static byte[] unpack(byte[] bytes, EventBatch.Columns columns) {
        Frame frame = frame(bytes);
        byte[] bodies = frame.compression().unpack(bytes, frame.indexEnd(), frame.bodyBytes(), frame.unpackedBytes());
        checkBodies(bodies, columns);
        return bodies;
    }

    /** Stored checksum; with the base offset it identifies a batch in the stream's chain. */
    public static int checksum(byte[] bytes) {
        return new ByteReader("batch frame", bytes, CHECKSUM_AT, Math.max(CHECKSUM_AT, bytes.length)).i32();
    }

    /**
     * Checks checksum, header and index block, not the compressed bodies. Apply calls it before it stores a batch.
     * Throws {@link StoredFormatException}.
     */
    public static Verified verify(byte[] bytes) {
        Frame frame = frame(bytes);
        Checksums.check("batch", bytes, CHECKSUM_AT);
        BatchHeader header = header(bytes, frame);
        return new Verified(header, columns(bytes, frame, header));
    }

    /** Checks only the checksum, which is enough for a batch that apply has verified. */
    public static void checkChecksum(byte[] bytes) {
        Checksums.check("batch", bytes, CHECKSUM_AT);
    }

    /** Verified batch without its bodies. */
    public record Verified(BatchHeader header, EventBatch.Columns columns) {}

    private static Frame frame(byte[] bytes) {
        ByteReader in = new ByteReader("batch frame", bytes);
        int magic = in.u16();
        if (magic != MAGIC) {
            throw in.failure("expected a batch to begin with 'PB', but got " + Integer.toHexString(magic));
        }
        int version = in.u8();
        if (version != VERSION) {
            throw new UnknownFormatException("batch format", version, "format " + VERSION);
        }
        int flags = in.u8();
        if ((flags & ~(COMPRESSION_MASK | LAST_IN_TRANSACTION)) != 0) {
            throw new UnknownFormatException("batch flag set", flags, "bits 0 to 2");
        }
        in.i32();
        long headerBytes = in.i32();
        long indexBytes = in.i32();
        int bodyBytes = in.i32();
        int unpackedBytes = in.i32();
        int events = in.i32();
        if (headerBytes < 0
                || indexBytes < 0
                || bodyBytes < 0
                || FRAME_BYTES + headerBytes + indexBytes + bodyBytes != bytes.length) {
            throw in.failure("expected sections that add up to " + bytes.length + " bytes");
        }
        if (unpackedBytes < 0 || unpackedBytes > MAX_BODY_BYTES) {
            throw in.failure("expected bodies of at most " + MAX_BODY_BYTES + " bytes, but got " + unpackedBytes);
        }
        if (events < 1 || events > indexBytes / BatchIndexCodec.MIN_ENTRY_BYTES) {
            throw in.failure("expected events that fit an index of " + indexBytes + " bytes, but got " + events);
        }
        int headerEnd = FRAME_BYTES + (int) headerBytes;
        return new Frame(
                BodyCompression.ofCode(flags & COMPRESSION_MASK),
                (flags & LAST_IN_TRANSACTION) != 0,
                headerEnd,
                headerEnd + (int) indexBytes,
                bodyBytes,
                unpackedBytes,
                events);
    }

    private static BatchHeader header(byte[] bytes, Frame frame) {
        ByteReader in = new ByteReader("batch header", bytes, FRAME_BYTES, frame.headerEnd());
        BatchHeader header = BatchHeaderCodec.read(in, frame.endsTransaction(), frame.events());
        in.finish();
        return header;
    }

    private static EventBatch.Columns columns(byte[] bytes, Frame frame, BatchHeader header) {
        ByteReader in = new ByteReader("batch index", bytes, frame.headerEnd(), frame.indexEnd());
        EventBatch.Columns columns = BatchIndexCodec.read(in, header);
        in.finish();
        int seen = columns.unpackedBytes();
        if (seen != frame.unpackedBytes()) {
            throw in.failure(
                    "expected bodies of " + frame.unpackedBytes() + " bytes, but the entries add up to " + seen);
        }
        return columns;
    }

    /**
     * Checks the four or five length-prefixed fragments of each body, so that {@link EventBatch#event} cannot fail
     * afterwards.
     */
    private static void checkBodies(byte[] bodies, EventBatch.Columns columns) {
        for (int i = 0; i < columns.actions().length; i++) {
            ByteReader in = new ByteReader("batch body", bodies, columns.bodyStart(i), columns.bodyStart(i + 1));
            for (int fragment = 0; fragment < EventBatch.FRAGMENTS; fragment++) {
                in.skip(in.i32());
            }
            if (in.remaining() > 0) {
                in.skip(in.i32());
            }
            in.finish();
        }
    }
}
