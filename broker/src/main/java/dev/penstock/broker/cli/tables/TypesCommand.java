package dev.penstock.broker.cli.tables;

import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.sources.DatabaseOptions;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.ColumnFinder.Column;
import dev.penstock.replicator.render.NumberForm;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.setup.PublishedColumns;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints type declarations for the rows of published tables. */
@Command(
        name = "types",
        mixinStandardHelpOptions = true,
        description = {
            "Prints types for the rows of published tables.",
            "The types of numbers follow the source's settings: with a URL those of penstock init."
        },
        footer = {
            "",
            "Example: penstock types --typescript postgresql://penstock@db.example:5432/shop > tables.ts",
            "Exit codes: 0 ok, 2 usage, 3 there is no such publication, 6 the database cannot be read.",
            "See docs/recipes/typescript.md."
        })
public final class TypesCommand implements Callable<Integer> {

    /** Settings that {@code penstock init} writes. */
    private static final NumberForms NUMBERS = new NumberForms(NumberForm.TEXT, NumberForm.SAFE);

    /** Required but not read: there is only one language yet. */
    @SuppressWarnings("UnusedVariable")
    @Option(names = "--typescript", required = true, description = "Print types for the TypeScript client.")
    private boolean typescript;

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Spec
    private @Nullable CommandSpec spec;

    private final CliEnvironment cli;

    public TypesCommand(CliEnvironment cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        SourceConfig source = database.source(cli, "types --typescript", NUMBERS);
        Map<String, List<Column>> tables = columns(source);
        if (tables.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.NOT_FOUND,
                    "the database has no publication '" + source.publication() + "' with tables",
                    "name yours with --publication, or create it with penstock doctor --fix");
        }
        Objects.requireNonNull(spec).commandLine().getOut().print(TypeScriptText.of(tables));
        return ExitCode.OK;
    }

    private static Map<String, List<Column>> columns(SourceConfig source) {
        try {
            return PublishedColumns.of(source);
        } catch (NotAccepted e) {
            throw new CommandFailed(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()), "");
        }
    }
}
