package dev.penstock.broker.features.verification;

import dev.penstock.broker.engine.settings.VerificationField.Request;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Decides which tables of a copy are reconciled next. A reconciliation is a repair that follows from their states, and is not stored. Pure. */
final class Reconciliations {
    /** A new leader repeats the work for at most this many tables. */
    private static final int MAX_TABLES = 100;

    private static final long UNFINISHED_PAUSE_MILLIS = 3_000;
    private static final long FIRST_PAUSE_MILLIS = 10_000;
    private static final long LONGEST_PAUSE_MILLIS = TimeUnit.DAYS.toMillis(1);

    private Reconciliations() {}

    static boolean isOne(Request request) {
        return request.number() == 0;
    }

    /** Returns the request for tables that have not been tried since they became stale. */
    static Optional<Request> fresh(CopyStatus copy, int rate) {
        return request(
                doubted(copy)
                        .filter(table -> table.getValue().setback().isEmpty())
                        .limit(MAX_TABLES),
                rate,
                copy);
    }

    /** Returns the request for another attempt. It has a single table, so that one which cannot be compared holds up no other. */
    static Optional<Request> retry(CopyStatus copy, int rate) {
        return request(
                doubted(copy)
                        .filter(table ->
                                retryMillis(table.getValue()) <= copy.now().wallMillis()
                                        && copy.plan().isReconcilable()
                                        && (copy.versionOf(table.getValue()).isPublished()
                                                || !table.getValue().former().isEmpty()))
                        .min(Comparator.comparingLong(table -> retryMillis(table.getValue())))
                        .stream(),
                rate,
                copy);
    }

    /** The pauses grow with the age of the doubt, so a large table is not read all the time. */
    private static long retryMillis(TableState table) {
        return table.setback()
                .map(setback -> {
                    long age =
                            setback.wallMillis() - table.doubt().orElseThrow().sinceMillis();
                    return setback.wallMillis()
                            + (setback.isUnfinished()
                                    ? UNFINISHED_PAUSE_MILLIS + Math.min(age / 20, 6 * FIRST_PAUSE_MILLIS)
                                    : Math.min(FIRST_PAUSE_MILLIS + age, LONGEST_PAUSE_MILLIS));
                })
                .orElse(Long.MAX_VALUE);
    }

    static boolean isStillNeeded(Request request, CopyStatus copy) {
        return doubted(copy).anyMatch(table -> request.tables().contains(table.getKey()));
    }

    private static Stream<Map.Entry<Integer, TableState>> doubted(CopyStatus copy) {
        return copy.record().tables().entrySet().stream()
                .filter(table -> table.getValue().doubt().isPresent());
    }

    private static Optional<Request> request(Stream<Map.Entry<Integer, TableState>> tables, int rate, CopyStatus copy) {
        return Optional.of(tables.map(Map.Entry::getKey).toList())
                .filter(ids -> !ids.isEmpty())
                .map(ids -> new Request(0, true, rate, copy.now().wallMillis(), ids));
    }
}
