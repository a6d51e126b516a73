package dev.penstock.broker.features.deadletters.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_CHANGED;
import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.REDRIVE_REFUSED;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;
import static dev.penstock.broker.features.deadletters.DeadLetterService.MAX_CHANGED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.DeadLetterService.Listed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.deadletters.DeadLetterService.Query;
import dev.penstock.broker.features.deadletters.DeadLetterService.Selection;
import dev.penstock.broker.features.deadletters.DeadLetterService.Total;
import dev.penstock.broker.features.deadletters.LateChanges;
import dev.penstock.broker.features.streams.api.Event;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes of dead letters. Each request does a bounded part, and returns the position for the next one. Thread-safe. */
public record DeadLetterApi(DeadLetterService deadLetters, ReaderPool readers, WebhookGuard guard) {

    private static final Api API = new Api("dead letters", "Messages that have failed too often.");
    private static final String ALL = "/v1/groups/{group}/dead-letters";
    private static final String ONE = ALL + "/{dead_letter}";
    static final String FROM = "The number to start at, such as `next` of the previous response.";
    static final String DIED_UNTIL =
            "Spares the dead letters that have died after this time, such as `last_died_at` of the list.";

    record ListQuery(
            @As(GroupNames.OfGroup.class) String group,
            @Doc(FROM) @As(Codecs.Offset.class) Optional<Long> offset,
            @Default("100") @As(Codecs.Limit.class) int limit,
            @Doc("Includes the events.") @Default("false") boolean events,

            @Doc(
                    "Lists only those whose last error, table or row contains this text in any case, with their events. One request reads at most 10,000 dead letters. The scope `view` cannot search.")
            @Range(min = 1, max = 200)
            Optional<String> search,

            @Default("asc") @Words({"asc", "desc"}) String order,

            @Doc("Includes `total` and `last_died_at`.") @Default("false")
            boolean total,

            @JsonUnwrapped EventPreview preview) {}

    record OnePath(
            @As(GroupNames.OfGroup.class) String group,

            @Doc("The number of the dead letter.") @As(Codecs.Offset.class)
            long deadLetter) {}

    record ShowQuery(
            @JsonUnwrapped OnePath path, @JsonUnwrapped EventPreview preview) {}

    record DropQuery(
            @As(GroupNames.OfGroup.class) String group,

            @Doc(FROM) @Default("0") @As(Codecs.Offset.class)
            long offset,

            @Default("1000") @Range(min = 1, max = MAX_CHANGED)
            int max,

            @Doc(DIED_UNTIL) Optional<Instant> diedUntil) {}

    record RedriveDeadLettersRequest(
            @As(FilterMembers.class) Optional<EventFilter> filter,

            @Doc("Redrives only the dead letters with these numbers.") @Default("") @Range(max = MAX_CHANGED)
            List<String> deadLetters,

            @Doc(FROM) @Default("0") @As(Codecs.Offset.class)
            long offset,

            @Default("1000") @Range(min = 1, max = MAX_CHANGED)
            int max,

            @Doc("Dead letters a second. This request redrives those of one second.") @Range(min = 1, max = MAX_CHANGED)
            Optional<Integer> rate,

            @Doc(DIED_UNTIL) Optional<Instant> diedUntil,

            @Doc(Redriven.EARLIER) @As(Codecs.Offset.class) Optional<Long> redrivenFrom,

            @Doc(Redriven.EARLIER) @As(Codecs.Offset.class) Optional<Long> redrivenUntil) {}

    record DeadLetterPage(
            @Safe List<DeadLetter> deadLetters,

            @Safe @Doc("Where the next request starts, or null at the end.") @As(Codecs.Offset.class) @Nullable
            Long next,

            @Safe @Doc("The number of all dead letters of the group, whatever the search.")
            Optional<Long> total,

            @Safe @Doc("When the last of those in `total` died. It is not present if there is none.")
            Optional<Instant> lastDiedAt) {}

