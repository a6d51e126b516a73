package dev.penstock.storage.codec;

import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Replay;

/** Codec of a replay, and of the parts that its row shares with commands. Stateless. */
public final class ReplayCodec {

    private ReplayCodec() {}

    public static ByteWriter writeRequest(ByteWriter out, Replay.Request request) {
        ModelCodec.writeStart(out, request.start());
        ModelCodec.writeStart(out, request.until());
        return out.text(request.archive()).u8(request.way().code()).flag(request.dryRun());
    }

    public static Replay.Request readRequest(ByteReader in) {
        return new Replay.Request(
                ModelCodec.readStart(in),
                ModelCodec.readStart(in),
                in.text(),
                in.coded("way of a replay", Replay.Way.values()),
                in.flag("dry run"));
    }

    public static ByteWriter writeStatus(ByteWriter out, Replay.Status status) {
        return out.u8(status.state().code())
                .text(status.errorCode())
                .text(status.failure().sentence())
                .text(status.failure().whole());
    }

    public static Replay.Status readStatus(ByteReader in) {
        return new Replay.Status(
                in.coded("state of a replay", Replay.State.values()),
                in.text(),
                new Failure(Failure.Code.OTHER, in.text(), in.text()));
    }

    public static void write(ByteWriter out, Replay replay) {
        Replay.Range range = replay.range();
        Replay.Progress progress = replay.progress();
        writeRequest(out.zigzag(replay.id()), replay.request())
                .zigzag(replay.startedWallMillis())
                .zigzag(range.from())
                .zigzag(range.to())
                .zigzag(range.logFrom())
                .zigzag(range.filledStreamId())
                .zigzag(range.events())
                .zigzag(range.changedRows())
                .zigzag(progress.next())
                .zigzag(progress.lowest())
                .zigzag(progress.sent())
                .zigzag(progress.settled())
                .zigzag(progress.fence())
                .zigzag(progress.holdUntilMillis());
        writeStatus(out, replay.status());
    }

    public static Replay read(ByteReader in, int groupId) {
        return new Replay(
                in.zigzag(),
                groupId,
                readRequest(in),
                in.zigzag(),
                new Replay.Range(in.zigzag(), in.zigzag(), in.zigzag(), in.integer(), in.zigzag(), in.zigzag()),
                new Replay.Progress(in.zigzag(), in.zigzag(), in.zigzag(), in.zigzag(), in.zigzag(), in.zigzag()),
                readStatus(in));
    }
}
