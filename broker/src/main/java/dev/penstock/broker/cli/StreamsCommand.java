package dev.penstock.broker.cli;

import dev.penstock.broker.config.Sizes;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StreamInfo;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Manages streams. */
@Command(
        name = "streams",
        description = "Lists and deletes streams, and sets their retention.",
        subcommands = {
            StreamsCommand.Ls.class,
            StreamsCommand.Show.class,
            StreamsCommand.Retain.class,
            StreamsCommand.Remove.class
        })
final class StreamsCommand extends ParentCommand {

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
        return String.join(", ", limits);
    }

    private static String contents(StreamInfo stream) {
        return Quantities.count(stream.events(), "event") + " (" + Quantities.bytes(stream.bytes()) + ")";
    }

    @Command(name = "ls", description = "Lists all streams.")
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
    static final class Show extends ClientCommand.OfStream implements Runnable {

        @Override
        public void run() {
            PrintWriter out = session.out();
            PenstockClient client = session.client();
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
                "Sets the retention of a stream; without options, shows it.",
                "Events above a limit are deleted, oldest first, also if groups have not acknowledged them. To delay this"
                        + " for a group: penstock groups update GROUP --retention hold."
            },
            footer = {"", "Example: ./penstock streams retention main --time 7d --bytes 20GiB"})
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

        @Option(names = "--unlimited", description = "Keep all events.")
        private boolean unlimited;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            boolean limits = time != null || bytes != null;
            if ((limits || holdBytes != null) && unlimited) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--unlimited and a limit exclude each other", "give one of the two");
            }
            if (holdBytes != null && !limits) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--hold-bytes needs a limit", "give --time, --bytes or both with it");
            }
            PenstockClient client = session.client();
            StreamInfo now = limits || unlimited ? change(client) : client.stream(stream);
            if (session.isJson()) {
                session.out().println(client.json("/v1/streams/" + Names.inPath(stream)));
            } else {
                print(session.out(), List.of(now));
            }
        }

        private StreamInfo change(PenstockClient client) {
            Long size = size("--bytes", bytes);
            Long heldSize = size("--hold-bytes", holdBytes);
            if (unlimited) {
                return client.retain(stream, null, null, null);
            }
            List<String> limits = new ArrayList<>();
            if (time != null) {
                limits.add("that are older than " + Quantities.age(time.toMillis() / 1e3));
            }
            if (size != null) {
                limits.add("beyond its newest " + Quantities.bytes(size));
            }
            String deleted =
                    "its events " + String.join(", and those ", limits) + ", also if groups have not acknowledged them";
            if (consent.willAsk()) {
                StreamInfo before = client.stream(stream);
                consent.ask("stream '" + stream + "', which has " + contents(before) + " and keeps " + retention(before)
                        + ", would delete " + deleted);
            }
            StreamInfo changed = client.retain(stream, time, size, heldSize);
            session.err().println("from now on stream " + stream + " deletes " + deleted);
            return changed;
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
            name = "rm",
            description =
                    "Deletes a stream with its events. First remove its source (penstock sources rm) and its groups. A new"
                            + " source can then have this name.",
            footer = {"", "Example: ./penstock streams rm crm --yes"})
    static final class Remove extends ClientCommand.OfStream implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.requireOfScript(stream, "stream '" + stream + "' would be deleted with all its events", "");
            PenstockClient client = session.client();
            String contents = contentsIfKnown(client);
            consent.ask("stream '" + stream + "' would be deleted with " + contents);
            client.deleteStream(stream);
            session.err().println("removed " + stream + " with " + contents);
        }

        /** The node may be behind, or an earlier deletion unfinished. Only the deletion tells whether there is one. */
        private String contentsIfKnown(PenstockClient client) {
            try {
                return contents(client.stream(stream));
            } catch (PenstockException e) {
                if (Failures.exitCodeOf(e) != ExitCode.NOT_FOUND) {
                    throw e;
                }
                return "all its events";
            }
        }
    }
}
