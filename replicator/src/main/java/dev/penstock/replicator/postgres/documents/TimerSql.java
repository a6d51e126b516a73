package dev.penstock.replicator.postgres.documents;

import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a timer, on the unqualified columns of its table. They compare the bare column with constants, so that an index serves them. Pure. */
record TimerSql(JoinedTable root, Timer.Settings timer, Optional<String> condition) {
    static final Set<String> TYPES = Set.of("timestamptz", "timestamp", "date");

    /** Its id is above all attribute numbers, and below those of joined tables. */
    static final TableColumn DUE_AT = new TableColumn(
            0xffff,
            Timer.DUE_AT,
            ColumnType.builtIn(1184, "timestamptz", "timestamp with time zone", -1),
            true,
            List.of(),
            TableColumn.OldRows.NULL);

    /** No clock is put forward or back by more. */
    private static final int LARGEST_SHIFT_HOURS = 3;

    String column() {
        return TableName.quoted(timer.column());
    }

    /** It is null for the infinities, for placeholders such as 0001-01-01, and wherever a sum could overflow. */
    String dueAt() {
        String instant = hasZone() ? column() : "cast(" + column() + " as timestamp)" + inZone();
        return "case when " + isOrdinary() + " then " + instant + " + interval '" + timer.offsetMillis() / 3_600_000
                + " hours " + timer.offsetMillis() % 3_600_000 + " milliseconds' end";
    }

    String isPending() {
        return condition.map(where -> where + " and ").orElse("") + isOrdinary();
    }

    private String isOrdinary() {
        return column() + " >= '1000-01-01' and " + column() + " < '9000-01-01'";
    }

    String isDueBy(Instant time) {
        return isPending() + " and " + compared("<=", "greatest", time);
    }

    String isDueAfter(Instant time) {
        return compared(">", "least", time);
    }

    /** Local times are out of order around a change of the clocks, so their bound is the widest one that a nearby offset gives. */
    private String compared(String operator, String widest, Instant due) {
        Instant time = due.minusMillis(timer.offsetMillis());
        if (hasZone()) {
            return column() + " " + operator + " " + literal(time);
        }
        String bounds = Stream.of(-LARGEST_SHIFT_HOURS, LARGEST_SHIFT_HOURS)
                .map(hours ->
                        literal(time.plus(Duration.ofHours(hours))) + inZone() + " - interval '" + hours + " hours'")
                .collect(Collectors.joining(", "));
        return "%1$s %2$s %3$s(%4$s) and %5$s %2$s %6$s"
                .formatted(column(), operator, widest, bounds, Timer.DUE_AT, literal(due));
    }

    private boolean hasZone() {
        return root.column(timer.column()).type().name().equals("timestamptz");
    }

    private String inZone() {
        return " at time zone " + Queries.literal(timer.timeZone());
    }

    private static String literal(Instant time) {
        return "timestamptz '" + time + "'";
    }

    static String micros(String time) {
        return "cast(extract(epoch from " + time + ") * 1000000 as bigint)";
    }
}
