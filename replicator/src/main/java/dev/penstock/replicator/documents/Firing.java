package dev.penstock.replicator.documents;

import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.SentDocument;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import dev.penstock.storage.model.TimerProgress;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What a timer does with a row that is due. Pure.
 *
 * @param isAlarming whether it is sent only because the timer has no limit for overdue rows
 * @param state to store for the row. Its digest is the time in the column, so that another offset repeats no firing. Its record is empty if the
 *     row has fired, one byte if it was left out as overdue, and the number of the round if it is held back. A row that never fires has
 *     the round -1, which counts as dismissed.
 */
record Firing(boolean isSent, boolean isAlarming, SentDocument state) {
    private static final long QUARTER_HOUR_MICROS = 900_000_000;
    private static final long ALARMING_MILLIS = TimeUnit.DAYS.toMillis(OverdueRows.ALARMING_DAYS);
    private static final byte[] FIRED = {};
    private static final byte[] LEFT_OUT = {0};
    private static final byte[] DISMISSED =
            ByteBuffer.allocate(Long.BYTES).putLong(-1).array();

    /** @param isBuilding whether all due rows are being read, which is how a decision to fire the held ones reaches them */
    static Firing of(
            long dueMicros, @Nullable SentDocument was, Timer timer, TimerProgress progress, boolean isBuilding) {
        long time = dueMicros - timer.settings().offsetMillis() * 1_000;
        Row row =
                new Row(dueMicros, was != null && isCutOff(was.digest(), time) ? was.digest() : time, timer, progress);
        if (was != null
                && (was.digest() == row.time
                        || (dueMicros <= progress.silence().retyped() && mayBeConverted(was.digest(), time)))) {
            return row.known(was, isBuilding);
        }
        if (dueMicros <= progress.silence().rekeyed()) {
            return row.recorded(DISMISSED);
        }
        return dueMicros <= progress.silence().overdue()
                ? row.overdue()
                : row.arrived(timer.control().skipsLate() ? row.recorded(DISMISSED) : row.held());
    }

    /** Returns whether the row has fired earlier for its present time. */
    boolean hasFired() {
        return !isSent && Arrays.equals(state.record(), FIRED);
    }

    static boolean isHeld(@Nullable SentDocument state, TimerControl control) {
        return state != null && state.record().length == Long.BYTES && round(state) == control.round();
    }

    private static long round(SentDocument held) {
        return ByteBuffer.wrap(held.record()).getLong();
    }

    private record Row(long dueMicros, long time, Timer timer, TimerProgress progress) {
        Firing known(SentDocument was, boolean isBuilding) {
            if (Arrays.equals(was.record(), LEFT_OUT)) {
                return overdue();
            }
            if (Arrays.equals(was.record(), FIRED)) {
                return recorded(FIRED);
            }
            if (round(was) < timer.control().dismissedBelow()) {
                return recorded(DISMISSED);
            }
            if (isHeld(was, timer.control())) {
                return held();
            }
            return isBuilding ? sent() : arrived(held());
        }

        Firing overdue() {
            return timer.settings().firesOverdue() ? sent() : recorded(LEFT_OUT);
        }

        Firing arrived(Firing ifLate) {
            long overdueMillis = progress.settled() == 0 ? 0 : (progress.settled() - dueMicros) / 1_000;
            long limitMillis = timer.control().maxOverdueMillis();
            if (limitMillis == 0) {
                return new Firing(true, overdueMillis > ALARMING_MILLIS, sent().state());
            }
            return overdueMillis > limitMillis ? ifLate : sent();
        }

        Firing held() {
            return recorded(ByteBuffer.allocate(Long.BYTES)
                    .putLong(timer.control().round())
                    .array());
        }

        Firing sent() {
            return new Firing(true, false, new SentDocument(time, FIRED));
        }

        Firing recorded(byte[] record) {
            return new Firing(false, false, new SentDocument(time, record));
        }
    }

    /** JavaScript writes a time back in whole milliseconds, a form of Django in seconds, and a field of a browser in minutes. */
    private static boolean isCutOff(long from, long to) {
        return LongStream.of(1_000, 1_000_000, 60_000_000).anyMatch(unit -> to == from - Math.floorMod(from, unit));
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
