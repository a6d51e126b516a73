package dev.penstock.expressions;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** Tells what a database makes of a day or a time without a zone, which filters and conditions read in UTC. Pure. */
public final class LocalTimes {

    private LocalTimes() {}

    /** Returns the zone that Postgres knows by this name. It is empty for a rule in the form of POSIX. */
    public static Optional<ZoneId> zone(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of);
    }

    static boolean isUtc(String zoneName) {
        return zone(zoneName)
                .filter(zone -> zone.normalized().equals(ZoneOffset.UTC))
                .isPresent();
    }

    /** Returns what to write for a text that means another time in the zone than in UTC. It is empty for any other text. */
    public static Optional<String> inZone(String text, String zoneName) {
        Instant inUtc = Moments.parse(text.strip());
        if (inUtc == null || !Moments.isLocal(text.strip())) {
            return Optional.empty();
        }
        LocalDateTime local = LocalDateTime.ofInstant(inUtc, ZoneOffset.UTC);
        ZoneId zone = zone(zoneName).orElse(null);
        if (zone == null) {
            return Optional.of("it with its offset, as in '" + local + "+01:00'");
        }
        // Postgres takes the later one of a time that occurs twice.
        OffsetDateTime meant = local.atZone(zone).withLaterOffsetAtOverlap().toOffsetDateTime();
        return meant.toInstant().equals(inUtc) ? Optional.empty() : Optional.of("'" + meant + "'");
    }
}