    public record DeadLetter(
            @Safe @Doc("Its number in the group.") @As(Codecs.Offset.class)
            long deadLetter,

            @Safe @As(Codecs.Offset.class) long offset,
            @Safe String id,
            @Safe @Nullable String table,
            @Safe Action action,
            @Safe @Words("dead") String state,

            @Doc(
                    "It is `max_deliveries`, `retention` of a queue, `filter_failed`, `transform_failed`, or `rejected` by a consumer, by a sink, or for a truncate that has blocked its table.")
            String reason,

            @Safe @Doc("All deliveries, also those before an earlier redrive.")
            int deliveryCount,

            @Safe Instant firstDeliveredAt,
            @Safe Instant lastDeliveredAt,
            @Safe Instant diedAt,

            @Safe @Doc("True if a replay has sent the message, and otherwise not present.")
            Optional<Boolean> replay,

            @Doc("The last `error` of a nack, or the last failure at a destination.")
            Optional<String> lastError,

            @Doc(
                    "With the reason `filter_failed` only the scope `admin` gets it, because it may be a row that the group must not see.")
            @As(Event.OrMessage.class)
            Optional<JsonSlice> event) {}

    record Dropped(
            int dropped,

            @Doc("Where the next request starts, or null at the end.") @As(Codecs.Offset.class) @Nullable
            Long next) {}

    public List<Route> routes() {
        return List.of(
                API.get(ALL, Access.group().orView())
                        .named("listDeadLetters", "List the dead letters of a group, sorted by number.")
                        .parameters(ListQuery.class)
                        .returns(200, DeadLetterPage.class, "A page, which may be short without being the last.")
                        .fails(UNKNOWN_GROUP)
                        .handle(call -> list(call.exchange().identity(), call.parameters()))
                        .around(guard::aroundListing)
                        .onLeader(Repeat.SAFE),
                API.get(ONE, Access.group().orView())
                        .named("showDeadLetter", "Get a dead letter with its event.")
                        .parameters(ShowQuery.class)
                        .returns(200, DeadLetter.class, "The dead letter.")
                        .fails(UNKNOWN_GROUP, NOT_FOUND)
                        .handle(call ->
                                readers.readEvents(() -> show(call.exchange().identity(), call.parameters())))
                        .around(guard::aroundListing)
                        .onLeader(Repeat.SAFE),
                API.delete(ALL, Access.admin())
                        .named("dropDeadLetters", "Delete dead letters, a limited number in each request.")
                        .parameters(DropQuery.class)
                        .returns(200, Dropped.class, "How many were deleted, and where to continue.")
                        .fails(UNKNOWN_GROUP, GROUP_CHANGED)
                        .handle(call -> drop(call.parameters(), List.of()))
                        .onLeader(Repeat.NEVER),
                API.delete(ONE, Access.admin())
                        .named("dropDeadLetter", "Delete a dead letter.")
                        .parameters(OnePath.class)
                        .returns(200, Dropped.class, "The count is 0 if it was not stored any more.")
                        .fails(UNKNOWN_GROUP, GROUP_CHANGED)
                        .handle(call -> drop(call.parameters()))
                        .onLeader(Repeat.SAFE),
                API.post("/v1/groups/{group}/redrive", Access.admin())
                        .named("redriveDeadLetters", """
                                Deliver dead letters again, a limited number in each request. An event on which \
                                `filter` fails stays a dead letter. A repeated request skips the messages that were \
                                redriven already. A request with a truncate that could erase later rows is refused, and \
                                redrives nothing.""")
                        .parameters(GroupPath.class)
                        .body(RedriveDeadLettersRequest.class)
                        .returns(200, Redriven.class, "How many were redriven, and where to continue.")
                        .fails(UNKNOWN_GROUP, GROUP_CHANGED, REDRIVE_REFUSED)
                        .handle(call -> redrive(call.parameters().group(), call.body()))
                        .onLeader(Repeat.NEVER));
    }

