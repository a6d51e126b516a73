package dev.penstock.broker.cli.common;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.text.TimeText;
import dev.penstock.client.StartAt;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.zone.ZoneRulesException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options {@code --at} and {@code --after}, which mean the same in every command. */
public final class StartPositionOption {

    private static final String FORMS =
            "earliest, latest, an offset, a time (2026-11-21T10:00:00Z, '2026-11-21 10:00', 2026-11-21 or -15m) or an LSN (0/16B3748)";

    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");
    private static final Pattern LSN = Pattern.compile("@lsn:(.*)|(\\p{XDigit}{1,8}/\\p{XDigit}{1,8})");

    @Option(
            names = "--at",
            paramLabel = "POSITION",
            description = "Begin with the event at this position: " + FORMS + ".")
    private @Nullable String at;

    @Option(
            names = "--after",
            paramLabel = "OFFSET",
            description = "Begin with the event after this offset, which is that of the last event that you have.")
    private @Nullable String after;

    /**
     * Returns the position that was given, in a form that {@link #parse} takes.
     *
     * @param alias the value of the command's other name for {@code --at}
     */
    public Optional<String> or(@Nullable String alias) {
        if (Stream.of(at, after, alias).filter(Objects::nonNull).count() > 1) {
            throw new CommandFailed(ExitCode.USAGE, "expected only one position, with --at or with --after", "");
        }
        if (after == null) {
            return Optional.ofNullable(at == null ? alias : at);
        }
        if (!OFFSET.matcher(after).matches()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected an offset for --after, but got '" + after + "'",
                    "--at takes other positions");
        }
        return Optional.of(Long.toString(Long.parseLong(after) + 1));
    }

    public boolean isAfter() {
        return after != null;
    }

    /** @param stream is asked only for a relative time */
    public static StartAt parse(String typed, Session session, Supplier<String> stream) {
        return parse(typed, session.err(), clockOf(session, stream));
    }

    /** Commit times are those of Postgres, whose clock may differ from that of this machine. */
    public static InstantSource clockOf(Session session, Supplier<String> stream) {
        return () -> {
            String name = URLEncoder.encode(stream.get(), StandardCharsets.UTF_8);
            try {
                return Instant.parse(new ObjectMapper()
                        .readTree(session.client().json("/v1/streams/" + name + "/clock"))
                        .path("time")
                        .asText());
            } catch (JsonProcessingException e) {
                throw new CommandFailed(ExitCode.FAILURE, "the node did not tell the time: " + e.getMessage(), "");
            }
        };
    }

    public static StartAt parse(String typed, PrintWriter err, InstantSource clock) {
        // psql prints a space before each value.
        String text = typed.strip();
        if (text.equals("earliest")) {
            return StartAt.earliest();
        }
        if (text.equals("latest")) {
            return StartAt.latest();
        }
        if (OFFSET.matcher(text).matches()) {
            return StartAt.at(text);
        }
        Matcher lsn = LSN.matcher(text);
        if (lsn.matches()) {
            return StartAt.lsn(Objects.requireNonNullElse(lsn.group(1), text));
        }
        return StartAt.time(time(text, FORMS, err, clock));
    }

    /**
     * Takes a time without a zone in that of this machine, and says so.
     *
     * @param forms valid forms of the argument, for the error message
     */
    public static Instant time(String text, String forms, PrintWriter err) {
        return time(text, forms, err, InstantSource.system());
    }

    /** @param clock from which a relative time is counted back */
    public static Instant time(String text, String forms, PrintWriter err, InstantSource clock) {
        try {
            if (text.startsWith("-")) {
                Duration ago = DurationOption.parse(text.substring(1));
                return clock.instant().minus(ago);
            }
            ZoneId zone = ZoneId.systemDefault();
            Instant time = TimeText.parse(text, zone);
            if (TimeText.withZone(text).isEmpty()) {
                err.println("'" + text + "' is taken in this machine's zone " + zone + ", as " + time);
            }
            return time;
        } catch (ZoneRulesException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
        } catch (DateTimeException | TypeConversionException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected " + forms + ", but got '" + text + "'",
                    "the zone of a time is Z, UTC, an offset such as +01, or a name such as Europe/Berlin");
        }
    }
}
