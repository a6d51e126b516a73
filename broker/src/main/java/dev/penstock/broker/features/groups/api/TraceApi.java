package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_EVENT;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.ListedMessage.Deliveries;
import dev.penstock.broker.features.groups.inspect.BlockedReason;
import dev.penstock.broker.features.groups.inspect.Doubt;
import dev.penstock.broker.features.groups.inspect.EventTrace;
import dev.penstock.broker.features.groups.inspect.EventTrace.InGroup;
import dev.penstock.broker.features.groups.inspect.EventTrace.Standing;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Unsettled;
import dev.penstock.broker.features.groups.inspect.Mismatch;
import dev.penstock.broker.features.streams.api.StreamApi;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The route that shows what became of one event in each group that the key may see. Thread-safe. */
record TraceApi(GroupService groups, ReaderPool readers) {

    enum State {
        IN_FLIGHT,
        DELAYED,
        READY,
        DYING,
        PARKED,
        AHEAD,
        DEAD,
        NOT_MATCHED,
        BEFORE_START,
        SETTLED,
        UNKNOWN
    }

    record TraceQuery(
            @As(GroupNames.OfStream.class) String stream,

            @Doc("The id of the event, as ULID or UUID, or its offset.")
            String event,

            @Doc("Only the group with this name.") Optional<String> group,

            @Doc("Only the groups whose names contain this text, in any case.") @Default("")
            String search,

            @JsonUnwrapped Page page) {}

    record Page(
            @Doc("Only the groups in one of these states.") @Range(min = 1)
            Optional<List<State>> state,

            @Doc("The member `next` of the previous response.") @Default("")
            String after,

            @Doc("The number of groups. By default, all are listed.") @As(Codecs.Limit.class)
            Optional<Integer> limit) {}

    record Trace(
            @Safe String id,
            @Safe String stream,
            @Safe @As(Codecs.Offset.class) long offset,
            @Safe @Nullable String table,
            @Safe Action action,
            @Safe CommitPosition position,
            @Safe Instant committedAt,
            @Safe Instant appendedAt,

            @Safe @Doc("The Raft index of the entry that stored the event.")
            long logIndex,

            @Safe TracedBatch batch,

            @Safe @Doc("The number of groups in each state, before `state`, `after` and `limit` are applied.")
            Map<String, Long> counts,

            @Safe @Doc("Where the next request starts, or null at the end.") @Nullable
            String next,

            @Safe List<GroupVerdict> groups) {}

    record CommitPosition(
            @Safe long epoch, @Safe Lsn commitLsn, @Safe long commitOrdinal) {}

    record TracedBatch(
            @Safe @As(Codecs.Offset.class) long offset,
            @Safe int events) {}

    record GroupVerdict(
            @Safe String group,
            @Safe State state,
            @JsonUnwrapped Optional<Deliveries> deliveries,
            @Safe @Doc(ListedMessage.WHY) Optional<BlockedReason> why,
            @Safe Optional<ListedMessage> blockedBy,
            @JsonUnwrapped Optional<Death> death,
            Optional<String> lastError,

            @Doc("Why the group's expression fails on the event, which it gets for that reason.")
            Optional<String> filterError,

            @Safe @Doc("Why it is not known whether a consumer has acknowledged the event.")
            Optional<String> doubt,

            @Safe @Doc("The same as `doubt`, for programs.") Optional<Doubt> doubtCode,

            @Safe Optional<FilterMismatch> mismatch) {}

    record Death(
            @Safe @Doc("The number of the dead letter.") @As(Codecs.Offset.class)
            long deadLetter,

            String reason,
            @Safe Instant diedAt) {

        static Death of(DeadLetter dead) {
            return new Death(dead.number(), dead.reason(), Instant.ofEpochMilli(dead.deadLetteredWallMillis()));
        }
    }

    @Doc("Why the state is `not_matched`.")
    record FilterMismatch(
            @Safe Mismatch.Kind kind,
            @Safe String detail,

            @Doc("The first condition of the expression that is not true.")
            Optional<String> condition) {}

