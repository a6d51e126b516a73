package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.GroupUpdate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that replace the filter of a group, a webhook or another sink. */
public final class FilterChangeOptions {

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description =
                    "Only events of this table, or of a pattern such as public.* or tenant_*.orders; may be repeated."
                            + " Replaces the whole filter.")
    private List<String> tables = List.of();

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            split = ",",
            description = "Only insert, update, delete, truncate, read, message or schema. Replaces the whole filter.")
    private List<String> actions = List.of();

    @Option(
            names = "--where",
            paramLabel = "EXPRESSION",
            description = "Only events for which this filter is true. Replaces the whole filter.")
    private @Nullable String where;

    @Option(names = "--no-filter", description = "Remove the filter.")
    private boolean noFilter;

    public GroupUpdate addTo(GroupUpdate update) {
        boolean filters = !tables.isEmpty() || !actions.isEmpty() || where != null;
        if (filters && noFilter) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--no-filter and a filter exclude each other", "give one of the two");
        }
        return filters || noFilter ? update.filteredBy(tables, actions, where) : update;
    }
}
