package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.codec.TableVersionCodec;

/** Bodies of each {@link VersionCommand}. Stateless. */
final class VersionCodec {

    private VersionCodec() {}

    static void writeAppend(ByteWriter out, VersionCommand.AppendVersions c) {
        ModelCodec.writePosition(out.zigzag(c.streamId()), c.previous())
                .varint(c.versions().size());
        c.versions().forEach(version -> TableVersionCodec.write(out, version));
        out.raw(c.batch());
    }

    static VersionCommand.AppendVersions readAppend(ByteReader in) {
        return new VersionCommand.AppendVersions(
                in.integer(),
                ModelCodec.readPosition(in),
                in.list("versions", 32, () -> TableVersionCodec.read(in)),
                in.rest());
    }

    static void writeTrim(ByteWriter out, VersionCommand.TrimVersions c) {
        out.zigzag(c.streamId()).zigzag(c.revision()).varint(c.numbers().size());
        c.numbers().forEach(number -> out.zigzag(number));
    }

    static VersionCommand.TrimVersions readTrim(ByteReader in) {
        return new VersionCommand.TrimVersions(in.integer(), in.zigzag(), in.list("versions", 1, in::integer));
    }
}
