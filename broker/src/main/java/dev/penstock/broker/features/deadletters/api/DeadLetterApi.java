package dev.penstock.broker.features.deadletters.api;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.DeadLetterService.Changed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Listed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.deadletters.DeadLetterService.Query;
import dev.penstock.broker.features.deadletters.DeadLetterService.Selection;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.groups.api.InspectMessages;
import dev.penstock.broker.features.groups.api.InspectionResponses;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.ReadEvents;
import dev.penstock.broker.features.streams.api.SearchEvents;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.storage.model.EventFilter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/groups/{group}/dead-letters} and {@code …/redrive}: each call does a bounded part and returns the position
 * for the next one.
 */
public final class DeadLetterApi {

    private static final int DEFAULT_LISTED = 100;
    private static final int DEFAULT_CHANGED = 1_000;

    /** A second's worth. */
    private static final int MAX_RATE = DeadLetterService.MAX_CHANGED;

    private final GroupService groups;
    private final ReaderPool readers;
    private final WebhookGuard guard;

    public DeadLetterApi(GroupService groups, ReaderPool readers, WebhookGuard guard) {
        this.groups = groups;
        this.readers = readers;
        this.guard = guard;
    }

    public RouteHandler list() {
        return exchange -> {
            Request request = exchange.request();
            request.onlyQuery("offset", "limit", "events", "order", "preview", "search");
            Optional<DeadLetterSearch> search = request.query("search").map(text -> search(exchange, text));
            boolean newestFirst = SearchEvents.isNewestFirst(request);
            EventPreview preview = EventPreview.of(request);
            Query query = new Query(
                    GroupNames.ofGroup(exchange),
                    request.query("offset").map(OffsetInput::parse).orElse(newestFirst ? Long.MAX_VALUE : 0),
                    request.query("limit").map(ReadEvents::limit).orElse(DEFAULT_LISTED),
                    request.query("events").map(InspectMessages::flag).orElse(false) || search.isPresent(),
                    newestFirst);
            return readers.readEvents(() -> InspectionResponses.deadLetters(
                    search.isPresent()
                            ? groups.deadLetters().search(query, search.get()::matches)
                            : groups.deadLetters().list(query),
                    "dead_letters",
                    preview));
        };
    }

    /** The scope view lists dead letters without their contents, which the results of searches would reveal. */
    private DeadLetterSearch search(Exchange exchange, String text) {
        String group = GroupNames.ofGroup(exchange);
        Identity identity = exchange.identity();
        guard.check(identity, group);
        if (!identity.may(Scope.CONSUME, group)) {
            throw new HttpFailure(
                    ErrorCode.FORBIDDEN,
                    "the key '" + identity.keyId() + "' lacks the scope consume:" + group
                            + ", which is needed because a search reads the contents of rows");
        }
        return new DeadLetterSearch(text);
    }

    public RouteHandler show() {
        return exchange -> {
            exchange.request().onlyQuery("preview");
            EventPreview preview = EventPreview.of(exchange.request());
            long number = number(exchange);
            Query query = new Query(GroupNames.ofGroup(exchange), number, 1, true);
            return readers.readEvents(() -> one(groups.deadLetters().list(query), number, preview));
        };
    }

    private static Response one(Page page, long number, EventPreview preview) {
        Listed found = page.deadLetters().stream()
                .filter(listed -> listed.deadLetter().number() == number)
                .findFirst()
                .orElseThrow(() -> new Refused(
                                ErrorCode.NOT_FOUND,
                                "there is no dead letter " + Offsets.format(number)
                                        + " in this group: it was put back, dropped, or never there")
                        .withLogIndex(page.logIndex()));
        return InspectionResponses.deadLetter(found, page.logIndex(), preview);
    }

    private static long number(Exchange exchange) {
        return OffsetInput.parse(exchange.parameter("dead_letter"));
    }

    public RouteHandler redrive() {
        return exchange -> {
            exchange.request().onlyQuery();
            String group = GroupNames.ofGroup(exchange);
            JsonMembers members = JsonMembers.ofBody(exchange.request());
            EventFilter filter = FilterMembers.of(members);
            List<Long> numbers = members.texts("dead_letters", DeadLetterService.MAX_CHANGED).stream()
                    .map(OffsetInput::parse)
                    .toList();
            long from = members.offset("offset").orElse(0);
            long max = members.integer("max", 1, DeadLetterService.MAX_CHANGED).orElse(DEFAULT_CHANGED);
            OptionalLong rate = members.integer("rate", 1, MAX_RATE);
            members.end();
            Selection selection = new Selection(group, filter, numbers, from, (int) Math.min(max, rate.orElse(max)));
            return groups.deadLetters().redrive(selection).thenApply(changed -> redriven(changed, rate.isPresent()));
        };
    }

    public static Response redriven(Changed changed, boolean paced) {
        return GroupResponses.json(200, changed.logIndex(), out -> {
            out.writeStartObject();
            out.writeNumberField("redriven", changed.changed());
            out.writeNumberField("looked_at", changed.looked());
            out.writeStringField("next", next(changed));
            if (paced && changed.next().isPresent()) {
                out.writeStringField("again_in", "1s");
            }
            out.writeEndObject();
        });
    }

    public RouteHandler purge() {
        return exchange -> {
            Request request = exchange.request();
            request.onlyQuery("offset", "max");
            Selection selection = new Selection(
                    GroupNames.ofGroup(exchange),
                    EventFilter.ALL,
                    List.of(),
                    request.query("offset").map(OffsetInput::parse).orElse(0L),
                    request.query("max").map(DeadLetterApi::max).orElse(DEFAULT_CHANGED));
            return groups.deadLetters().drop(selection).thenApply(DeadLetterApi::dropped);
        };
    }

    private static int max(String text) {
        int bound = DeadLetterService.MAX_CHANGED;
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > bound) {
            throw HttpFailure.invalid("expected a whole number from 1 to " + bound + " for 'max', but got '"
                    + HttpFailure.shown(text) + "'");
        }
        return Integer.parseInt(text);
    }

    /** One that is not there any more is dropped already. */
    public RouteHandler drop() {
        return exchange -> {
            exchange.request().onlyQuery();
            long number = number(exchange);
            Selection selection =
                    new Selection(GroupNames.ofGroup(exchange), EventFilter.ALL, List.of(number), number, 1);
            return groups.deadLetters().drop(selection).thenApply(DeadLetterApi::dropped);
        };
    }

    private static Response dropped(Changed changed) {
        return GroupResponses.json(200, changed.logIndex(), out -> {
            out.writeStartObject();
            out.writeNumberField("dropped", changed.changed());
            out.writeStringField("next", next(changed));
            out.writeEndObject();
        });
    }

    private static @Nullable String next(Changed changed) {
        return changed.next().isPresent() ? Offsets.format(changed.next().getAsLong()) : null;
    }
}
