package dev.penstock.storage.model;

/**
 * Makes a timer of a definition of documents. A row's document is then sent once, when the row is due and fulfils the root's condition.
 *
 * @param sinceMicros when its table, condition and column were chosen, by the clock of Postgres. The rows that were due by then are overdue.
 */
public record Timer(Settings settings, long sinceMicros, TimerControl control) {
    public static final String SCHEMA = "timers";

    /** The column of a firing that has its due time. */
    public static final String DUE_AT = "_due_at";

    /**
     * What a user has chosen about when rows fire.
     *
     * @param offsetMillis from the time in the column to the due time
     * @param timeZone of a column with the type timestamp or date
     */
    public record Settings(String column, long offsetMillis, String timeZone, boolean firesOverdue) {
        public Settings withColumn(String name) {
            return new Settings(name, offsetMillis, timeZone, firesOverdue);
        }
    }

    public Timer(Settings settings, long sinceMicros) {
        this(settings, sinceMicros, TimerControl.NONE);
    }

    public String column() {
        return settings.column();
    }

    public Timer withColumn(String name) {
        return new Timer(settings.withColumn(name), sinceMicros, control);
    }

    public Timer withSince(long start) {
        return new Timer(settings, start, control);
    }

    public Timer with(TimerControl next) {
        return new Timer(settings, sinceMicros, next);
    }
}
