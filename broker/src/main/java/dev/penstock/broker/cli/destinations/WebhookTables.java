package dev.penstock.broker.cli.destinations;

import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints webhooks and their requests within 80 columns. {@code --json} has what is cut here. Stateless. */
final class WebhookTables {

    private static final int WIDTH = 80;
    private static final int GAP = 2;
    private static final int MIN_ENDPOINT_WIDTH = 12;
    private static final int BODY_CHARACTERS = 200;

    /** Number of different results that are explained below a table of attempts. */
    private static final int EXPLAINED = 5;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private WebhookTables() {}

    /** The endpoint gets the room that the other columns leave. */
    static void webhooks(PrintWriter out, List<WebhookInfo> webhooks) {
        List<String> headings = List.of("webhook", "state", "backlog", "in flight", "delayed", "dead");
        int room = WIDTH;
        for (int column = 0; column < headings.size(); column++) {
            int widest = headings.get(column).length();
            for (WebhookInfo one : webhooks) {
                widest = Math.max(widest, cells(one).get(column).toString().length());
            }
            room -= widest + GAP;
        }
        TextTable table = new TextTable(
                Stream.concat(headings.stream(), Stream.of("endpoint")).toArray(String[]::new));
        for (WebhookInfo one : webhooks) {
            String endpoint = cut(one.url().replaceFirst("^\\w+://", ""), Math.max(MIN_ENDPOINT_WIDTH, room));
            table.row(Stream.concat(cells(one).stream(), Stream.of(endpoint)).toArray());
        }
        table.print(out);
    }

    private static List<Object> cells(WebhookInfo one) {
        return List.of(one.name(), one.state(), one.backlog(), one.inFlight(), one.delayed(), one.deadLetters());
    }

    /** One line for each attempt, and then the details of the newest one with each result. */
    static void attempts(PrintWriter out, List<Webhooks.Attempt> attempts) {
        TextTable table = new TextTable("at (utc)", "first event", "try", "failed", "result", "took");
        attempts.forEach(one -> table.row(
                time(one),
                one.events().get(0),
                one.deliveryCount(),
                one.failed() + "/" + one.events().size(),
                result(one.status()),
                one.took()));
        table.print(out);
        Set<String> explained = new HashSet<>();
        for (Webhooks.Attempt one : attempts) {
            boolean hasDetails = one.failure() != null
                    || !one.headers().isEmpty()
                    || !one.body().isBlank();
            if (hasDetails && explained.size() < EXPLAINED && explained.add(one.status() + " " + one.failure())) {
                out.println();
                out.println((one.status() == null ? "No response" : result(one.status())) + ", last at " + time(one));
                details(out, one.failure(), one.headers(), one.body());
            }
        }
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
