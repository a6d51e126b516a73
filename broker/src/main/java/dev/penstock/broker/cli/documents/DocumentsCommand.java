package dev.penstock.broker.cli.documents;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.client.Documents;
import dev.penstock.client.Documents.Definition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Defines, lists and tries documents. */
@Command(
        name = "documents",
        description = {
            "Joins rows with their parents and children.",
            "The documents are the rows of the table documents.NAME, and are sent again whenever one of their rows changes. Only a reader that names this table gets them."
        },
        footer = {"", "See docs/shape/documents.md."},
        subcommands = {
            DocumentsCommand.Add.class,
            DocumentsCommand.Preview.class,
            DocumentsCommand.Ls.class,
            DocumentsCommand.Show.class,
            DocumentsCommand.Update.class,
            DocumentsCommand.Rebuild.class,
            DocumentsCommand.Rm.class
        })
public final class DocumentsCommand extends ParentCommand {
    static final long POLL_NANOS = Duration.ofMillis(500).toNanos();
    static final String STREAM = "Stream whose source has the tables. Default: the only stream.";
    private static final String REQUIRED = "expected --root, the table of which each row is one document";

    /** A command for one definition. */
    abstract static class Named extends ClientCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the documents.")
        String name = "";

        final Documents documents() {
            return session.client().documents();
        }
    }

    /** A command that prints a definition, and can wait for its build. */
    abstract static class Describing extends Named implements Callable<Integer> {
        @Option(
                names = "--wait",
                description =
                        "Show the progress, and return when all documents are built. The exit code is 1 if the definition is broken.")
        private boolean waits;

        final int print(Definition first) {
            session.warn(first.warnings());
            Definition last = waits ? built(first) : first;
            DocumentsOutput.describe(session, last);
            return waits && last.state().equals("broken") ? ExitCode.FAILURE : ExitCode.OK;
        }

        private Definition built(Definition first) {
            Definition now = first;
            String shown = "";
            while (!now.state().equals("live") && !now.state().equals("broken")) {
                String progress = DocumentsOutput.headline(now);
                if (!progress.equals(shown) && !session.isJson()) {
                    session.err().println(progress);
                }
                shown = progress;
                LockSupport.parkNanos(this, POLL_NANOS);
                now = documents().describe(name);
            }
            return now;
        }
    }

    @Command(
            name = "add",
            aliases = "create",
            description = "Defines documents, and builds the existing ones.",
            footer = {"", "Example: penstock documents add order_docs --root orders --with items.products"})
    static final class Add extends Describing {
        @Mixin
        private final SettingOptions settings = SettingOptions.withDefaults(DocumentSettings.ALL);

        @Option(names = "--stream", paramLabel = "NAME", description = STREAM)
        private @Nullable String stream;

        @Override
        public Integer call() {
            Map<String, Object> wanted = settings.complete(REQUIRED);
            Definition added = documents().add(name, stream, wanted);
            int exitCode = print(added);
            session.err()
                    .println("next: penstock groups create GROUP" + (stream == null ? "" : " --stream " + stream)
                            + " --table " + added.table() + " --at earliest");
            return exitCode;
        }
    }

    @Command(
            name = "preview",
            aliases = "check",
            description = {
                "Checks the tables, and prints one document from Postgres.",
                "It takes the name of a definition, or --root and --with, and stores nothing."
            },
            footer = {
                "",
                "Exit code 1: a check has failed. Exit code 3: no row has the primary key.",
                "",
                "Example: penstock documents preview --root orders --with customers --key 42"
            })
    static final class Preview extends ClientCommand implements Callable<Integer> {
        @Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of the documents.")
        private @Nullable String name;

        @Mixin
        private final SettingOptions settings = SettingOptions.withDefaults(DocumentSettings.OF_TREE);

        @Option(names = "--stream", paramLabel = "NAME", description = STREAM)
        private @Nullable String stream;

        @Option(
                names = "--key",
                paramLabel = "VALUE",
                description =
                        "Primary key of the root's row, repeated for each of its columns. Default: the first row.")
        private List<String> key = List.of();

        @Override
        public Integer call() {
            if (name == null ? settings.given().isEmpty() : !settings.given().isEmpty() || stream != null) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected either the name of a definition, or --root with the other options",
                        "");
            }
            Documents documents = session.client().documents();
            Documents.Preview preview = name == null
                    ? documents.preview(stream, settings.complete(REQUIRED), key)
                    : documents.preview(name, key);
            DocumentsOutput.preview(session, preview);
            return DocumentsOutput.hasFailed(preview.findings()) ? ExitCode.FAILURE : ExitCode.OK;
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists the definitions with their progress.")
    static final class Ls extends ClientCommand implements Runnable {
        @Override
        public void run() {
            DocumentsOutput.list(session, session.client().documents().list());
        }
    }

    @Command(
            name = "show",
            aliases = "describe",
            description = "Shows the joins, the progress and the problems of a definition.")
    static final class Show extends Describing {
        @Override
        public Integer call() {
            return print(documents().describe(name));
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes a definition.",
                "--with and --columns replace the present lists, and an empty text clears one. Other tables or columns build all documents again."
            })
    static final class Update extends Describing {
        @Mixin
        private final SettingOptions settings = SettingOptions.withoutDefaults(DocumentSettings.ALL);

        @Override
        public Integer call() {
            if (settings.given().isEmpty()) {
                throw new CommandFailed(ExitCode.USAGE, "expected --root, --with, --columns or --rate", "");
            }
            return print(documents().update(name, settings.given()));
        }
    }

    @Command(name = "rebuild", description = "Reads the foreign keys again, and builds all documents again.")
    static final class Rebuild extends Describing {
        @Override
        public Integer call() {
            return print(documents().rebuild(name));
        }
    }

    /** @param names as a description of one definition has them */
    static String readersOf(String table, @Nullable List<String> names) {
        return "the readers of " + table + " ("
                + (Objects.requireNonNull(names).isEmpty() ? "none at present" : String.join(", ", names)) + ")";
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description = "Deletes a definition. The stored documents stay in the stream.")
    static final class Rm extends Named implements Runnable {
        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.requireOfScript(name, "the definition '" + name + "' would be deleted", "");
            Documents.Definition definition = documents().describe(name);
            consent.ask(readersOf(definition.table(), definition.readers()) + " would get no more documents");
            documents().delete(name);
            session.err().println("removed " + name);
        }
    }
}
