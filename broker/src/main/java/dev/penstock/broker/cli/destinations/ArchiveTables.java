package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import java.io.PrintWriter;

/** Prints from when an archive can show each table as it was. Stateless. */
final class ArchiveTables {

    private ArchiveTables() {}

    static void show(Session session, String archive) {
        JsonNode shown = session.client().sinks().tables(archive);
        PrintWriter out = session.out();
        TextTable table = new TextTable("table", "--as-of from", "last backfill", "next backfill");
        for (JsonNode one : shown.path("tables")) {
            table.row(
                    SinkTables.plain(one.path("table").asText()),
                    one.path("from").asText("no answer"),
                    one.path("backfilled_at").asText("none"),
                    one.path("backfill").asText());
        }
        out.println();
        table.print(out);
        out.println();
        for (JsonNode one : shown.path("tables")) {
            String why = one.path("obstacle").asText(one.path("reason").asText(""));
            if (!why.isEmpty()) {
                out.println(SinkTables.plain(one.path("table").asText() + ": " + why));
            }
        }
        if (shown.path("backfill_every").asText().equals("0s")) {
            out.println(
                    "The archive takes no backfills by itself. To keep all tables answerable: penstock sinks update "
                            + archive + " --backfill-every 30d");
        }
    }
}
