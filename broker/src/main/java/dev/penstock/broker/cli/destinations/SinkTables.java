package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.Sinks;
import dev.penstock.client.Webhooks;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints sinks and their attempts, within 80 columns where it can. {@code --json} has what is cut here. Stateless. */
final class SinkTables {

    private static final int WIDTH = 80;
    private static final int GAP = 2;
    private static final int MIN_ENDPOINT_WIDTH = 12;
    private static final int BODY_CHARACTERS = 200;

    /** Number of different results that are explained below a table of attempts. */
    private static final int EXPLAINED = 5;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private static final int EXPLAINED_TABLES = 20;

    private SinkTables() {}

    static void show(Session session, SinkInfo sink) {
        if (session.isJson()) {
            session.out().println(sink);
        } else {
            list(session, List.of(sink), isWebhookForm(sink));
        }
        sink.warnings().forEach(warning -> say(session, "warning: " + warning));
        long partial = sink.json().at("/copy/partial").asLong();
        if (partial > 0) {
            say(
                    session,
                    "the copy may lack the existing rows of " + Quantities.count(partial, "table")
                            + "; to get them: penstock sinks verify " + sink.name() + " --repair");
        }
        if (!sink.secret().isEmpty()) {
            if (!session.isJson()) {
                session.out().println("signing secret: " + sink.secret());
            }
            say(session, "The secret is shown only this time. The endpoint verifies signatures with it.");
        }
    }

    /** A response under {@code /v1/webhooks} has no type. */
    private static boolean isWebhookForm(SinkInfo sink) {
        return sink.type().isEmpty();
    }

    static void list(Session session, List<SinkInfo> sinks, boolean asWebhooks) {
        if (asWebhooks) {
            webhooks(session.out(), sinks);
        } else {
            TextTable table =
                    new TextTable("sink", "type", "state", "backlog", "in flight", "dead letters", "destination");
            sinks.forEach(one -> table.row(
                    one.name(),
                    one.type(),
                    state(one),
                    BacklogText.of(one),
                    one.inFlight(),
                    one.deadLetters(),
                    one.destination()));
            table.print(session.out());
        }
        sinks.forEach(one -> problems(session, one, asWebhooks ? "penstock webhooks " : "penstock sinks "));
    }

    /** The API calls a sink active as long as it tries to write. */
    static String state(SinkInfo sink) {
        if (!sink.state().equals("active")) {
            return sink.state();
        }
        if (!sink.held().isMissingNode()) {
            return "held";
        }
        return sink.failingSince().isEmpty() ? "active" : "failing";
    }

    /** Prints the states of a copy's tables. A table is current only up to the position of its sink. */
    static void copied(Session session, SinkInfo sink, JsonNode verification) {
        String current = state(sink).equals("active") ? "current" : "not updated";
        TextTable table = new TextTable("table", "state", "last found equal");
        verification
                .path("tables")
                .forEach(one -> table.row(
                        plain(one.path("table").asText()),
                        one.path("state").asText().replace("current", current),
                        one.path("equal_at").asText("never")));
        session.out().println();
        table.print(session.out());
        verification
                .path("tables")
                .valueStream()
                .filter(one -> one.path("state").asText().equals("stale") || one.has("obstacle"))
                .sorted(Comparator.comparing(one -> !one.has("obstacle")))
                .limit(EXPLAINED_TABLES)
                .forEach(one -> say(
                        session,
                        one.path("table").asText() + ": " + one.at("/reasons/0").asText("stale")
                                + (one.has("obstacle")
                                        ? "; " + one.path("obstacle").asText()
                                        : "")));
        JsonNode work = verification.path("reconciling");
        if (work.isObject()) {
            say(
                    session,
                    "reconciling: " + work.path("rows").asLong() + " of about "
                            + Quantities.count(work.path("estimated_rows").asLong(), "row") + " read");
        }
    }

    private static void problems(Session session, SinkInfo sink, String command) {
        String name = sink.name();
        if (sink.state().equals("disabled")) {
            say(session, name + " is disabled: " + sink.reason());
            say(session, "  when " + command + "test " + name + " succeeds: " + command + "resume " + name);
        } else if (!sink.reason().isEmpty()) {
            say(session, name + " gets no events: " + sink.reason());
        } else if (!sink.held().isMissingNode()) {
            say(session, name + " is held at " + heldEvent(sink.held()) + ": " + sink.failure());
            say(session, "  it goes on after the repair, or after: penstock sinks skip " + name);
        } else if (!sink.failure().isEmpty()) {
            say(session, name + " fails: " + sink.failure());
        } else if (!sink.failingSince().isEmpty()) {
            say(session, name + " has failed since " + sink.failingSince() + ": see " + command + "attempts " + name);
        }
        long behind = sink.json().at("/copy/stale").asLong()
                + sink.json().at("/copy/filling").asLong();
        if (behind > 0) {
            say(
                    session,
                    name + " is not current in " + Quantities.count(behind, "table")
                            + "; to wait for it: penstock wait --group " + name);
        }
        String pausedUntil = sink.json().path("paused_until").asText("");
        if (!pausedUntil.isEmpty()) {
            say(session, name + " gets no requests until " + pausedUntil + ", or until " + command + "resume " + name);
        }
        if (!sink.gapOffset().isEmpty()) {
            say(session, name + " may lack changes, because a gap in the source has reached it");
            say(session, "  for a copy or an index: penstock sinks verify " + name + " --repair");
            say(session, "  after a backfill: penstock sinks accept-gap " + name);
        }
    }

