package dev.penstock.broker.features.documents;

import dev.penstock.storage.model.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the time zone of a timer with that of its database. Pure. */
final class ZoneCheck {
    private static final int DAYS_OF_A_YEAR = 366;

    private ZoneCheck() {}

    /** Is for a column with the type timestamp. */
    static Optional<DocumentFinding> of(Timer.Settings timer, String databaseZone, Instant now) {
        boolean agrees = ZoneId.getAvailableZoneIds().stream()
                .filter(databaseZone::equalsIgnoreCase)
                .anyMatch(name -> offsets(name, now).equals(offsets(timer.timeZone(), now)));
        return agrees
                ? Optional.empty()
                : Optional.of(new DocumentFinding(
                        DocumentFinding.Check.TIME_ZONE,
                        DocumentFinding.Status.WARN,
                        timer.column() + " is a timestamp that the timer reads in " + timer.timeZone()
                                + ", but the database's time zone is " + databaseZone
                                + ". If the column has local times, as now() writes them, rows fire at the wrong hour until you give the timer that time zone",
                        List.of()));
    }

    private static List<Integer> offsets(String zone, Instant from) {
        return IntStream.range(0, DAYS_OF_A_YEAR)
                .mapToObj(day -> ZoneId.of(zone)
                        .getRules()
                        .getOffset(from.plus(Duration.ofDays(day)))
                        .getTotalSeconds())
                .toList();
    }
}
