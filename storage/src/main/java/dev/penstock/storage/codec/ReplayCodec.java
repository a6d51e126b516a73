package dev.penstock.storage.codec;

import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;

/** Codec of a replay, and of the parts that its row shares with commands. Stateless. */
public final class ReplayCodec {

    /** These bits share a byte, which is a plain flag below feature level 12. */
    private static final int DRY_RUN = 1;

    private static final int HAS_FILTER = 2;

    private ReplayCodec() {}

    public static ByteWriter writeRequest(ByteWriter out, Replay.Request request) {
        ModelCodec.writeStart(out, request.start());
        ModelCodec.writeStart(out, request.until());
        boolean hasFilter = !request.filter().equals(EventFilter.ALL);
        out.text(request.archive())
                .u8(request.way().code())
                .u8((request.dryRun() ? DRY_RUN : 0) | (hasFilter ? HAS_FILTER : 0));
        if (hasFilter) {
            ModelCodec.writeFilter(out, request.filter());
        }
        return out;
    }

    public static Replay.Request readRequest(ByteReader in) {
        StartPosition start = ModelCodec.readStart(in);
        StartPosition until = ModelCodec.readStart(in);
        String archive = in.text();
        Replay.Way way = in.coded("way of a replay", Replay.Way.values());
        int flags = in.u8();
        if (flags > (DRY_RUN | HAS_FILTER)) {
            throw new UnknownFormatException("flags of a replay", flags, "0 to 3");
        }
        EventFilter filter = (flags & HAS_FILTER) == 0 ? EventFilter.ALL : ModelCodec.readFilter(in);
        return new Replay.Request(start, until, archive, way, (flags & DRY_RUN) != 0, filter);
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
