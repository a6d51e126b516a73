package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;

/** Bodies of the commands of backfills. Stateless. */
final class BackfillCodec {

    private BackfillCodec() {}

    static void writeChunk(ByteWriter out, BackfillCommand.BackfillChunk c) {
        out.zigzag(c.streamId())
                .zigzag(c.id())
                .zigzag(c.chunk())
                .sized(c.cursor())
                .zigzag(c.rows())
                .zigzag(c.estimate())
                .flag(c.last())
                .raw(c.batch());
    }

    static BackfillCommand.BackfillChunk readChunk(ByteReader in) {
        return new BackfillCommand.BackfillChunk(
                in.integer(),
                in.zigzag(),
                in.zigzag(),
                in.sized(),
                in.zigzag(),
                in.zigzag(),
                in.flag("end of a backfill"),
                in.rest());
    }

    static void writeStart(ByteWriter out, BackfillCommand.BackfillForGroup c) {
        ModelCodec.writeTexts(out.zigzag(c.groupId()), c.tables())
                .text(c.where())
                .zigzag(c.rowsPerSecond())
                .flag(c.once());
    }

    static BackfillCommand.BackfillForGroup readStart(ByteReader in) {
        return new BackfillCommand.BackfillForGroup(
                in.integer(), ModelCodec.readTexts(in), in.text(), in.integer(), in.flag("once"));
    }
}