    static String heldEvent(JsonNode held) {
        String row = (held.path("table").asText("") + " " + held.path("key").asText("")).strip();
        return "offset " + held.path("offset").asLong() + " ("
                + held.path("action").asText() + (row.isEmpty() ? "" : " of " + row) + ")";
    }

    /** A destination has written a part of the text, so it must not control the terminal. */
    static String plain(@Nullable String text) {
        return String.valueOf(text).replaceAll("\\p{Cc}", " ");
    }

    private static void say(Session session, String line) {
        session.err().println(plain(line));
    }

    /** The endpoint gets the room that the other columns leave. */
    private static void webhooks(PrintWriter out, List<SinkInfo> webhooks) {
        List<String> headings = List.of("webhook", "state", "backlog", "in flight", "delayed", "dead");
        int room = WIDTH;
        for (int column = 0; column < headings.size(); column++) {
            int widest = headings.get(column).length();
            for (SinkInfo one : webhooks) {
                widest = Math.max(widest, cells(one).get(column).toString().length());
            }
            room -= widest + GAP;
        }
        TextTable table = new TextTable(
                Stream.concat(headings.stream(), Stream.of("endpoint")).toArray(String[]::new));
        for (SinkInfo one : webhooks) {
            String endpoint = cut(
                    one.json().path("url").asText().replaceFirst("^\\w+://", ""), Math.max(MIN_ENDPOINT_WIDTH, room));
            table.row(Stream.concat(cells(one).stream(), Stream.of(endpoint)).toArray());
        }
        table.print(out);
    }

    private static List<Object> cells(SinkInfo one) {
        return List.of(one.name(), state(one), BacklogText.of(one), one.inFlight(), one.delayed(), one.deadLetters());
    }

    /** One line for each attempt, and then the details of the newest one with each result. */
    static void attempts(PrintWriter out, List<Webhooks.Attempt> attempts, boolean areRequests) {
        boolean areFiles = attempts.stream().anyMatch(one -> one.events().isEmpty());
        (areFiles ? files(attempts) : batches(attempts, areRequests)).print(out);
        Set<String> explained = new HashSet<>();
        for (Webhooks.Attempt one : attempts) {
            boolean hasDetails = one.failure() != null
                    || !one.headers().isEmpty()
                    || !one.body().isBlank();
            if (hasDetails && explained.size() < EXPLAINED && explained.add(one.status() + " " + one.failure())) {
                out.println();
                out.println((one.status() == null ? (areRequests ? "No response" : "Failed") : result(one.status()))
                        + ", last at " + time(one));
                details(out, one.failure(), one.headers(), one.body());
            }
        }
    }

    static void warn(Session session, Sinks.Tested tested) {
        tested.warnings().forEach(warning -> say(session, "warning: " + warning));
    }

    static void tested(PrintWriter out, Webhooks.Tested tested) {
        new TextTable("result", "took")
                .row(result(tested.status()), tested.took())
                .print(out);
        details(out, tested.failure(), tested.headers(), tested.body());
    }

    private static void details(PrintWriter out, @Nullable String failure, Map<String, String> headers, String body) {
        if (failure != null) {
            detail(out, "failure", failure);
        }
        headers.forEach((name, value) -> detail(out, name, value));
        if (!body.isBlank()) {
            detail(out, "answer", cut(body.strip().replaceAll("\\s+", " "), BODY_CHARACTERS));
        }
    }

    /** Wraps at spaces where it can. Control characters from the network must not reach the terminal. */
    private static void detail(PrintWriter out, String name, String value) {
        String indent = " ".repeat(GAP);
        String rest = (name + ": " + value).replaceAll("\\p{Cc}", "?");
        while (indent.length() + rest.length() > WIDTH) {
            int room = WIDTH - indent.length();
            int space = rest.lastIndexOf(' ', room);
            int end = space > 0 ? space : room;
            out.println(indent + rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
            indent = " ".repeat(2 * GAP);
        }
        out.println(indent + rest);
    }

    private static TextTable batches(List<Webhooks.Attempt> attempts, boolean areRequests) {
        TextTable table = new TextTable("at (utc)", "first event", "try", "failed", "result", "took");
        attempts.forEach(one -> table.row(
                time(one),
                one.events().getFirst(),
                one.deliveryCount(),
                one.failed() + "/" + one.events().size(),
                one.status() == null && !areRequests
                        ? (one.failed() == 0 ? "accepted" : "failed")
                        : result(one.status()),
                one.took()));
        return table;
    }

    /** The attempts of an archive list no events. */
    private static TextTable files(List<Webhooks.Attempt> attempts) {
        TextTable table = new TextTable("at (utc)", "first offset", "events", "result", "took");
        for (Webhooks.Attempt one : attempts) {
            Webhooks.WrittenFile file = one.file();
            table.row(
                    time(one),
                    file == null ? "" : file.start(),
                    file == null ? "" : file.events(),
                    one.failure() == null ? "written" : "failed",
                    one.took());
        }
        return table;
    }

    private static String time(Webhooks.Attempt attempt) {
        return TIME.format(Instant.parse(attempt.at()));
    }

    private static String result(@Nullable Integer status) {
        return status == null ? "none" : "HTTP " + status;
    }

    private static String cut(String text, int width) {
        return text.length() <= width ? text : text.substring(0, width - 3) + "...";
    }
}