    Route route() {
        return StreamApi.API
                .get(
                        "/v1/streams/{stream}/events/{event}/trace",
                        Access.stream().orView())
                .named(
                        "traceEvent",
                        "Get the positions of an event, and its state in each group that the API key may see.")
                .parameters(TraceQuery.class)
                .returns(200, Trace.class, "The event and its groups.")
                .fails(UNKNOWN_STREAM, UNKNOWN_EVENT, OFFSET_TRIMMED, OFFSET_ABANDONED)
                .handle(call -> readers.read(() -> trace(call.exchange().identity(), call.parameters())))
                .onLeader(Repeat.SAFE);
    }

    private Reply<Trace> trace(Identity identity, TraceQuery query) {
        String search = query.search().toLowerCase(Locale.ROOT);
        Predicate<String> wanted = name -> query.group().orElse(name).equals(name)
                && name.toLowerCase(Locale.ROOT).contains(search)
                && identity.sees(Scope.CONSUME, name);
        return reply(
                query.stream(),
                groups.trace(query.stream(), query.event(), wanted),
                query.page(),
                groups.delivery().holds()::of);
    }

    static Reply<Trace> reply(
            String stream, EventTrace.Trace trace, Page page, Function<String, Optional<HeldEvent>> holds) {
        Function<InGroup, Optional<HeldEvent>> held = group -> holds.apply(group.group())
                .filter(at -> at.offset() == trace.event().offset());
        List<State> states = page.state().orElse(List.of(State.values()));
        int limit = page.limit().orElse(Integer.MAX_VALUE);
        Map<String, Long> counts = new TreeMap<>();
        trace.groups()
                .forEach(group ->
                        counts.merge(state(group, held.apply(group)).name().toLowerCase(Locale.ROOT), 1L, Long::sum));
        List<InGroup> left = trace.groups().stream()
                .filter(group -> states.contains(state(group, held.apply(group)))
                        && group.group().compareTo(page.after()) > 0)
                .toList();
        RenderedEvent event = trace.event();
        SourcePosition position = trace.position();
        LogBatch batch = trace.batch();
        Trace body = new Trace(
                event.ulid(),
                stream,
                event.offset(),
                event.qualifiedTable(),
                event.action(),
                new CommitPosition(position.epoch(), position.commitLsn(), position.ordinal()),
                Instant.EPOCH.plus(event.commitMicros(), ChronoUnit.MICROS),
                Instant.ofEpochMilli(batch.wallMillis()),
                batch.logIndex(),
                new TracedBatch(batch.numbering().shown(batch.baseOffset()), batch.size()),
                counts,
                left.size() > limit ? left.get(limit - 1).group() : null,
                left.stream()
                        .limit(limit)
                        .map(group -> verdict(group, held.apply(group), trace.wallMillis()))
                        .toList());
        return Reply.ok(body).withLogIndex(trace.logIndex());
    }

    /** The event that holds a sink waits for its next attempt, although it has no message in the group. */
    private static State state(InGroup group, Optional<HeldEvent> held) {
        return held.isPresent()
                ? State.DELAYED
                : State.valueOf(group.message()
                        .map(unsettled ->
                                ListedMessage.word(unsettled.message().state()).toUpperCase(Locale.ROOT))
                        .orElse(group.standing().name()));
    }

    private static GroupVerdict verdict(InGroup group, Optional<HeldEvent> held, long wallMillis) {
        Optional<DeadLetter> dead = group.deadLetter().filter(one -> group.standing() == Standing.DEAD);
        EventTrace.Causes causes = group.causes();
        return new GroupVerdict(
                group.group(),
                state(group, held),
                dead.map(Deliveries::of).or(() -> group.message().map(one -> Deliveries.of(one, wallMillis))),
                group.why(),
                group.blockedBy().map(one -> ListedMessage.of(one, wallMillis, Optional.empty())),
                dead.map(Death::of),
                held.map(at -> "it holds the sink: " + at.reason().whole())
                        .or(causes::lastError)
                        .or(() -> group.message().flatMap(Unsettled::lastError)),
                causes.filterError(),
                causes.doubt().map(Doubt::text),
                causes.doubt(),
                causes.mismatch().map(one -> new FilterMismatch(one.kind(), one.detail(), one.condition())));
    }
}
