package dev.penstock.storage.codec;

import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerProgress;
import java.time.Duration;
import java.time.Instant;

/** Codec of what a timer adds to a definition of documents and to its progress. */
final class TimerCodec {
    private TimerCodec() {}

    static void write(ByteWriter out, Timer timer) {
        out.text(timer.column())
                .zigzag(timer.offset().toMillis())
                .text(timer.timeZone())
                .flag(timer.firesOverdue());
        writeTimes(out, timer.since());
    }

    static void write(ByteWriter out, TimerProgress progress) {
        TimerProgress.Basis basis = progress.basis();
        TimerProgress.Silence silence = progress.silence();
        writeTimes(out, progress.horizon());
        out.i64(progress.wallMillis());
        writeTimes(out, basis.since());
        out.i64(basis.keyNames()).i64(basis.keyIds()).i64(basis.timeType());
        writeTimes(out, silence.overdue(), silence.rekeyed(), silence.retyped());
    }

    static Timer readTimer(ByteReader in) {
        return new Timer(
                in.text(), Duration.ofMillis(in.zigzag()), in.text(), in.flag("fires overdue rows"), readTime(in));
    }

    static TimerProgress readProgress(ByteReader in) {
        return new TimerProgress(
                readTime(in),
                in.i64(),
                new TimerProgress.Basis(readTime(in), in.i64(), in.i64(), in.i64()),
                new TimerProgress.Silence(readTime(in), readTime(in), readTime(in)));
    }

    private static void writeTimes(ByteWriter out, Instant... times) {
        for (Instant time : times) {
            out.i64(time.equals(Instant.MIN) ? Long.MIN_VALUE : Timer.micros(time));
        }
    }

    private static Instant readTime(ByteReader in) {
        long micros = in.i64();
        return micros == Long.MIN_VALUE ? Instant.MIN : Timer.instant(micros);
    }
}
