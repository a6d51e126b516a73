package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tiny file which says that the target had a history up to an offset. It stands in for the last description once that has expired, and
 * for the file before the first one. Only its name is read, so cold storage does not matter.
 *
 * @param end the offset after that of the last event, as clients know it, or 0 before the first file
 * @param isWithdrawn whether a second file says that its sink has left the target to another one
 */
record Mark(String name, String history, long end, boolean isWithdrawn) {

    /** A lifecycle rule counts in days, so a mark is renewed several times before it can expire. */
    static final Duration RENEWAL = Duration.ofHours(6);

    private static final String FOLDER = "marks/";
    private static final String WITHDRAWN = ".withdrawn";
    private static final Pattern FORM =
            Pattern.compile(FOLDER + "([0-9a-f-]{36}_[0-9]{1,10})_([0-9]{16,18})_[0-9T_-]+");
    private static final DateTimeFormatter HOUR =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Each period has another name, because some targets allow no file to be replaced. */
    static Mark of(String history, long end, Instant now) {
        return new Mark(FOLDER + history + "_" + FileName.offset(end) + "_" + period(now), history, end, false);
    }

    /** Returns the name of the file with which a test tries a bucket. */
    static String ofTest(Instant now) {
        return FOLDER + "test_" + period(now);
    }

    private static String period(Instant now) {
        return HOUR.format(now.minusMillis(Math.floorMod(now.toEpochMilli(), RENEWAL.toMillis())));
    }

    static List<Mark> allIn(BackupTarget target) throws IOException {
        List<Mark> marks = new ArrayList<>();
        Set<String> names = target.list(FOLDER).keySet();
        for (String name : names) {
            Matcher parts = FORM.matcher(name);
            if (parts.matches()) {
                marks.add(new Mark(
                        name, parts.group(1), Long.parseLong(parts.group(2)), names.contains(name + WITHDRAWN)));
            }
        }
        return marks;
    }

    /** Returns a mark with the same meaning and another name, for a sink that has withdrawn this many. */
    Mark after(long withdrawals) {
        return withdrawals == 0 ? this : new Mark(name + "_" + withdrawals, history, end, false);
    }

    void withdraw(BackupTarget target) throws IOException {
        target.write(name + WITHDRAWN, new byte[0]);
    }

    byte[] content() {
        return "A sink of Penstock writes its archive here.\n".getBytes(UTF_8);
    }
}
