package dev.penstock.replicator.documents;

import dev.penstock.storage.model.SentDocument;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerProgress;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * What a timer does with a row that is due. Pure.
 *
 * @param state to store for the row. Its digest is the time in the column, so that another offset repeats no firing. Its record has one byte
 *     if the row was left out as overdue, and none otherwise.
 */
record Firing(boolean isSent, SentDocument state) {
    private static final long QUARTER_HOUR_MICROS = 900_000_000;

    static Firing of(long dueMicros, @Nullable SentDocument was, Timer timer, TimerProgress.Silence silence) {
        long time = dueMicros - timer.offsetMillis() * 1_000;
        boolean isKnown = was != null
                && (was.digest() == time || (dueMicros <= silence.retyped() && mayBeConverted(was.digest(), time)));
        boolean wasLeftOut = isKnown && was != null && was.record().length > 0;
        boolean hasFired = isKnown ? !wasLeftOut : dueMicros <= silence.rekeyed();
        boolean isLeftOut = !hasFired && !timer.firesOverdue() && (wasLeftOut || dueMicros <= silence.overdue());
        return new Firing(!hasFired && !isLeftOut, new SentDocument(time, new byte[isLeftOut ? 1 : 0]));
    }

    /** Another type or time zone moves a time by quarters of an hour, and rounds it to a unit that divides the result. */
    private static boolean mayBeConverted(long from, long to) {
        long unit = BigInteger.valueOf(to)
                .gcd(BigInteger.valueOf(QUARTER_HOUR_MICROS))
                .longValue();
        long rest = Math.floorMod(to - from, QUARTER_HOUR_MICROS);
        return Math.min(rest, QUARTER_HOUR_MICROS - rest) < unit;
    }
}
