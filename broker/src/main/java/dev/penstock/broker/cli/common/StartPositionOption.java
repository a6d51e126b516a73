package dev.penstock.broker.cli.common;

import dev.penstock.client.StartAt;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Parses positions in a stream: a word, an offset, {@code @lsn:X/Y}, a time, or a duration before now. */
public final class StartPositionOption {

    public static final String FORMS =
            "earliest, latest, an offset, a time (2026-11-21T10:00:00Z or -15m) or @lsn:0/16B3748";

    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");
    private static final String LSN = "@lsn:";

    private StartPositionOption() {}

    public static StartAt parse(String text) {
        if (text.equals("earliest")) {
            return StartAt.earliest();
        }
        if (text.equals("latest")) {
            return StartAt.latest();
        }
        if (OFFSET.matcher(text).matches()) {
            return StartAt.offset(text);
        }
        if (text.startsWith(LSN)) {
            return StartAt.lsn(text.substring(LSN.length()));
        }
        return StartAt.time(time(text, FORMS));
    }

    /** @param forms valid forms of the argument, for the error message */
    public static Instant time(String text, String forms) {
        try {
            return text.startsWith("-")
                    ? Instant.now().minus(DurationOption.parse(text.substring(1)))
                    : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException | TypeConversionException e) {
            throw new CommandFailed(ExitCode.USAGE, "expected " + forms + ", but got '" + text + "'", "");
        }
    }
}
