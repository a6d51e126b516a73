package dev.penstock.broker.cli.tables;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.sources.DatabaseOptions;
import dev.penstock.broker.features.tables.RowTypes;
import dev.penstock.client.TableVersions;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.inspection.ColumnFinder.Column;
import dev.penstock.replicator.setup.PublishedColumns;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints type declarations for the rows of published tables. */
@Command(
        name = "types",
        description = {
            "Prints types for the rows of published tables.",
            "It asks the cluster, with an API key that has the scope read. With a database's URL or --config it asks Postgres itself.",
            "The types of numbers follow the source's settings: with a URL those of penstock init."
        },
        footer = {
            "",
            "Example: penstock types --typescript > tables.ts",
            "Example: penstock types --java --package com.example.shop > Tables.java",
            "Exit codes: 0 ok, 2 usage, 3 there is no such publication, 6 the database cannot be read.",
            "See docs/consume/typescript.md and docs/consume/java.md#typed-rows."
        })
public final class TypesCommand extends ClientCommand implements Runnable {

    @Option(names = "--typescript", description = "Print types for the TypeScript client.")
    private boolean typescript;

    @Option(names = "--java", description = "Print the class Tables, with records for the Java client.")
    private boolean java;

    @Option(names = "--package", paramLabel = "NAME", description = "Package of the Java class. Default: none.")
    private String javaPackage = "";

    @Mixin
    private final StreamOption stream = new StreamOption();

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Override
    public void run() {
        RowTypes types = wanted();
        String text = database.isGiven() ? types.of(columnsFromDatabase()) : fromCluster();
        if (session.isJson()) {
            session.out().println(JsonNodeFactory.instance.objectNode().put("text", text));
        } else {
            session.out().print(text);
        }
        session.out().flush();
    }

    private RowTypes wanted() {
        if (typescript == java) {
            throw new CommandFailed(ExitCode.USAGE, "expected either --typescript or --java", "");
        }
        if (stream.isGiven() && database.isGiven()) {
            throw new CommandFailed(ExitCode.USAGE, "expected either --stream or the options of a database", "");
        }
        try {
            return new RowTypes(java ? RowTypes.Language.JAVA : RowTypes.Language.TYPESCRIPT, javaPackage);
        } catch (IllegalArgumentException wrong) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(wrong.getMessage()), "");
        }
    }

    private String fromCluster() {
        TableVersions tables = stream.tables(session);
        return java ? tables.javaRecords(javaPackage) : tables.typeScriptTypes();
    }

    private Map<String, List<Column>> columnsFromDatabase() {
        SourceConfig source = database.source(
                session.cli(), java ? "types --java" : "types --typescript", CaptureSettings.OF_NEW_SOURCE);
        Map<String, List<Column>> tables;
        try {
            tables = PublishedColumns.of(source);
        } catch (NotAccepted e) {
            throw new CommandFailed(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()), "");
        }
        if (tables.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.NOT_FOUND,
                    "the database has no publication '" + source.publication() + "' with tables",
                    "name yours with --publication, or create it with penstock doctor --fix");
        }
        return tables;
    }
}
