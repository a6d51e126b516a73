package dev.penstock.broker.cli.archives;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.cli.backups.BackupTargetOptions;
import dev.penstock.broker.cli.backups.BucketOptions;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.Fills;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StartAt;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that fill streams from archives. */
final class FillCommands {

    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();

    private FillCommands() {}

    private static void print(Session session, List<Fills.Fill> fills) {
        TextTable table = new TextTable("stream", "state", "start", "until", "events", "of", "failure");
        fills.forEach(one -> table.row(
                one.stream(),
                one.state(),
                one.start(),
                one.until(),
                one.events(),
                one.totalEvents(),
                Objects.requireNonNullElse(one.failure(), "")));
        table.print(session.out());
    }

    @Command(
            name = "fill",
            description = {
                "Fills a new stream with a range of an archive, and shows the progress.",
                "The events have the ids, offsets and bytes that they had. The cluster goes on if you end this command."
            },
            footer = {
                "",
                "Example: penstock archive fill --sink lake --at '2026-11-21 10:00' --until '2026-11-21 11:00'"
            })
    static final class Begin extends ClientCommand implements Runnable {

        @Parameters(
                arity = "0..1",
                paramLabel = "TARGET",
                description =
                        "A directory that the nodes can read, or s3://BUCKET/PREFIX. The cluster gets the access key in "
                                + BackupTargetOptions.KEY_ID + " and " + BackupTargetOptions.SECRET
                                + ", if these are set.")
        private @Nullable String target;

        @Option(
                names = "--sink",
                paramLabel = "NAME",
                description = "The sink that writes the archive, instead of TARGET.")
        private @Nullable String sink;

        @Mixin
        private final BucketOptions bucket = new BucketOptions();

        @Option(names = "--history", paramLabel = "ID", description = StoredArchiveCommands.HISTORY)
        private @Nullable String history;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "The new stream has the name of the archived one, a dot, and this name. Default: replay.")
        private String name = "replay";

        @Mixin
        private final StartPositionOption position = new StartPositionOption();

        @Mixin
        private final UntilOption until = new UntilOption();

        @Option(names = "--no-wait", description = "Return as soon as the fill has begun.")
        private boolean returnsAtOnce;

        @Override
        public void run() {
            Fills fills = session.client().fills();
            Fills.Fill begun = fills.begin(
                    name,
                    origin(),
                    StartPositionOption.parse(
                            position.given().orElse("earliest"), session.err(), InstantSource.system()),
                    until.position(session, InstantSource.system()).orElseGet(StartAt::latest));
            Fills.Fill fill = returnsAtOnce ? begun : await(fills, begun);
            if (session.isJson()) {
                session.out().println(fill);
            } else {
                print(session, List.of(fill));
                session.err().println("next: penstock groups create NAME --stream " + fill.stream() + " --at earliest");
                session.err()
                        .println(
                                "note: a copy of a table also gets the rows of the archive's own backfills, but a group does not");
            }
        }

        private Map<String, Object> origin() {
            if ((target == null) == (sink == null)) {
                throw new CommandFailed(ExitCode.USAGE, "expected either TARGET or --sink", "");
            }
            Map<String, Object> origin = new LinkedHashMap<>();
            Optional.ofNullable(sink).ifPresent(own -> origin.put("sink", own));
            Optional.ofNullable(target).ifPresent(named -> origin.put("archive", access(named)));
            Optional.ofNullable(history).ifPresent(chosen -> origin.put("history", chosen));
            return origin;
        }

        private Map<String, Object> access(String named) {
            if (!named.contains("://")) {
                return Map.of(
                        "target", Path.of(named).toAbsolutePath().normalize().toString());
            }
            if (!variable(BackupTargetOptions.TOKEN).isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "a fill cannot use the temporary key of " + BackupTargetOptions.TOKEN
                                + ", because the cluster keeps the key until it is done",
                        "give a key that does not expire, or copy the archive to a directory and name that");
            }
            Map<String, Object> access =
                    new LinkedHashMap<>(Map.of("target", named, "virtual_host", bucket.virtualHost()));
            access.put("endpoint", bucket.endpoint(this::variable));
            access.put("region", bucket.region().isEmpty() ? variable(BucketOptions.REGION) : bucket.region());
            access.put("access_key_id", variable(BackupTargetOptions.KEY_ID));
            access.put("secret_access_key", variable(BackupTargetOptions.SECRET));
            access.values().removeIf(""::equals);
            return access;
        }

        private String variable(String variable) {
            return session.cli().variable(variable).strip();
        }

        /** The cluster tries a failed fill again, so a failure is only shown. */
        private Fills.Fill await(Fills fills, Fills.Fill begun) {
            Fills.Fill now = begun;
            String shown = "";
            while (!now.done()) {
                String progress = now.stream() + ": " + now.events() + " of " + now.totalEvents() + " events"
                        + (now.failure() == null ? "" : "; it waits, because " + now.failure());
                if (!progress.equals(shown)) {
                    session.err().println(progress);
                }
                shown = progress;
                LockSupport.parkNanos(this, POLL_NANOS);
                now = look(fills, now);
            }
            return now;
        }

        /** An election can take longer than the client repeats a request. */
        private static Fills.Fill look(Fills fills, Fills.Fill last) {
            try {
                return fills.list().stream()
                        .filter(one -> one.stream().equals(last.stream()))
                        .findFirst()
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.NOT_FOUND, "the stream " + last.stream() + " was deleted", ""));
            } catch (PenstockException e) {
                if (e.status() == ErrorCode.NO_LEADER.status()) {
                    return last;
                }
                throw e;
            }
        }
    }

    @Command(name = "fills", description = "Lists the streams that are filled from archives, with their progress.")
    static final class ListAll extends ClientCommand implements Runnable {
        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/fills"));
            } else {
                print(session, session.client().fills().list());
            }
        }
    }
}
