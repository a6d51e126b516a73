package dev.penstock.broker.cli.streams;

import dev.penstock.client.GroupSpec;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that filter events by table and action. */
public final class EventOptions {

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description =
                    "Only events of this table, or of a pattern such as public.* or tenant_*.orders; may be repeated.")
    private List<String> tables = List.of();

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            split = ",",
            description = "Only insert, update, delete, truncate, read, message or schema; may be repeated.")
    private List<String> actions = List.of();

    public List<String> tables() {
        return tables;
    }

    public List<String> actions() {
        return actions;
    }

    public GroupSpec narrow(GroupSpec spec) {
        GroupSpec ofTables = tables.isEmpty() ? spec : spec.ofTables(tables);
        return actions.isEmpty() ? ofTables : ofTables.ofActions(actions);
    }
}
