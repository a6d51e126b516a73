package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;

/** Body of a chunk of a backfill. Stateless. */
final class ChunkCodec {

    private ChunkCodec() {}

    static void write(ByteWriter out, BackfillCommand.BackfillChunk c) {
        out.zigzag(c.streamId())
                .zigzag(c.id())
                .zigzag(c.chunk())
                .sized(c.cursor())
                .zigzag(c.rows())
                .zigzag(c.estimate())
                .flag(c.last())
                .raw(c.batch());
    }

    static BackfillCommand.BackfillChunk read(ByteReader in) {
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
}
