package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.codec.TableVersionCodec;

/** Codec of the commands that fill streams. */
final class FillCodec {

    private static final int MIN_VERSION_BYTES = 32;

    private FillCodec() {}

    static void writeBegin(ByteWriter out, FillCommand.BeginFill c) {
        ModelCodec.writeNumbering(out.text(c.stream()), c.numbering());
        ModelCodec.writeFill(out.i64(c.earlierMicros()), c.fill());
    }

    static FillCommand.BeginFill readBegin(ByteReader in) {
        return new FillCommand.BeginFill(in.text(), ModelCodec.readNumbering(in), in.i64(), ModelCodec.readFill(in));
    }

    static void writeAppend(ByteWriter out, FillCommand.AppendFilled c) {
        out.zigzag(c.streamId()).zigzag(c.offset()).varint(c.versions().size());
        c.versions().forEach(version -> TableVersionCodec.writeArchived(out, version));
        out.rising(c.duplicates(), 0).raw(c.batch());
    }

    static FillCommand.AppendFilled readAppend(ByteReader in) {
        return new FillCommand.AppendFilled(
                in.integer(),
                in.zigzag(),
                in.list("versions", MIN_VERSION_BYTES, () -> TableVersionCodec.readArchived(in)),
                in.rising(0),
                in.rest());
    }
}
