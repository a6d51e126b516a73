package dev.penstock.base.alerts;

import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableArgument;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Values as they appear in the sentences of alerts. Pure. */
public final class Words {

    private static final int MOST_NAMES = 5;
    private static final int MOST_CHARACTERS = 1_000;
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");

    public static final String FREE_SPACE =
            "Enlarge the disk, or run `penstock streams retention STREAM --disk-share 70`, which"
                    + " deletes the events that every group has acknowledged. With `--bytes SIZE` it deletes unacknowledged ones too.";

    private Words() {}

    /** The first few names, and the number of the others. */
    public static String names(Collection<String> names) {
        String first = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
        return names.size() > MOST_NAMES ? first + " and " + (names.size() - MOST_NAMES) + " more" : first;
    }

    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    public static String bytes(long bytes) {
        double value = bytes / 1024.0;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.size() - 1) {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
    }

    /** Rounded down to a unit of which it has at least two. */
    public static String duration(long millis) {
        Duration time = Duration.ofMillis(millis);
        if (time.toDays() >= 2) {
            return count(time.toDays(), "day");
        }
        if (time.toHours() >= 2) {
            return count(time.toHours(), "hour");
        }
        return time.toMinutes() >= 2 ? count(time.toMinutes(), "minute") : count(time.toSeconds(), "second");
    }

    /** Ends a sentence with a text of any length that may have its own full stop. */
    public static String ending(String text) {
        if (text.codePointCount(0, text.length()) > MOST_CHARACTERS) {
            return text.substring(0, text.offsetByCodePoints(0, MOST_CHARACTERS)) + "...";
        }
        return text.endsWith(".") ? text : text + ".";
    }

    /** Returns a sentence that begins with our words, and ends with the cause. */
    public static Failure ending(String beginning, Failure cause) {
        return Failure.of(beginning).then(cause.map(Words::ending));
    }

    /** See {@link TableArgument#of}. */
    public static String tableArgument(String table) {
        return TableArgument.of(table);
    }

    /** Returns the kind and the name of a group, such as "webhook orders". */
    public static String called(StateSurvey.Group group) {
        return group.subject().kind().word() + " " + group.name();
    }
}
