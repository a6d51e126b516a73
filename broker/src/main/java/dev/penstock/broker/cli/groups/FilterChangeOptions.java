package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.GroupUpdate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that change parts of the filter of a group, a webhook or another sink. */
public final class FilterChangeOptions {

    enum Part {
        tables("--table"),
        actions("--action"),
        where("--where");

        private final String option;

        Part(String option) {
            this.option = option;
        }
    }

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description = "Only events of these tables, or of patterns such as public.* or tenant_*.orders."
                    + " The rest of the filter stays.")
    private @Nullable List<String> newTables;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            split = ",",
            description =
                    "Only insert, update, delete, truncate, read, message or schema. The rest of the filter stays.")
    private @Nullable List<String> newActions;

    @Option(
            names = "--where",
            paramLabel = "EXPRESSION",
            description = "Only events for which this condition is true. The rest of the filter stays.")
    private @Nullable String newWhere;

    @Option(
            names = "--clear",
            paramLabel = "PART",
            split = ",",
            description = "Remove this part of the filter: tables, actions or where. The rest stays.")
    private List<Part> cleared = List.of();

    @Option(names = "--no-filter", description = "Remove the whole filter.")
    private boolean noFilter;

    public boolean isGiven() {
        return changesParts() || noFilter;
    }

    public GroupUpdate addTo(GroupUpdate update) {
        if (noFilter && changesParts()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--no-filter and a filter exclude each other", "give one of the two");
        }
        if (noFilter) {
            return update.filteredBy(List.of(), List.of(), null);
        }
        GroupUpdate tables = part(Part.tables, newTables, List.<String>of())
                .map(update::ofTables)
                .orElse(update);
        GroupUpdate actions = part(Part.actions, newActions, List.<String>of())
                .map(tables::ofActions)
                .orElse(tables);
        return part(Part.where, newWhere == null ? null : newWhere.strip(), "")
                .map(actions::matching)
                .orElse(actions);
    }

    /** Returns the new value of a part, or nothing if it stays. */
    private <T> Optional<T> part(Part part, @Nullable T given, T none) {
        if (given == null) {
            return cleared.contains(part) ? Optional.of(none) : Optional.empty();
        }
        if (cleared.contains(part)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    part.option + " and --clear " + part + " exclude each other",
                    "give one of the two");
        }
        // A variable that a script has not set must not select everything.
        if (given.equals(none)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "expected a value for " + part.option, "to remove this part, give --clear " + part);
        }
        return Optional.of(given);
    }

    private boolean changesParts() {
        return newTables != null || newActions != null || newWhere != null || !cleared.isEmpty();
    }
}
