package dev.penstock.broker.cli.archives;

import dev.penstock.base.text.Offsets;
import dev.penstock.broker.cli.backups.BackupTargetOptions;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.features.archives.sql.ArchivedTable;
import dev.penstock.broker.features.archives.sql.DuckSql;
import dev.penstock.broker.features.archives.sql.TableSearch;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.client.StartAt;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveCheck;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableName;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The commands that work on an archive alone, without a running cluster. */
final class StoredArchiveCommands {

    static final String HISTORY =
            "The beginning of a history ID. It is needed if a restored cluster has added to the archive.";

    private StoredArchiveCommands() {}

    @Command(mixinStandardHelpOptions = true)
    abstract static class OfArchive implements Runnable {

        @Mixin
        private final BackupTargetOptions options = new BackupTargetOptions();

        @Option(names = "--history", paramLabel = "ID", description = HISTORY)
        private @Nullable String history;

        @Spec
        private @Nullable CommandSpec spec;

        abstract void read(Archive archive, String root) throws IOException;

        @Override
        public final void run() {
            options.run(target -> {
                try {
                    read(
                            Archive.open(target, Optional.ofNullable(history), Scratch.ofThisMachine()),
                            target.toString());
                } catch (ArchiveException e) {
                    throw new CommandFailed(exitCodeOf(e), String.valueOf(e.getMessage()), "");
                }
            });
        }

        private static int exitCodeOf(ArchiveException refusal) {
            return switch (refusal.kind()) {
                case NOT_FOUND -> ExitCode.NOT_FOUND;
                case AMBIGUOUS, OUT_OF_RANGE -> ExitCode.USAGE;
                case NOT_WHOLE, FOREIGN -> ExitCode.FAILURE;
            };
        }

        final PrintWriter out() {
            return Objects.requireNonNull(spec).commandLine().getOut();
        }

        final PrintWriter err() {
            return Objects.requireNonNull(spec).commandLine().getErr();
        }

        final StartPosition position(String text) {
            StartAt at = StartPositionOption.parse(text, err(), InstantSource.system());
            try {
                return StartPositions.parse(
                        at instanceof StartAt.Named named ? named.value() : text.strip(), "the position");
            } catch (HttpFailure e) {
                throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
            }
        }
    }

    @Command(
            name = "verify",
            description = "Reads an archive, and names each file that is missing or damaged.",
            footer = {"", "Example: penstock archive verify /mnt/archive"})
    static final class Verify extends OfArchive {

        @Option(
                names = "--at",
                paramLabel = "OFFSET",
                description = "Expect no files before this offset, because they have expired. Default: expect all.")
        private long start;

        @Override
        void read(Archive archive, String root) throws IOException {
            ArchiveCheck check = ArchiveCheck.of(
                    archive,
                    start,
                    err()::println,
                    file -> err().println("warning: " + file
                            + " has no description in files/; it is missing unless a sink is about to write it"));
            out().println("whole: " + Quantities.count(check.ranges(), "file") + " with "
                    + Quantities.count(check.events(), "event")
                    + " of stream " + archive.newest().stream() + ", up to offset "
                    + Offsets.format(archive.last().last()));
            out().flush();
            if (check.problems() > 0) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        root + " has " + Quantities.count(check.problems(), "problem"),
                        "put the files back from a copy or from the bucket's versions; the other ranges can still be used");
            }
        }
    }

    @Command(
            name = "sql",
            description = "Prints a query for DuckDB: the changes of a table, or with --as-of its rows at a time.",
            footer = {
                "",
                "Example: penstock archive sql /mnt/archive --table public.orders --as-of '2026-11-21 10:00' | duckdb"
            })
    static final class Sql extends OfArchive {

        @Option(
                names = "--table",
                paramLabel = "SCHEMA.TABLE",
                required = true,
                description = "The name of a table, which can be a partitioned one.")
        private String table = "";

        @Option(
                names = "--as-of",
                paramLabel = "TIME",
                description =
                        "The rows as they were at this time, or with latest at the end of the archive. It needs an earlier backfill.")
        private @Nullable String asOf;

        @Mixin
        private final StartPositionOption start = new StartPositionOption();

        @Option(names = "--until", paramLabel = "POSITION", description = "Only the changes before this position.")
        private @Nullable String until;

        @Override
        void read(Archive archive, String root) throws IOException {
            TableSearch search = new TableSearch(archive, name());
            Optional<String> at = start.given();
            if (asOf == null) {
                StartPosition end = position(Objects.requireNonNullElse(until, "latest"));
                ArchivedTable found = search.changes(position(at.orElse("earliest")), end);
                found.lacks()
                        .forEach(cause -> err().println("warning: the archive may lack changes of " + name().text()
                                + " in this range, because for some of it " + cause));
                out().println(DuckSql.changes(found, root));
            } else if (at.isPresent() || until != null) {
                throw new CommandFailed(ExitCode.USAGE, "expected --as-of without --at, --after and --until", "");
            } else {
                OptionalLong micros = asOf.equals("latest")
                        ? OptionalLong.empty()
                        : OptionalLong.of(ChronoUnit.MICROS.between(
                                Instant.EPOCH, StartPositionOption.time(asOf.strip(), "latest or a time", err())));
                out().println(DuckSql.asOf(search.asOf(micros), root));
            }
        }

        private TableName name() {
            try {
                return TableName.parseOrPublic(table);
            } catch (IllegalArgumentException e) {
                throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
            }
        }
    }
}
