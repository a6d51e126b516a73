package dev.penstock.broker.cli.streams;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.Event;
import dev.penstock.client.EventQuery;
import dev.penstock.client.EventSearch;
import dev.penstock.client.StartAt;
import dev.penstock.client.Transform;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists stored events: a search, one event, or a transaction. */
@Command(
        name = "events",
        description = "Lists and searches the stored events, newest first.",
        footer = {"", "Example: penstock events --table public.orders --where 'record.amount > 100' --limit 10"})
public final class EventsCommand extends ClientCommand implements Runnable {

    private static final int PAGE_EVENTS = 1_000;

    /** Of a row in a line of text. */
    private static final int PREVIEW_BYTES = 2_048;

    @Mixin
    private final SearchOptions options = new SearchOptions();

    @Mixin
    private final EventOptions events = new EventOptions();

    @Option(names = "--where", paramLabel = "EXPRESSION", description = "Only events for which this filter is true.")
    private String where = "";

    @Option(
            names = "--oldest-first",
            description = "List from old to new, as --after, --at earliest, and --until with a start do.")
    private boolean oldestFirst;

    @Mixin
    private final StartPositionOption position = new StartPositionOption();

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Start at this commit time, such as 2026-11-21T10:00:00Z or -15m.")
    private @Nullable String time;

    @Option(names = "--lsn", paramLabel = "LSN", description = "Start at this commit LSN, such as 0/16B3748.")
    private @Nullable String lsn;

    @Mixin
    private final UntilOption until = new UntilOption();

    @Mixin
    private final TransformOptions.Whole transformOptions = new TransformOptions.Whole();

    @Option(names = "--id", paramLabel = "EVENT", description = "Print only the event with this id or offset, as JSON.")
    private @Nullable String id;

    @Option(
            names = "--transaction",
            paramLabel = "EVENT",
            description = "List the transaction of the event with this id or offset, oldest first.")
    private @Nullable String transaction;

    private @Nullable String offset;
    private Transform transform = Transform.none();
    private Optional<StartAt> end = Optional.empty();

    @Override
    public void run() {
        offset = position.given().orElse(null);
        oldestFirst |= position.isAfter()
                || "earliest".equals(offset)
                || (until.isGiven() && (offset != null || time != null || lsn != null));
        checkOptions();
        transform = transformOptions.over(Transform.none());
        EventSearch search = options.search(session).transformedBy(transform);
        end = until.offset(search, session, this::stream);
        if (id != null) {
            session.out().println(search.event(id));
            return;
        }
        List<Event> found = new ArrayList<>();
        int left = options.limit();
        String next = offset;
        do {
            EventSearch.Page page = page(search, next, Math.min(PAGE_EVENTS, left));
            session.warn(page.warnings());
            page.events().forEach(session.isJson() ? found::add : this::print);
            left -= page.events().size();
            next = page.scan().complete() ? null : page.next();
            EventSearch.Transaction stored = page.transaction();
            if (next == null && stored != null && !stored.whole()) {
                session.err()
                        .println(
                                "warning: the stream has only a part of this transaction, as after retention or a gap");
            }
            if (transaction == null) {
                options.report(session, page.scan(), !oldestFirst);
            }
        } while (next != null && left > 0 && !session.out().checkError());
        if (session.isJson()) {
            session.printPage("events", found, next);
        }
        if (next != null) {
            session.err()
                    .println("there may be more: --at " + next + (oldestFirst ? " --oldest-first" : "")
                            + end.filter(any -> oldestFirst)
                                    .map(offset -> " --until " + ((StartAt.Named) offset).value())
                                    .orElse(""));
        } else if (left == options.limit()) {
            session.err().println("no event was found");
        }
    }

    private String stream() {
        return options.stream(session.client());
    }

    private void checkOptions() {
        if (Stream.of(offset, time, lsn).filter(Objects::nonNull).count() > 1) {
            throw new CommandFailed(ExitCode.USAGE, "expected only one of --at, --after, --time and --lsn", "");
        }
        boolean searches = time != null
                || lsn != null
                || until.isGiven()
                || !where.isEmpty()
                || !events.tables().isEmpty()
                || !events.actions().isEmpty();
        if ((id != null && (searches || offset != null || transaction != null)) || (transaction != null && searches)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "expected --id or --transaction alone, without a filter, a start or an end", "");
        }
    }

    private EventSearch.Page page(EventSearch search, @Nullable String from, int limit) {
        if (transaction != null) {
            return search.transaction(transaction, from, limit);
        }
        EventQuery query = (oldestFirst ? EventQuery.OLDEST : EventQuery.NEWEST)
                .filteredBy(events.tables(), events.actions(), where)
                .withPreview(session.isJson() || transform.isShaped() ? 0 : PREVIEW_BYTES);
        query = end.map(query::endingBefore).orElse(query);
        if (from != null) {
            StartAt start = StartPositionOption.parse(from, session, this::stream);
            query = query.startingAt(start instanceof StartAt.Word ? new StartAt.Named("at", from) : start);
        } else if (time != null) {
            query = query.startingAt(StartAt.time(StartPositionOption.time(
                    time,
                    "--time 2026-11-21T10:00:00Z or -15m",
                    session.err(),
                    StartPositionOption.clockOf(session, this::stream))));
        } else if (lsn != null) {
            query = query.startingAt(StartAt.lsn(lsn));
        }
        return search.list(query, limit);
    }

    private void print(Event event) {
        session.out().println(transform.isShaped() ? event.toString() : TailCommand.line(event));
        if (event.json().has("filter_error")) {
            session.err()
                    .println("warning: the filter fails on event " + event.offset() + ": "
                            + event.json().path("filter_error").asText());
        }
    }
}
