package dev.penstock.broker.cli.common;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.text.TypedPosition;
import dev.penstock.client.StartAt;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --at} and {@code --after}, which mean the same in every command. */
public final class StartPositionOption {

    private static final String FORMS =
            "earliest, latest, an offset, a time (2026-11-21T10:00:00Z, '2026-11-21 10:00', 2026-11-21 or -15m) or an LSN (0/16B3748)";

    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");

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

    /** Returns the position that was given, in a form that {@link #parse} takes. */
    public Optional<String> given() {
        if (at != null && after != null) {
            throw new CommandFailed(ExitCode.USAGE, "expected only one position, with --at or with --after", "");
        }
        if (after == null) {
            return Optional.ofNullable(at);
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
                JsonNode clock = new ObjectMapper().readTree(session.client().json("/v1/streams/" + name + "/clock"));
                if (clock.hasNonNull("warning")) {
                    session.warn(List.of(clock.path("warning").asText()));
                }
                return Instant.parse(clock.path("time").asText());
            } catch (JsonProcessingException e) {
                throw new CommandFailed(ExitCode.FAILURE, "the node did not tell the time: " + e.getMessage(), "");
            }
        };
    }

    public static StartAt parse(String typed, PrintWriter err, InstantSource clock) {
        return switch (read(typed, FORMS)) {
            case TypedPosition.Earliest _ -> StartAt.earliest();
            case TypedPosition.Latest _ -> StartAt.latest();
            case TypedPosition.AtOffset(String digits) -> StartAt.at(digits);
            case TypedPosition.AtLsn(String lsn) -> StartAt.lsn(lsn);
            case TypedPosition.AtTime _, TypedPosition.Ago _ -> StartAt.time(time(typed, FORMS, err, clock));
        };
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
        TypedPosition position = read(text, forms);
        // In an option such as --until, a bare 15m could also mean a time that is yet to come.
        if (position instanceof TypedPosition.Ago(Duration age, boolean saysPast) && saysPast) {
            return clock.instant().minus(age);
        }
        if (!(position instanceof TypedPosition.AtTime(Instant time, boolean isLocal))) {
            throw unreadable(text, forms);
        }
        if (isLocal) {
            err.println("'" + text.strip() + "' is taken in this machine's zone " + ZoneId.systemDefault() + ", as "
                    + time);
        }
        return time;
    }

    private static TypedPosition read(String text, String forms) {
        try {
            return TypedPosition.parse(text, ZoneId.systemDefault(), InstantSource.system());
        } catch (TypedPosition.NoSuchTime e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
        } catch (IllegalArgumentException e) {
            throw unreadable(text, forms);
        }
    }

    private static CommandFailed unreadable(String text, String forms) {
        return new CommandFailed(
                ExitCode.USAGE,
                "expected " + forms + ", but got '" + text.strip() + "'",
                "the zone of a time is Z, UTC, an offset such as +01, or a name such as Europe/Berlin");
    }
}
