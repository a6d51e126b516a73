package dev.penstock.storage.codec;

import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerProgress;

/** Codec of what a timer adds to a definition of documents and to its progress. */
final class TimerCodec {
    private TimerCodec() {}

    static void write(ByteWriter out, Timer timer) {
        out.text(timer.column())
                .zigzag(timer.offsetMillis())
                .text(timer.timeZone())
                .flag(timer.firesOverdue())
                .i64(timer.sinceMicros());
    }

    static void write(ByteWriter out, TimerProgress progress) {
        TimerProgress.Basis basis = progress.basis();
        TimerProgress.Silence silence = progress.silence();
        out.i64(progress.horizon()).i64(progress.wallMillis()).i64(basis.since());
        out.i64(basis.keyNames()).i64(basis.keyIds()).i64(basis.timeType());
        out.i64(silence.overdue()).i64(silence.rekeyed()).i64(silence.retyped());
    }

    static Timer readTimer(ByteReader in) {
        return new Timer(in.text(), in.zigzag(), in.text(), in.flag("fires overdue rows"), in.i64());
    }

    static TimerProgress readProgress(ByteReader in) {
        return new TimerProgress(
                in.i64(),
                in.i64(),
                new TimerProgress.Basis(in.i64(), in.i64(), in.i64(), in.i64()),
                new TimerProgress.Silence(in.i64(), in.i64(), in.i64()));
    }
}
