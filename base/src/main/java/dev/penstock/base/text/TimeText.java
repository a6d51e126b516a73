package dev.penstock.base.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as people have them: as in RFC 3339, as psql and the log of Postgres print them, or as a date. */
public final class TimeText {

    /** Abbreviations such as IST and CST each stand for several zones, so only those of UTC are taken. */
    private static final Pattern FORM =
            Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)(?:[ T](?<time>\\d\\d:\\d\\d[\\d:.]*))?"
                    + " ?(?<zone>Z|UTC|GMT|(?<=:\\d\\d|\\.\\d{1,9}| )[+-][\\d:]+|(?<= )\\w+/[\\w/+-]+)?");

    private TimeText() {}

    /** Returns the time if the text names its zone. Throws {@link DateTimeException} if it is no time. */
    public static Optional<Instant> withZone(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        }
        LocalDateTime local = local(parts);
        return Optional.ofNullable(parts.group("zone")).map(zone -> at(local, ZoneId.of(zone)));
    }

    /** Returns the time, which is in this zone unless the text names one. Throws {@link DateTimeException} if it is no time. */
    public static Instant parse(String text, ZoneId zone) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && parts.group("zone") == null
                ? at(local(parts), zone)
                : withZone(text).orElseThrow();
    }

    private static LocalDateTime local(Matcher parts) {
        LocalDate date = LocalDate.parse(parts.group("date"));
        return parts.group("time") == null ? date.atStartOfDay() : date.atTime(LocalTime.parse(parts.group("time")));
    }

    private static Instant at(LocalDateTime local, ZoneId zone) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new ZoneRulesException("the clocks in " + zone + " change at " + local + ", so that time "
                    + (offsets.isEmpty() ? "does not exist" : "comes twice") + "; add its offset, such as "
                    + zone.getRules().getOffset(local));
        }
        return local.toInstant(offsets.get(0));
    }
}
