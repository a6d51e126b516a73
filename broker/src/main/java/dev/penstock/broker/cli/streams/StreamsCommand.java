package dev.penstock.broker.cli.streams;

import dev.penstock.base.config.Sizes;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.DurationOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.cli.common.Names;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StreamInfo;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages streams. */
@Command(
        name = "streams",
        description = "Lists and deletes streams, and sets their retention.",
        subcommands = {
            StreamsCommand.Ls.class,
            StreamsCommand.Show.class,
            StreamsCommand.Retain.class,
            StreamsCommand.Remove.class,
            StreamTokenCommand.class
        })
public final class StreamsCommand extends ParentCommand {

    private static void print(PrintWriter out, List<StreamInfo> streams) {
        TextTable table = new TextTable("stream", "events", "size", "earliest", "end", "retention");
        streams.forEach(stream -> table.row(
                stream.name(),
                stream.events(),
                Quantities.bytes(stream.bytes()),
                stream.earliest(),
                stream.latest(),
                retention(stream)));
        table.print(out);
    }

    private static String retention(StreamInfo stream) {
        StreamInfo.Retention kept = stream.retention();
        if (kept == null) {
            return "everything";
        }
        List<String> limits = new ArrayList<>();
        if (kept.time() != null) {
            limits.add(Quantities.age(DurationOption.parse(kept.time()).toMillis() / 1e3));
        }
        if (kept.bytes() != null) {
            limits.add(Quantities.bytes(kept.bytes()));
        }
        if (kept.diskShare() != null) {
            limits.add(kept.diskShare() + " % of the disk");
        }
        return String.join(", ", limits);
    }

    private static String contents(StreamInfo stream) {
        return Quantities.count(stream.events(), "event") + " (" + Quantities.bytes(stream.bytes()) + ")";
    }

    /** The node may be behind, or an earlier deletion unfinished. Only a change tells whether the stream exists. */
    private static Optional<StreamInfo> ifKnown(PenstockClient client, String stream) {
        try {
            return Optional.of(client.stream(stream));
        } catch (PenstockException e) {
            if (Failures.exitCodeOf(e) != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists all streams.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            PrintWriter out = session.out();
            PenstockClient client = session.client();
            if (session.isJson()) {
                out.println(client.json("/v1/streams"));
            } else {
                print(out, client.streams());
            }
        }
    }

    @Command(name = "show", description = "Shows one stream.")
    static final class Show extends ClientCommand implements Runnable {

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "STREAM",
                description = "Name of the stream. Default: the only stream.")
        private String named = "";

        @Override
        public void run() {
            PrintWriter out = session.out();
            PenstockClient client = session.client();
            String stream = named.isEmpty() ? TailCommand.onlyOne(client.streams(), "STREAM") : named;
            if (session.isJson()) {
                out.println(client.json("/v1/streams/" + Names.inPath(stream)));
            } else {
                print(out, List.of(client.stream(stream)));
            }
        }
    }

    @Command(
            name = "retention",
            description = {
                "Replaces the retention of a stream; without options, shows it.",
                "With --disk-share only events that every group has acknowledged are deleted, and only when the disks are nearly full."
                        + " Events above --time or --bytes are deleted, oldest first, also if groups have not acknowledged"
                        + " them. To delay this for a group: penstock groups update GROUP --retention hold."
            },
            footer = {
                "",
                "Examples:",
                "  penstock streams retention main --disk-share 70",
                "  penstock streams retention main --time 7d --bytes 20GiB"
            })
    static final class Retain extends ClientCommand.OfStream implements Runnable {

        @Option(
                names = "--time",
                paramLabel = "DURATION",
                description = "Time for which events are kept. Default: no limit.")
        private @Nullable Duration time;

        @Option(
                names = "--bytes",
                paramLabel = "SIZE",
                description = "Size of the kept events, on each node. Default: no limit.")
        private @Nullable String bytes;

        @Option(
                names = "--hold-bytes",
                paramLabel = "SIZE",
                description =
                        "Size up to which events are kept for groups with --retention hold. Default: twice --bytes,"
                                + " at least 10GiB.")
        private @Nullable String holdBytes;

        @Option(
                names = "--disk-share",
                paramLabel = "PERCENT",
                description = "Delete the oldest acknowledged events once all streams take this share of the smallest"
                        + " disk, 1 to 90. Default: never.")
        private @Nullable String diskShare;

