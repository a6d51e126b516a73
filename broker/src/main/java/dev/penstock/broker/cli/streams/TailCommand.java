package dev.penstock.broker.cli.streams;

import dev.penstock.base.ports.Risk;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.EventQuery;
import dev.penstock.client.EventSearch;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StartAt;
import dev.penstock.client.StreamInfo;
import dev.penstock.client.Transform;
import dev.penstock.storage.model.StreamKind;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Follows a stream. Needs no group, and leases nothing. */
@Command(
        name = "tail",
        description = {
            "Prints events as they arrive, up to --until or Ctrl-C.",
            "Without --at or --after it prints only new events."
        },
        footer = {"", "Example: penstock tail --at -15m --table public.orders --where 'record.amount > 100'"})
public final class TailCommand extends ClientCommand implements Runnable {

    private static final int PAGE_EVENTS = 200;

    /** Long, so that there are few requests, but shorter than the time-outs of proxies. */
    private static final Duration WAIT = Duration.ofSeconds(20);

    @Parameters(paramLabel = "STREAM", arity = "0..1", description = "Name of the stream. Default: the only stream.")
    private String stream = "";

    @Mixin
    private final StartPositionOption position = new StartPositionOption();

    @Mixin
    private final UntilOption until = new UntilOption();

    @Option(names = "--limit", paramLabel = "N", defaultValue = "0", description = "End after this number of events.")
    private long limit;

    @Mixin
    private final EventOptions events = new EventOptions();

    @Option(names = "--where", paramLabel = "EXPRESSION", description = "Only events for which this filter is true.")
    private String where = "";

    @Mixin
    private final TransformOptions.Whole transformOptions = new TransformOptions.Whole();

    private Transform transform = Transform.none();

    private long left;

    @Override
    public void run() {
        PenstockClient client = session.client();
        if (stream.isEmpty()) {
            stream = onlyOne(client.streams(), "STREAM");
        }
        left = limit > 0 ? limit : Long.MAX_VALUE;
        transform = transformOptions.over(Transform.none());
        if (until.isGiven() && position.given().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected --at or --after with --until",
                    "--at earliest begins with the oldest event");
        }
        Optional<StartAt> end = until.offset(client.search(stream), session, () -> stream);
        session.cli().endWithOutput().run();
        if (end.isPresent()) {
            printRange(client, end.get());
        } else if (showsAll()) {
            printAll(client, firstOffset(client));
        } else {
            String first = firstOffset(client);
            warnOfFilter(client);
            printSelected(client, first);
        }
    }

    private boolean showsAll() {
        return events.tables().isEmpty() && events.actions().isEmpty() && where.isEmpty() && transform.isNone();
    }

    private void printRange(PenstockClient client, StartAt end) {
        EventSearch search = client.search(stream).transformedBy(transform);
        EventQuery query = EventQuery.OLDEST
                .filteredBy(events.tables(), events.actions(), where)
                .endingBefore(end);
        String from = position.given().orElseThrow();
        StartAt next = StartPositionOption.parse(from, session, () -> stream) instanceof StartAt.Named named
                ? named
                : new StartAt.Named("at", from);
        if (!showsAll()) {
            warnOfFilter(client);
        }
        while (wantsMore()) {
            EventSearch.Page page = search.list(query.startingAt(next), (int) Math.min(PAGE_EVENTS, left));
            session.warn(page.warnings());
            page.events().forEach(this::print);
            if (page.scan().complete()) {
                return;
            }
            next = StartAt.at(page.scan().to());
        }
    }

    private void printAll(PenstockClient client, String first) {
        String offset = first;
        while (wantsMore()) {
            EventPage page = client.events(stream, offset, (int) Math.min(PAGE_EVENTS, left), WAIT);
            page.events().forEach(this::print);
            offset = page.next();
        }
    }

    /** Only a live stream has a filter. It begins after an offset, which must be in the stream. */
    private void printSelected(PenstockClient client, String first) {
        long after = Long.parseLong(first) - 1;
        while (after >= Long.parseLong(client.stream(stream).latest())) {
            client.events(stream, Long.toString(after), 1, WAIT);
        }
        FollowOptions options = new FollowOptions(
                Long.toString(after),
                events.tables(),
                events.actions(),
                where,
                TailCommand::failUnlessReconnecting,
                transform,
                // Its reader is a person, who has got the warnings.
                Stream.of(Risk.values()).map(Risk::word).toList());
        try (EventStream live = client.follow(stream, options)) {
            Iterator<Event> selected = live.iterator();
            while (wantsMore() && selected.hasNext()) {
                print(selected.next());
            }
        }
    }

    /** Like any other command, this one ends if no node can be reached. */
    private static void failUnlessReconnecting(PenstockException failure) {
        if (!failure.code().equals(PenstockException.NO_ANSWER)) {
            throw failure;
        }
    }

    /** A filter that can never match would look like an idle stream. */
    private void warnOfFilter(PenstockClient client) {
        GroupSpec filter = events.narrow(GroupSpec.named("tail").on(stream));
        filter = where.isEmpty() ? filter : filter.matching(where);
        session.warn(
                transform.isNone()
                        ? client.testFilter(filter, 1).warnings()
                        : client.transforms().test(transform, filter, null, 1).warnings());
    }

    private boolean wantsMore() {
        return left > 0 && !session.out().checkError();
    }

    private void print(Event event) {
        if (left > 0) {
            left--;
            session.out().println(session.isJson() || transform.isShaped() ? event.toString() : line(event));
        }
    }

    /** @param argument the one that names a stream */
    public static String onlyOne(List<StreamInfo> all, String argument) {
        List<StreamInfo> streams = defaults(all);
        if (streams.size() != 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    streams.isEmpty()
                            ? "there is no stream yet"
                            : "expected " + argument + ", because there are several streams",
                    streams.isEmpty()
                            ? "penstock status shows whether a source is read"
                            : "name one of "
                                    + streams.stream().map(StreamInfo::name).collect(Collectors.joining(", ")));
        }
        return streams.get(0).name();
    }

    /** Returns the streams of a command that names none. One without a source counts only where there is no other. */
    public static List<StreamInfo> defaults(List<StreamInfo> all) {
        List<StreamInfo> ofSources = all.stream()
                .filter(one -> StreamKind.of(one.name()).hasSource())
                .toList();
        return ofSources.isEmpty() ? all : ofSources;
    }

    private String firstOffset(PenstockClient client) {
        String from = position.given().orElse("latest");
        if (from.equals("latest")) {
            return client.stream(stream).latest();
        }
        if (from.equals("earliest")) {
            return client.stream(stream).earliest();
        }
        StartAt.Named start = (StartAt.Named) StartPositionOption.parse(from, session, () -> stream);
        if (!start.what().equals("offset")) {
            EventSearch.Page first = client.search(stream)
                    .list(EventQuery.OLDEST.startingAt(start).withPreview(256), 1);
            session.warn(first.warnings());
            return first.scan().from();
        }
        String end = client.stream(stream).latest();
        if (Long.parseLong(from) > Long.parseLong(end)) {
            session.err().println("waiting: stream " + stream + " ends at " + end + ", before this offset");
        }
        return from;
    }

    public static String line(Event event) {
        String table = event.table().isEmpty() ? "-" : event.schema() + "." + event.table();
        String time = event.metadata().path("commit_timestamp").asText("-");
        String values =
                event.error().isEmpty() ? Event.text(event.key()) + "  " + Event.text(event.row()) : event.error();
        return event.offset() + "  " + time + "  " + event.action() + "  " + table + "  " + values;
    }
}
