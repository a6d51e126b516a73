package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.storage.model.DocumentTree;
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

    /**
     * Refuses a timer that would read a column in UTC only because that is the default, although the database has another zone.
     *
     * @param before the stored timer, which keeps running as it does
     */
    static void requireKnownZone(DocumentRequest wanted, Trial trial, Optional<DocumentTree> before) {
        Optional<DocumentFinding> doubt = trial.findings().stream()
                .filter(finding -> finding.check() == DocumentFinding.Check.TIME_ZONE)
                .findFirst();
        if (doubt.isPresent()
                && TimerSettings.assumesZone(wanted.values())
                && before.filter(was -> reading(was).equals(reading(trial.tree())))
                        .isEmpty()) {
            throw Refused.of(List.of(Hazard.of(
                    Risk.TIME_ZONE,
                    doubt.get().sentence(),
                    "Accept the risk if the column has times in UTC, as Prisma and Rails write them")));
        }
    }

    private static List<Object> reading(DocumentTree tree) {
        Timer timer = tree.timer().orElseThrow();
        return List.of(tree.table(), timer.column(), timer.settings().timeZone());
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
