package dev.penstock.broker.cli.sources;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.PasswordFile;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.client.SourceInfo;
import dev.penstock.client.Sources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands {@code sources add|update|pause|resume|forget|rm}. Stateless. */
final class SourceChangeCommands {

    private SourceChangeCommands() {}

    private static void show(Session session, SourceInfo changed) {
        if (session.isJson()) {
            session.out().println(session.client().json("/v1/sources/" + changed.name()));
        } else {
            SourcesCommand.print(session, List.of(changed));
        }
        if (changed.warnings() != null) {
            session.warn(changed.warnings());
        }
    }

    @Command(
            name = "add",
            description = {
                "Adds a database, whose changes go to a stream with the name of the source.",
                "The database is checked first, and not added if it cannot be read. For its existing rows, use penstock"
                        + " backfill.",
                "If the source exists, what you do not name stays as it is."
            },
            footer = {
                "",
                "The password is taken from --password-file, the URL or PGPASSWORD. The cluster stores it encrypted with its"
                        + " master key, and never shows it.",
                "",
                "Example: penstock sources add crm postgresql://penstock@db.example/crm --table public.leads"
            })
    static final class Add extends ClientCommand implements Runnable {

        @Parameters(index = "0", paramLabel = "NAME", description = "Name for the source and its stream.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "URL",
                description = "postgresql://user@host:port/database, as for psql or JDBC.")
        private String url = "";

        @Option(
                names = "--node-password-file",
                paramLabel = "NAME",
                description =
                        "Instead of a password: name of a file in node.secrets_dir of each node. It is read for each"
                                + " connection.")
        private @Nullable String nodePasswordFile;

        @Option(
                names = "--slot",
                paramLabel = "NAME",
                description =
                        "Replication slot. If it exists and is unused, it is adopted. Default: a new slot penstock_NAME.")
        private @Nullable String slot;

        @Option(names = "--publication", paramLabel = "NAME", description = "Publication. Default: penstock.")
        private @Nullable String publication;

        @Option(
                names = "--table",
                paramLabel = "SCHEMA.TABLE",
                split = ",",
                description =
                        "Table or pattern for the publication, which is created if it is missing. May be repeated.")
        private List<String> tables = new ArrayList<>();

        @Mixin
        private final SettingOptions settings = SettingOptions.ofSource();

        @Mixin
        private final PasswordFile passwordFile = new PasswordFile();

        @Override
        public void run() {
            DatabaseArgument target = DatabaseArgument.parse(url, "", session.cli());
            String password = passwordFile.password().orElse(target.password());
            Sources sources = session.client().sources();
            Map<String, Object> given = settings.given();
            SourceInfo added = sources.add(
                    new Sources.NewSource(
                            name,
                            target.url().text(),
                            nodePasswordFile == null && !password.isEmpty() ? password : null,
                            nodePasswordFile,
                            slot,
                            publication,
                            tables,
                            null),
                    given);
            show(session, added);
        }
    }

    @Command(
            name = "update",
            description = {
                "Changes the connection or the settings of a source. What you do not name stays.",
                "The database is checked first. Database, slot and publication cannot be changed."
            },
            footer = {"", "Example: penstock sources update crm --password-file new-password.txt"})
    static final class Update extends ClientCommand.OfDefaultSource implements Runnable {

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "URL",
                description =
                        "New connection string. A password in it, or else in PGPASSWORD, replaces the stored one.")
        private @Nullable String url;

        @Option(
                names = "--node-password-file",
                paramLabel = "NAME",
                description = "Instead of a password: name of a file in node.secrets_dir of each node.")
        private @Nullable String nodePasswordFile;

        @Mixin
        private final SettingOptions settings = SettingOptions.withoutDefaults(CaptureSettings.ALL);

        @Mixin
        private final PasswordFile passwordFile = new PasswordFile();

