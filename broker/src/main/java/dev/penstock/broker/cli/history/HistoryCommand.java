package dev.penstock.broker.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.streams.SearchOptions;
import dev.penstock.client.Event;
import dev.penstock.client.RowHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the events of one row. */
@Command(
        name = "history",
        description = {
            "Shows the history of a row, newest first.",
            "Each update is shown with the columns that it has changed."
        },
        footer = {
            "",
            "To see what became of one of the events in each group: penstock trace OFFSET",
            "",
            "Example: penstock history orders 42"
        })
public final class HistoryCommand extends ClientCommand implements Runnable {

    /** Of a value in the text form. */
    private static final int MAX_CHARACTERS = 500;

    @Parameters(index = "0", paramLabel = "TABLE", description = "Name of the table, with or without its schema.")
    private String table = "";

    @Parameters(
            index = "1",
            paramLabel = "KEY",
            description = "Primary key of the row, such as 42. For several columns 7,42 or tenant=7,id=42.")
    private String key = "";

    @Mixin
    private final SearchOptions options = new SearchOptions();

    @Override
    public void run() {
        RowHistory history = options.search(session)
                .history(table, key, options.limit(), scan -> options.report(session, scan, true));
        if (session.isJson()) {
            session.out().println(history);
        } else {
            history.versions().forEach(this::print);
        }
        if (history.versions().stream()
                        .allMatch(version -> !version.event().key().isObject())
                && history.complete()) {
            session.err()
                    .println("no stored event has this row of " + history.table()
                            + ": it has not changed since the source began, or retention has deleted its events");
            history.similarKeys().forEach(similar -> session.err().println("did you mean " + shown(similar) + "?"));
        }
        if (!history.complete()) {
            session.err().println("there may be older events: raise --limit");
        }
    }

    private void print(RowHistory.Version version) {
        Event event = version.event();
        session.out()
                .println(event.offset() + "  "
                        + event.metadata().path("commit_timestamp").asText() + "  " + event.action() + context(event));
        if (version.isCompared()) {
            version.differences()
                    .forEach(one -> printColumn(one.column(), shown(one.oldValue()) + " -> " + shown(one.newValue())));
            if (version.differences().isEmpty()) {
                session.out().println("  no value has changed");
            }
            return;
        }
        if (event.action().equals("update")) {
            session.out().println("  the previous version is not stored, so these are all values");
        }
        event.row().properties().forEach(column -> printColumn(column.getKey(), shown(column.getValue())));
    }

    /** Control characters in a name from the network must not reach the terminal. */
    private static String context(Event event) {
        if (!event.contextError().isEmpty()) {
            return "  context refused: " + event.contextError();
        }
        return event.context().isObject()
                ? "  context " + shown(event.context()).replaceAll("\\p{Cc}", "?")
                : "";
    }

    private void printColumn(String name, String value) {
        session.out().println(("  " + name + ": " + value).replaceAll("\\p{Cc}", "?"));
    }

    private static String shown(JsonNode value) {
        String json = value.isMissingNode() ? "unknown" : Event.text(value);
        return json.codePointCount(0, json.length()) <= MAX_CHARACTERS
                ? json
                : json.substring(0, json.offsetByCodePoints(0, MAX_CHARACTERS)) + "…";
    }
}
