package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.inspect.GroupInspection;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Place;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.features.streams.api.ReadEvents;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** {@code GET /v1/groups/{group}/messages}: what is where, since when, and why. */
public final class InspectMessages implements RouteHandler {

    private static final int DEFAULT_ITEMS = 100;

    /** The position that a response returns in {@code next}: an offset and the hash of a key. */
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,19})-([0-9a-f]{16})");

    private final GroupService groups;
    private final ReaderPool readers;

    public InspectMessages(GroupService groups, ReaderPool readers) {
        this.groups = groups;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery("state", "offset", "limit", "events", "preview");
        EventPreview preview = EventPreview.of(request);
        String group = GroupNames.ofGroup(exchange);
        String state = request.query("state").orElse("");
        String from = request.query("offset").orElse("0");
        int limit = request.query("limit").map(ReadEvents::limit).orElse(DEFAULT_ITEMS);
        boolean events = request.query("events").map(InspectMessages::flag).orElse(false);
        if (state.equals("parked")) {
            GroupInspection.BlockedKeyQuery query =
                    new GroupInspection.BlockedKeyQuery(group, place(from), limit, events);
            return readers.readEvents(() -> InspectionResponses.blocked(groups.blocked(query), preview));
        }
        if (state.equals("dead")) {
            DeadLetterService.Query query = new DeadLetterService.Query(group, OffsetInput.parse(from), limit, events);
            return readers.readEvents(
                    () -> InspectionResponses.deadLetters(groups.deadLetters().list(query), "messages", preview));
        }
        GroupInspection.Query query = new GroupInspection.Query(
                group, request.query("state").map(InspectMessages::state), OffsetInput.parse(from), limit, events);
        return readers.readEvents(() -> InspectionResponses.messages(groups.messages(query), preview));
    }

    private static State state(String text) {
        return switch (text) {
            case "in_flight" -> State.LEASED;
            case "delayed" -> State.DELAYED;
            case "ready" -> State.READY;
            case "dying" -> State.EXHAUSTED;
            default ->
                throw HttpFailure.invalid("expected in_flight, delayed, ready, dying, parked or dead for 'state', but"
                        + " got '" + HttpFailure.shown(text) + "'; without it all that is unsettled is listed");
        };
    }

    public static boolean flag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw HttpFailure.invalid("expected true or false for 'events', but got '" + HttpFailure.shown(text) + "'");
        }
        return text.equals("true");
    }

    private static Place place(String text) {
        var parts = PLACE.matcher(text);
        return parts.matches()
                ? new Place(OffsetInput.parse(parts.group(1)), Long.parseUnsignedLong(parts.group(2), 16))
                : new Place(OffsetInput.parse(text), 0);
    }
}
