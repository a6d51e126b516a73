package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.deadletters.api.DeadLetterApi;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.inspect.BlockedReason;
import dev.penstock.broker.features.groups.inspect.GroupInspection;
import dev.penstock.broker.features.groups.inspect.GroupInspection.BlockedKeyPage;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Messages;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Place;
import dev.penstock.broker.features.streams.api.Event;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Redact;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.broker.http.view.Withheld;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The route that lists the messages of a group with their states. Thread-safe. */
record InspectionApi(GroupService groups, ReaderPool readers, WebhookGuard guard) {

    /** The position that a response returns in {@code next}: an offset and the hash of a key. */
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,19})-([0-9a-f]{16})");

    record MessagesQuery(
            @As(GroupNames.OfGroup.class) String group,

            @Doc(
                    "By default, all unacknowledged messages. `parked` lists the blocked rows of an ordered group, also those among the 20,000 events from `scan` on.")
            @Words({"in_flight", "delayed", "ready", "dying", "parked", "dead"})
            Optional<String> state,

            @Doc("The member `next` of the previous response.") @Default("0")
            String offset,

            @Default("100") @As(Codecs.Limit.class) int limit,

            @Doc(
                    "Includes the events, up to 4 MiB in all. Only the scope `admin` gets those that the filter does not select, or on which it fails.")
            @Default("false")
            boolean events,

            @JsonUnwrapped EventPreview preview) {}

    record UnsettledPage(
            @Safe @Doc("Sorted by offset, with redriven and replayed messages last.")
            List<ListedMessage> messages,

            @Safe @Doc("Where the next request starts, or null at the end.") @As(Codecs.Offset.class) @Nullable
            Long next) {}

    record DeadMessagePage(
            @Safe List<DeadLetterApi.DeadLetter> messages,

            @Safe @Doc("Where the next request starts, or null at the end.") @As(Codecs.Offset.class) @Nullable
            Long next) {}

    @Redact(KeyInNext.class)
    record ParkedPage(
            @Safe @Doc("The longest wait comes first.") List<ParkedKey> parked,

            @Safe @Doc("Where the next request starts, or null at the end.") @Nullable
            String next) {}

    record ParkedKey(
            @Doc("In a group that hides columns, it tells nothing about the primary key.")
            String keyHash,

            @Safe @Nullable String table,

            @Safe
            @Doc("The first blocked event. It can be lower for a while after a change of the leader.")
            @As(Codecs.Offset.class)
            long offset,

            @Safe @Doc("Null, and without `event`, if the event at `offset` has another primary key.") @Nullable
            String id,

            @Safe @Doc(ListedMessage.WHY) BlockedReason why,
            @Safe Optional<ListedMessage> blockedBy,
            @As(Event.OrMessage.class) Optional<JsonSlice> event) {}

    /** The position after a page of parked keys is the hash of a key, from which a short key can be guessed. */
    static final class KeyInNext implements Consumer<ObjectNode> {
        @Override
        public void accept(ObjectNode page) {
            if (page.has("parked")) {
                Withheld.withhold(page, "next");
                page.putNull("next");
            }
        }
    }

    Route route() {
        return GroupApi.API
                .get(GroupApi.ONE + "/messages", Access.group().orView())
                .named("inspectMessages", "List the unacknowledged messages of a group, without leasing them.")
                .parameters(MessagesQuery.class)
                .returns(200, UnsettledPage.class, "A page, which may be short without being the last.")
                .returns(200, DeadMessagePage.class, "The state `dead` gives dead letters.")
                .returns(200, ParkedPage.class, "The state `parked` gives rows.")
                .fails(UNKNOWN_GROUP)
                .handleRaw(call -> readers.readEvents(
                        () -> list(call.parameters(), call.exchange().identity().may(Scope.ADMIN))
                                .toResponse()))
                .around(guard::aroundListing)
                .onLeader(Repeat.SAFE);
    }

    private Reply<?> list(MessagesQuery query, boolean isAdmin) {
        String state = query.state().orElse("");
        EventPreview preview = query.preview();
        if (state.equals("parked")) {
            return blocked(
                    groups.blocked(new GroupInspection.BlockedKeyQuery(
                            query.group(), place(query.offset()), query.limit(), query.events(), isAdmin)),
                    preview);
        }
        long from = OffsetInput.parse(query.offset());
        if (state.equals("dead")) {
            Page dead = groups.deadLetters()
                    .list(new DeadLetterService.Query(
                            query.group(), from, query.limit(), query.events(), false, isAdmin));
            List<DeadLetterApi.DeadLetter> shown = dead.deadLetters().stream()
                    .map(one -> DeadLetterApi.shown(one, preview))
                    .toList();
            return Reply.ok(new DeadMessagePage(shown, Codecs.Offset.orNull(dead.next())))
                    .withLogIndex(dead.logIndex());
        }
        Optional<UnsettledMessage.State> only = Stream.of(UnsettledMessage.State.values())
                .filter(one -> ListedMessage.word(one).equals(state))
                .findFirst();
        return messages(
                groups.messages(
                        new GroupInspection.Query(query.group(), only, from, query.limit(), query.events(), isAdmin)),
                preview);
    }

    static Reply<UnsettledPage> messages(Messages found, EventPreview preview) {
        Stream<ListedMessage> messages = found.messages().stream()
                .map(one ->
                        ListedMessage.of(one, found.wallMillis(), one.event().flatMap(preview::ifRendered)));
        return Reply.ok(new UnsettledPage(messages.toList(), Codecs.Offset.orNull(found.next())))
                .withLogIndex(found.logIndex());
    }

    static Reply<ParkedPage> blocked(BlockedKeyPage found, EventPreview preview) {
        List<ParkedKey> keys = found.keys().stream()
                .map(key -> new ParkedKey(
                        HexFormat.of().toHexDigits(key.blocked().key()),
                        key.table().orElse(null),
                        key.blocked().offset(),
                        key.first().map(RenderedEvent::ulid).orElse(null),
                        key.why(),
                        key.blockedBy().map(one -> ListedMessage.of(one, found.wallMillis(), Optional.empty())),
                        key.first().flatMap(preview::ifRendered)))
                .toList();
        String next = found.next()
                .map(place ->
                        Offsets.format(place.offset()) + "-" + HexFormat.of().toHexDigits(place.key()))
                .orElse(null);
        return Reply.ok(new ParkedPage(keys, next)).withLogIndex(found.logIndex());
    }

    private static Place place(String text) {
        var parts = PLACE.matcher(text);
        return parts.matches()
                ? new Place(OffsetInput.parse(parts.group(1)), Long.parseUnsignedLong(parts.group(2), 16))
                : new Place(OffsetInput.parse(text), 0);
    }
}