    private CompletableFuture<Reply<DeadLetterPage>> list(Identity identity, ListQuery wanted) {
        Optional<DeadLetterSearch> search = wanted.search().map(text -> search(identity, wanted.group(), text));
        boolean newestFirst = wanted.order().equals("desc");
        long from = wanted.offset().orElse(newestFirst ? Long.MAX_VALUE : 0);
        Query query = new Query(
                wanted.group(),
                from,
                wanted.limit(),
                wanted.events() || search.isPresent(),
                newestFirst,
                identity.may(Scope.ADMIN));
        return readers.readEvents(() -> {
            Page page = search.isPresent() ? deadLetters.search(query, search.get()::matches) : deadLetters.list(query);
            List<DeadLetter> found = page.deadLetters().stream()
                    .map(listed -> shown(listed, wanted.preview()))
                    .toList();
            Optional<Total> total = wanted.total() ? Optional.of(deadLetters.total(wanted.group())) : Optional.empty();
            return Reply.ok(new DeadLetterPage(
                            found,
                            Codecs.Offset.orNull(page.next()),
                            total.map(Total::count),
                            total.flatMap(Total::lastDiedAt)))
                    .withLogIndex(page.logIndex());
        });
    }

    /** The scope view lists dead letters without their contents, which the results of searches would reveal. */
    private DeadLetterSearch search(Identity identity, String group, String text) {
        guard.check(identity, group);
        if (!identity.may(Scope.CONSUME, group)) {
            throw new HttpFailure(
                    ErrorCode.FORBIDDEN,
                    "the key '" + identity.keyId() + "' lacks the scope consume:" + group
                            + ", which is needed because a search reads the contents of rows");
        }
        return new DeadLetterSearch(text);
    }

    private Reply<DeadLetter> show(Identity identity, ShowQuery query) {
        long number = query.path().deadLetter();
        Page page =
                deadLetters.list(new Query(query.path().group(), number, 1, true, false, identity.may(Scope.ADMIN)));
        Listed found = page.deadLetters().stream()
                .filter(listed -> listed.deadLetter().number() == number)
                .findFirst()
                .orElseThrow(() -> new Refused(
                                ErrorCode.NOT_FOUND,
                                "there is no dead letter " + Offsets.format(number)
                                        + " in this group: it was put back, dropped, or never there")
                        .withLogIndex(page.logIndex()));
        return Reply.ok(shown(found, query.preview())).withLogIndex(page.logIndex());
    }

    public static DeadLetter shown(Listed listed, EventPreview preview) {
        var stored = listed.deadLetter();
        RenderedEvent event = listed.event();
        return new DeadLetter(
                stored.number(),
                event.offset(),
                event.ulid(),
                event.qualifiedTable(),
                event.action(),
                "dead",
                stored.reason(),
                stored.deliveries(),
                Instant.ofEpochMilli(stored.firstDeliveredWallMillis()),
                Instant.ofEpochMilli(stored.lastDeliveredWallMillis()),
                Instant.ofEpochMilli(stored.deadLetteredWallMillis()),
                stored.replayed() ? Optional.of(true) : Optional.empty(),
                listed.lastError(),
                preview.ifRendered(event));
    }

    private CompletableFuture<Reply<Redriven>> redrive(String group, RedriveDeadLettersRequest request) {
        Selection selection = new Selection(
                group,
                request.filter().orElse(EventFilter.ALL),
                request.deadLetters().stream().map(OffsetInput::parse).toList(),
                request.offset(),
                Math.min(request.max(), request.rate().orElse(MAX_CHANGED)),
                request.diedUntil().orElse(Instant.MAX));
        boolean paced = request.rate().isPresent();
        return deadLetters
                .redrive(selection, LateChanges.of(request.redrivenFrom(), request.redrivenUntil()))
                .thenApply(changed -> Redriven.reply(changed, paced));
    }

    private CompletableFuture<Reply<Dropped>> drop(OnePath one) {
        return drop(new DropQuery(one.group(), one.deadLetter(), 1, Optional.empty()), List.of(one.deadLetter()));
    }

    private CompletableFuture<Reply<Dropped>> drop(DropQuery query, List<Long> numbers) {
        return deadLetters
                .drop(new Selection(
                        query.group(),
                        EventFilter.ALL,
                        numbers,
                        query.offset(),
                        query.max(),
                        query.diedUntil().orElse(Instant.MAX)))
                .thenApply(changed -> Reply.ok(new Dropped(changed.changed(), Codecs.Offset.orNull(changed.next())))
                        .withLogIndex(changed.logIndex()));
    }
}