        @Override
        public void run() {
            Map<String, Object> changes = new LinkedHashMap<>(settings.given());
            if (url != null) {
                DatabaseArgument target = DatabaseArgument.parse(url, "", session.cli());
                changes.put("url", target.url().text());
                if (nodePasswordFile == null && !target.password().isEmpty()) {
                    changes.put("password", target.password());
                }
            }
            passwordFile.password().ifPresent(password -> changes.put("password", password));
            if (nodePasswordFile != null) {
                changes.put("password_file", nodePasswordFile);
            }
            if (changes.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected something to change",
                        "give the source's name and a URL, or --password-file, or a setting");
            }
            show(session, session.client().sources().update(source(), changes));
        }
    }

    @Command(
            name = "pause",
            description =
                    "Stops reading a source until it is resumed. Nothing is lost, but Postgres retains all WAL on its disk"
                            + " meanwhile.",
            footer = {"", "Example: penstock sources pause crm"})
    static final class Pause extends ClientCommand.OfSource implements Runnable {

        @Override
        public void run() {
            show(session, session.client().sources().pause(source));
        }
    }

    @Command(
            name = "resume",
            description = "Resumes a paused source where it stopped.",
            footer = {"", "Example: penstock sources resume crm"})
    static final class Resume extends ClientCommand.OfSource implements Runnable {

        @Override
        public void run() {
            show(session, session.client().sources().resume(source));
        }
    }

    @Command(
            name = "take-slot",
            description = {
                "Lets a source read a slot that another cluster has used.",
                "A new or restored source waits for this. Stop the other cluster first, because a slot that it is reading is never taken."
            },
            footer = {"", "Example: penstock sources take-slot main --yes"})
    static final class TakeSlot extends ClientCommand.OfSource implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require(
                    source, "the cluster that used the slot, and its backups, could only continue with a gap", "");
            SourceInfo info = session.client().sources().takeSlot(source);
            if (session.isJson()) {
                show(session, info);
            } else {
                session.out()
                        .println("source " + source
                                + " takes its slot unless another cluster is reading it; see penstock status");
            }
        }
    }

    @Command(
            name = "forget",
            description = {
                "Makes the source stop storing a table, or confirms that the table was removed from the publication on purpose.",
                "Status and /health/sources no longer report it, and its events stay in the stream. The source cannot read the"
                        + " changes that it has left out again.",
                "A source that has stored its whole publication stores only its other present tables from then on."
            },
            footer = {"", "Example: penstock sources forget main public.old_orders"})
    static final class Forget extends ClientCommand.OfSource implements Runnable {

        @Parameters(index = "1", paramLabel = "SCHEMA.TABLE", description = "Name of the table, from /health/sources.")
        private String table = "";

        @Override
        public void run() {
            if (!session.client().sources().forget(source, table)) {
                throw new CommandFailed(
                        ExitCode.NOT_FOUND,
                        "the publication of source " + source + " never had a table " + table,
                        "see /health/sources for the names");
            }
            session.err().println("table " + table + " is not stored, and no longer reported as missing");
        }
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description = {
                "Removes a source that was added. Its stream and groups stay.",
                "Without --drop its slot stays too, and retains WAL: if you add the source again, it continues there."
            },
            footer = {"", "Example: penstock sources delete crm --drop"})
    static final class Remove extends ClientCommand.OfSource implements Runnable {

        @Option(
                names = "--drop",
                description =
                        "Also drop slot and publication in the database. What somebody else may use is kept, with the reason.")
        private boolean drop;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        private String consequence(SourceInfo found) {
            String removal =
                    "source '" + source + "' would be removed, and its stream would get no more changes of database '"
                            + found.database() + "'. ";
            return drop
                    ? removal + "Slot '" + found.slot() + "' and publication '" + found.publication()
                            + "' would be dropped, unless somebody else may use them. The changes that the slot holds would be lost"
                    : removal + "Slot '" + found.slot() + "' would stay, and retain WAL on the disk of the database";
        }

        @Override
        public void run() {
            if (consent.willAsk()) {
                consent.ask(consequence(session.client().sources().show(source)));
            }
            Sources.Removed removed = session.client().sources().remove(source, drop);
            if (session.isJson()) {
                session.out().println(removed.toJson());
            }
            session.err()
                    .println("source " + source + " is removed" + (removed.slotDropped() ? ", its slot is dropped" : "")
                            + "; stream " + removed.stream() + " stays");
            if (removed.slotDropped()) {
                session.err().println("dropped slot '" + removed.slot() + "'");
            }
            if (removed.publicationDropped()) {
                session.err().println("dropped publication '" + removed.publication() + "'");
            }
            if (removed.detail() != null) {
                session.err().println(removed.detail());
            }
        }
    }
}
