package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which a replay or a discard chooses among the events of a group. */
final class ChoiceOptions {

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description = "Only events of these tables, or of patterns such as public.* or tenant_*.orders.")
    private @Nullable List<String> tables;

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            split = ",",
            description = "Only insert, update, delete, truncate, read, message or schema.")
    private @Nullable List<String> actions;

    @Option(names = "--where", paramLabel = "EXPRESSION", description = "Only events for which this condition is true.")
    private @Nullable String where;

    boolean isGiven() {
        return tables != null || actions != null || where != null;
    }

    List<String> tables() {
        return tables == null ? List.of() : filled("--table", tables, tables.isEmpty());
    }

    List<String> actions() {
        return actions == null ? List.of() : filled("--action", actions, actions.isEmpty());
    }

    String where() {
        return where == null ? "" : filled("--where", where.strip(), where.isBlank());
    }

    /** A variable that a script has not set must not select everything. */
    private static <T> T filled(String option, T value, boolean isEmpty) {
        if (isEmpty) {
            throw new CommandFailed(ExitCode.USAGE, "expected a value for " + option, "");
        }
        return value;
    }
}