        @Option(names = "--unlimited", description = "Keep all events.")
        private boolean unlimited;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            boolean limits = time != null || bytes != null;
            if ((limits || holdBytes != null || diskShare != null) && unlimited) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--unlimited and a limit exclude each other", "give one of the two");
            }
            if (holdBytes != null && !limits) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--hold-bytes needs a limit", "give --time, --bytes or both with it");
            }
            PenstockClient client = session.client();
            StreamInfo now = limits || unlimited || diskShare != null ? change(client) : client.stream(stream);
            if (session.isJson()) {
                session.out().println(client.json("/v1/streams/" + Names.inPath(stream)));
            } else {
                print(session.out(), List.of(now));
            }
        }

        private StreamInfo change(PenstockClient client) {
            Long size = size("--bytes", bytes);
            Long heldSize = size("--hold-bytes", holdBytes);
            Integer percent = percent(diskShare);
            Optional<StreamInfo> before = ifKnown(client, stream);
            List<String> removed =
                    before.map(StreamInfo::retention).map(this::removedFrom).orElse(List.of());
            String removal = "the earlier " + String.join(" and ", removed);
            Optional<String> deleted = deletedBy(size);
            if (deleted.isPresent() && consent.willAsk()) {
                StreamInfo known = before.orElseGet(() -> client.stream(stream));
                consent.ask("stream '" + stream + "', which has " + contents(known) + " and keeps " + retention(known)
                        + ", would delete " + deleted.get() + (removed.isEmpty() ? "" : "; this removes " + removal));
            }
            StreamInfo changed = client.retain(stream, time, size, heldSize, percent);
            PrintWriter err = session.err();
            deleted.ifPresent(events -> err.println("from now on stream " + stream + " deletes " + events));
            if (percent != null) {
                err.println("from now on stream " + stream + " deletes its oldest events once all streams take "
                        + percent + " % of the smallest disk, as far as every group has acknowledged them");
            }
            if (!removed.isEmpty()) {
                err.println("this removed " + removal
                        + (unlimited
                                ? ""
                                : ", because the command replaces the whole retention: give all options together"));
            }
            return changed;
        }

        /** The events that the limits delete whether or not they are acknowledged; empty without limits. */
        private Optional<String> deletedBy(@Nullable Long size) {
            List<String> limits = new ArrayList<>();
            if (time != null) {
                limits.add("that are older than " + Quantities.age(time.toMillis() / 1e3));
            }
            if (size != null) {
                limits.add("beyond its newest " + Quantities.bytes(size));
            }
            return limits.isEmpty()
                    ? Optional.empty()
                    : Optional.of("its events " + String.join(", and those ", limits)
                            + ", also if groups have not acknowledged them");
        }

        /** The options of the present retention that this command does not give again. */
        private List<String> removedFrom(StreamInfo.Retention kept) {
            List<String> removed = new ArrayList<>();
            if (time == null && kept.time() != null) {
                removed.add("--time of "
                        + Quantities.age(DurationOption.parse(kept.time()).toMillis() / 1e3));
            }
            if (bytes == null && kept.bytes() != null) {
                removed.add("--bytes of " + Quantities.bytes(kept.bytes()));
            }
            long usualHold = new Retention(0, Objects.requireNonNullElse(kept.bytes(), 0L), 0).holdLimitBytes();
            if (holdBytes == null && kept.holdBytes() != null && kept.holdBytes() != usualHold) {
                removed.add("--hold-bytes of " + Quantities.bytes(kept.holdBytes()));
            }
            if (diskShare == null && kept.diskShare() != null) {
                removed.add("--disk-share of " + kept.diskShare() + " %");
            }
            return removed;
        }

        private static @Nullable Integer percent(@Nullable String text) {
            if (text == null) {
                return null;
            }
            int percent = text.matches("[0-9]{1,3}%?") ? Integer.parseInt(text.replace("%", "")) : 0;
            if (percent < 1 || percent > DiskShare.MAX_PERCENT) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected a percentage from 1 to " + DiskShare.MAX_PERCENT + " for --disk-share, but got '"
                                + text + "'",
                        "give a whole number such as " + DiskShare.RECOMMENDED_PERCENT);
            }
            return percent;
        }

        private static @Nullable Long size(String option, @Nullable String text) {
            if (text == null) {
                return null;
            }
            try {
                return Sizes.parseBytes(text);
            } catch (IllegalArgumentException e) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected a size such as 20GiB for " + option + ", but got '" + text + "'",
                        "give a whole number with KiB, MiB, GiB or TiB");
            }
        }
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description =
                    "Deletes a stream with its events. First remove its source (penstock sources delete) and its groups. A new"
                            + " source can then have this name.",
            footer = {"", "Example: penstock streams delete crm --yes"})
    static final class Remove extends ClientCommand.OfStream implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.requireOfScript(stream, "stream '" + stream + "' would be deleted with all its events", "");
            PenstockClient client = session.client();
            String contents =
                    ifKnown(client, stream).map(StreamsCommand::contents).orElse("all its events");
            consent.ask("stream '" + stream + "' would be deleted with " + contents);
            client.deleteStream(stream);
            session.err().println("removed " + stream + " with " + contents);
        }
    }
}
