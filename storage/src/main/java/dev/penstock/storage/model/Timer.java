package dev.penstock.storage.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Makes a timer of a definition of documents. A row's document is then sent once, when the row is due and fulfils the root's condition.
 *
 * @param offset from the time in the column to the due time
 * @param timeZone of a column with the type timestamp or date
 * @param since when its table, condition and column were chosen, by the clock of Postgres. The rows that were due by then are overdue.
 */
public record Timer(String column, Duration offset, String timeZone, boolean firesOverdue, Instant since) {
    public static final String SCHEMA = "timers";
    public static final int FEATURE_LEVEL = 8;

    /** The column of a firing that has its due time. */
    public static final String DUE_AT = "_due_at";

    public Timer withColumn(String name) {
        return new Timer(name, offset, timeZone, firesOverdue, since);
    }

    public Timer withSince(Instant start) {
        return new Timer(column, offset, timeZone, firesOverdue, start);
    }

    public static long micros(Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
