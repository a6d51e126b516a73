package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;

/** Bodies of the commands for disk shares. Stateless. */
final class RetentionCodec {

    private static final int LEAST_UNMATCHED_BYTES = 4;

    private RetentionCodec() {}

    static void writeWithShare(ByteWriter out, RetentionCommand.SetRetentionWithShare c) {
        ModelCodec.writeRetention(out.zigzag(c.set().streamId()), c.set().retention());
        out.zigzag(c.percent());
    }

    static RetentionCommand.SetRetentionWithShare readWithShare(ByteReader in) {
        return new RetentionCommand.SetRetentionWithShare(
                new RetentionCommand.SetRetention(in.integer(), ModelCodec.readRetention(in)), in.integer());
    }

    static void writeDefault(ByteWriter out, RetentionCommand.SetDefaultDiskShare c) {
        out.zigzag(c.percent()).flag(c.newCluster());
    }

    static RetentionCommand.SetDefaultDiskShare readDefault(ByteReader in) {
        return new RetentionCommand.SetDefaultDiskShare(in.integer(), in.flag("new cluster"));
    }

    static void writeTrim(ByteWriter out, RetentionCommand.TrimAcknowledged c) {
        out.zigzag(c.streamId()).zigzag(c.to()).varint(c.unmatched().size());
        for (RetentionCommand.Unmatched group : c.unmatched()) {
            out.zigzag(group.groupId())
                    .zigzag(group.generation())
                    .zigzag(group.planVersion())
                    .zigzag(group.readPosition());
        }
    }

    static RetentionCommand.TrimAcknowledged readTrim(ByteReader in) {
        return new RetentionCommand.TrimAcknowledged(
                in.integer(),
                in.zigzag(),
                in.list(
                        "groups",
                        LEAST_UNMATCHED_BYTES,
                        () -> new RetentionCommand.Unmatched(in.integer(), in.zigzag(), in.zigzag(), in.zigzag())));
    }
}
