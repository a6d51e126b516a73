package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.Lsn;

/** Bodies of the commands of sources. Stateless. */
final class SourceCodec {

    private SourceCodec() {}

    static void writeIntent(ByteWriter out, Command.SourceIntent c) {
        out.text(c.source()).text(c.database()).text(c.slot()).text(c.publication());
    }

    static Command.SourceIntent readIntent(ByteReader in) {
        return new Command.SourceIntent(in.text(), in.text(), in.text(), in.text());
    }

    static void writeReady(ByteWriter out, Command.SourceReady c) {
        out.zigzag(c.streamId())
                .text(c.systemId())
                .zigzag(c.timeline())
                .i64(c.consistentPoint().value());
    }

    static Command.SourceReady readReady(ByteReader in) {
        return new Command.SourceReady(in.integer(), in.text(), in.integer(), new Lsn(in.i64()));
    }

    static void writeBound(ByteWriter out, Command.SourceBound c) {
        ModelCodec.writePosition(out.zigzag(c.streamId()), c.previous())
                .i64(c.bound().value());
    }

    static Command.SourceBound readBound(ByteReader in) {
        return new Command.SourceBound(in.integer(), ModelCodec.readPosition(in), new Lsn(in.i64()));
    }

    static void writeStop(ByteWriter out, Command.StopSource c) {
        ModelCodec.writePosition(out.zigzag(c.streamId()), c.previous())
                .text(c.reason())
                .raw(c.gapBatch());
    }

    static Command.StopSource readStop(ByteReader in) {
        return new Command.StopSource(in.integer(), ModelCodec.readPosition(in), in.text(), in.rest());
    }

    static void writeResume(ByteWriter out, Command.ResumeSource c) {
        ModelCodec.writePosition(out.zigzag(c.streamId()), c.previous())
                .zigzag(c.epoch())
                .text(c.slot())
                .text(c.systemId())
                .zigzag(c.timeline())
                .i64(c.consistentPoint().value());
    }

    static Command.ResumeSource readResume(ByteReader in) {
        return new Command.ResumeSource(
                in.integer(),
                ModelCodec.readPosition(in),
                in.integer(),
                in.text(),
                in.text(),
                in.integer(),
                new Lsn(in.i64()));
    }

    static void writeTimeline(ByteWriter out, Command.SourceTimeline c) {
        ModelCodec.writePosition(out.zigzag(c.streamId()), c.previous()).zigzag(c.timeline());
    }

    static Command.SourceTimeline readTimeline(ByteReader in) {
        return new Command.SourceTimeline(in.integer(), ModelCodec.readPosition(in), in.integer());
    }

    static void writePut(ByteWriter out, Command.PutSource c) {
        ModelCodec.writeSetup(out.text(c.source()), c.setup());
    }

    static Command.PutSource readPut(ByteReader in) {
        return new Command.PutSource(in.text(), ModelCodec.readSetup(in));
    }

    static void writePause(ByteWriter out, Command.PauseSource c) {
        out.text(c.source()).flag(c.paused());
    }

    static Command.PauseSource readPause(ByteReader in) {
        return new Command.PauseSource(in.text(), in.flag("pause of a source"));
    }

    static void writeTables(ByteWriter out, Command.SourceTables c) {
        ModelCodec.writeTexts(out.zigzag(c.streamId()), c.tables());
    }

    static Command.SourceTables readTables(ByteReader in) {
        return new Command.SourceTables(in.integer(), ModelCodec.readTexts(in));
    }
}
