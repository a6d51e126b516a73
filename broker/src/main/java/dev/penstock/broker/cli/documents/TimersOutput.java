package dev.penstock.broker.cli.documents;

import static dev.penstock.broker.cli.documents.DocumentsOutput.line;
import static dev.penstock.broker.cli.documents.DocumentsOutput.shown;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.http.Json;
import dev.penstock.client.Timers;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints timers and their next rows. Stateless. */
final class TimersOutput {
    private TimersOutput() {}

    static void list(Session session, List<Timers.Timer> all) {
        if (session.isJson()) {
            session.printPage("timers", all, null);
            return;
        }
        TextTable table = new TextTable("name", "stream", "table", "due", "state", "held").below("where", "problem");
        all.forEach(one -> table.row(
                one.name(),
                one.stream(),
                one.table(),
                one.due(),
                one.state(),
                Long.toString(one.held()),
                one.where(),
                Objects.requireNonNullElse(one.problem(), "")));
        table.print(session.out());
    }

    /** @param stored the response to the change, which alone has the number of overdue rows */
    static void changed(Session session, Timers.Timer now, Timers.Timer stored) {
        if (session.isJson()) {
            session.out().println(tree(stored).put("state", now.state()));
            return;
        }
        describe(session.out(), now);
        Long overdue = stored.overdue();
        if (overdue != null) {
            String fate = now.fireOverdue()
                    ? ", fired at once"
                    : ", left out unless you run: penstock timers update " + now.name() + " --fire-overdue";
            line(session.out(), "overdue", Quantities.count(overdue, "row") + (overdue == 0 ? "" : fate));
        }
    }

    static void show(Session session, Timers.Timer timer, Optional<Timers.Check> check) {
        if (session.isJson()) {
            ObjectNode json = tree(timer);
            check.ifPresent(found -> json.setAll(tree(found)));
            session.out().println(json);
        } else {
            describe(session.out(), timer);
            check.ifPresent(found -> check(session, found));
        }
    }

    private static void describe(PrintWriter out, Timers.Timer timer) {
        out.println(shown(timer.firings() + " is " + timer.state()
                + (timer.state().equals("late") ? " by " + Quantities.age(timer.lagSeconds()) : "")
                + (timer.problem() == null ? "" : ": " + timer.problem())));
        line(out, "stream", timer.stream());
        line(
                out,
                "table",
                timer.table() + (timer.columns().isEmpty() ? "" : " (" + String.join(", ", timer.columns()) + ")"));
        if (!timer.where().isEmpty()) {
            line(out, "where", timer.where());
        }
        line(out, "due", timer.due());
        line(out, "time zone", timer.timeZone());
        line(out, "max overdue", timer.maxOverdue().isEmpty() ? "no limit" : timer.maxOverdue());
        if (!timer.maxOverdue().isEmpty()) {
            line(out, "late rows", timer.lateRows());
        }
        if (timer.held() > 0) {
            line(
                    out,
                    "held",
                    Quantities.count(timer.held(), "row")
                            + ", until you run: penstock timers fire %1$s, or: penstock timers dismiss %1$s"
                                    .formatted(timer.name()));
            timer.heldKeys().forEach(key -> line(out, "held", key));
        }
        timer.with().forEach(entry -> line(out, "with", entry));
        timer.oversized().forEach(key -> line(out, "too large", key));
    }

    static void check(Session session, Timers.Check check) {
        PrintWriter out = session.out();
        if (session.isJson()) {
            out.println(check);
            return;
        }
        Optional.ofNullable(check.overdue()).ifPresent(rows -> line(out, "overdue", Quantities.count(rows, "row")));
        for (Timers.Pending row : check.next()) {
            line(
                    out,
                    "next",
                    row.dueAt() + "  "
                            + row.key().entrySet().stream()
                                    .map(column -> column.getKey() + "=" + column.getValue())
                                    .collect(Collectors.joining(", ")));
        }
        if (check.next().isEmpty() && !DocumentsOutput.hasFailed(check.findings())) {
            line(out, "next", "no row is pending");
        }
        DocumentsOutput.print(session.err(), check.findings());
    }

    private static ObjectNode tree(Object response) {
        return Json.trustedObject(response.toString().getBytes(StandardCharsets.UTF_8));
    }
}
