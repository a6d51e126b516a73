package dev.penstock.broker.cli.tables;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.Lines;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.TableVersions.ColumnInfo;
import dev.penstock.client.TableVersions.History;
import dev.penstock.client.TableVersions.Table;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the versions of tables that a stream has stored. */
@Command(
        name = "tables",
        description = {
            "Shows tables with their columns and migrations.",
            "Without a name it lists all tables of the stream."
        },
        footer = {"", "Example: penstock tables orders", "See docs/production/migrations.md."})
public final class TablesCommand extends ClientCommand implements Runnable {

    @Parameters(
            arity = "0..1",
            paramLabel = "TABLE",
            description = "Present or earlier name of the table, with or without its schema.")
    private String name = "";

    @Mixin
    private final StreamOption stream = new StreamOption();

    @Override
    public void run() {
        if (name.isEmpty()) {
            list(stream.tables(session).list());
        } else {
            describe(stream.tables(session).history(name));
        }
    }

    private void list(List<Table> tables) {
        if (session.isJson()) {
            session.printPage("tables", tables, null);
            return;
        }
        TextTable text = new TextTable("table", "key", "identity", "since").below("columns", "in doubt");
        for (Table table : tables) {
            text.row(
                    title(table),
                    String.join(", ", table.key()),
                    table.replicaIdentity(),
                    Quantities.time(table.storedAt()),
                    names(table.columns().stream()),
                    names(table.columns().stream()
                            .filter(column -> !column.mayBe().isEmpty())));
        }
        text.print(session.out());
    }

    private void describe(History history) {
        if (session.isJson()) {
            session.out().println(history);
            return;
        }
        Table table = history.table();
        print("", title(table) + ", replica identity " + table.replicaIdentity());
        TextTable columns = new TextTable("column", "type", "nullable", "key").below("labels", "may be the earlier");
        for (ColumnInfo column : table.columns()) {
            columns.row(
                    column.name(),
                    column.type(),
                    column.nullable() ? "yes" : "no",
                    table.key().contains(column.name()) ? "yes" : "",
                    String.join(", ", column.labels()),
                    String.join(", ", column.mayBe()));
        }
        columns.print(session.out());
        history.versions().forEach(this::printVersion);
    }

    private void printVersion(Table version) {
        session.out().println();
        print(
                "",
                "version " + version.version() + ", " + Quantities.time(version.storedAt()) + ", from offset "
                        + version.offset());
        version.changes().forEach(change -> print("  ", change.text()));
        if (version.changes().isEmpty()) {
            print("  ", "Its columns are " + names(version.columns().stream()) + ".");
        }
    }

    /** Control characters in a name must not reach the terminal. */
    private void print(String indent, String text) {
        Lines.wrapped(indent, text.replaceAll("\\p{Cc}", "?"), 4).forEach(session.out()::println);
    }

    private static String title(Table table) {
        return table.name() + (table.dropped() ? " (dropped)" : "");
    }

    private static String names(Stream<ColumnInfo> columns) {
        return columns.map(ColumnInfo::name).collect(Collectors.joining(", "));
    }
}
