package dev.penstock.storage.codec;

import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import dev.penstock.storage.model.TimerProgress;

/** Codec of what a timer adds to a definition of documents and to its progress. */
final class TimerCodec {
    /** In the flags of a tree or a progress, this bit says that the part of a timer follows, which has feature level 8. */
    private static final int TIMER = 4;

    /** This bit says that the part ends with the fields of feature level 9. */
    private static final int EXTENDED = 8;

    static final int FLAGS = TIMER | EXTENDED;

    /** The switches of a control. The second one has feature level 11, and the third one 12. */
    private static final int PAUSED = 1;

    private static final int SKIPS_LATE = 2;
    private static final int LIMIT_CHOSEN = 4;

    private TimerCodec() {}

    static int flags(Timer timer) {
        return timer.control().equals(TimerControl.NONE) ? TIMER : FLAGS;
    }

    static int flags(TimerProgress progress) {
        return progress.settled() == 0 && progress.held().equals(OverdueRows.NONE) && !progress.lacksIndex()
                ? TIMER
                : FLAGS;
    }

    static void write(ByteWriter out, Timer timer) {
        write(out, timer.settings());
        out.i64(timer.sinceMicros());
        if (flags(timer) != TIMER) {
            TimerControl control = timer.control();
            out.varint(control.maxOverdueMillis())
                    .u8((control.paused() ? PAUSED : 0)
                            | (control.skipsLate() ? SKIPS_LATE : 0)
                            | (control.isLimitChosen() ? LIMIT_CHOSEN : 0));
            out.varint(control.round()).varint(control.dismissedBelow());
        }
    }

    private static void write(ByteWriter out, Timer.Settings settings) {
        out.text(settings.column())
                .zigzag(settings.offsetMillis())
                .text(settings.timeZone())
                .flag(settings.firesOverdue());
    }

    static void write(ByteWriter out, TimerProgress progress) {
        TimerProgress.Basis basis = progress.basis();
        TimerProgress.Silence silence = progress.silence();
        out.i64(progress.horizon()).i64(progress.wallMillis()).i64(basis.since());
        out.i64(basis.keyNames()).i64(basis.keyIds()).i64(basis.timeType());
        out.i64(silence.overdue()).i64(silence.rekeyed()).i64(silence.retyped());
        if (flags(progress) != TIMER) {
            OverdueRows held = progress.held();
            out.i64(progress.settled()).varint(held.round()).varint(held.count());
            ModelCodec.writeTexts(out, held.keys()).varint(held.fired()).flag(progress.lacksIndex());
        }
    }

    static Timer readTimer(ByteReader in, int flags) {
        return new Timer(readSettings(in), in.i64(), (flags & EXTENDED) == 0 ? TimerControl.NONE : readControl(in));
    }

    private static TimerControl readControl(ByteReader in) {
        long limitMillis = in.varint();
        int switches = in.u8();
        if ((switches & ~(PAUSED | SKIPS_LATE | LIMIT_CHOSEN)) != 0) {
            throw new UnknownFormatException("the switches of a timer", switches, "0 to 7");
        }
        return new TimerControl(
                limitMillis,
                (switches & PAUSED) != 0,
                in.varint(),
                in.varint(),
                (switches & SKIPS_LATE) != 0,
                (switches & LIMIT_CHOSEN) != 0);
    }

    private static Timer.Settings readSettings(ByteReader in) {
        return new Timer.Settings(in.text(), in.zigzag(), in.text(), in.flag("fires overdue rows"));
    }

    static TimerProgress readProgress(ByteReader in, int flags) {
        boolean isExtended = (flags & EXTENDED) != 0;
        return new TimerProgress(
                in.i64(),
                in.i64(),
                new TimerProgress.Basis(in.i64(), in.i64(), in.i64(), in.i64()),
                new TimerProgress.Silence(in.i64(), in.i64(), in.i64()),
                isExtended ? in.i64() : 0,
                isExtended
                        ? new OverdueRows(in.varint(), in.varint(), ModelCodec.readTexts(in), in.varint())
                        : OverdueRows.NONE,
                isExtended && in.flag("lacks an index"));
    }
}
