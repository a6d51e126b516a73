package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.inspect.Doubt;
import dev.penstock.broker.features.groups.inspect.EventTrace;
import dev.penstock.broker.features.groups.inspect.EventTrace.InGroup;
import dev.penstock.broker.features.groups.inspect.EventTrace.Standing;
import dev.penstock.broker.features.groups.inspect.EventTrace.Trace;
import dev.penstock.broker.features.groups.inspect.Mismatch;
import dev.penstock.broker.features.streams.api.ReadEvents;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** {@code GET /v1/streams/{stream}/events/{event}/trace}: one event's way, with the groups that the key may see. */
public final class TraceEvent implements RouteHandler {

    private static final List<String> STATES = List.of(
            "in_flight",
            "delayed",
            "ready",
            "dying",
            "parked",
            "ahead",
            "dead",
            "not_matched",
            "before_start",
            "settled",
            "unknown");

    /**
     * Selects the groups of a response.
     *
     * @param after only groups whose names sort after it
     */
    record Page(List<String> states, String after, int limit) {
        static final Page ALL = new Page(STATES, "", Integer.MAX_VALUE);
    }

    private final GroupService groups;
    private final ReaderPool readers;

    public TraceEvent(GroupService groups, ReaderPool readers) {
        this.groups = groups;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery("group", "search", "state", "after", "limit");
        String stream = GroupNames.ofStream(exchange);
        String event = exchange.parameter("event");
        Optional<String> only = request.query("group");
        String search = request.query("search").orElse("").toLowerCase(Locale.ROOT);
        Page page = new Page(
                request.query("state").map(TraceEvent::states).orElse(STATES),
                request.query("after").orElse(""),
                request.query("limit").map(ReadEvents::limit).orElse(Page.ALL.limit()));
        Identity identity = exchange.identity();
        Predicate<String> wanted = name -> only.orElse(name).equals(name)
                && name.toLowerCase(Locale.ROOT).contains(search)
                && identity.sees(Scope.CONSUME, name);
        return readers.read(() -> response(stream, groups.trace(stream, event, wanted), page));
    }

    private static List<String> states(String text) {
        List<String> states = List.of(text.split(",", -1));
        if (!STATES.containsAll(states)) {
            throw HttpFailure.invalid("expected some of " + String.join(", ", STATES) + " for 'state', but got '"
                    + HttpFailure.shown(text) + "'");
        }
        return states;
    }

    static Response response(String stream, Trace trace, Page page) {
        return GroupResponses.json(200, trace.logIndex(), out -> write(out, stream, trace, page));
    }

    private static void write(JsonGenerator out, String stream, Trace trace, Page page) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", trace.event().ulid());
        out.writeStringField("stream", stream);
        out.writeStringField("offset", Offsets.format(trace.event().offset()));
        out.writeStringField("table", InspectionResponses.table(trace.event()).orElse(null));
        out.writeStringField("action", trace.event().action().word());
        out.writeObjectFieldStart("position");
        out.writeNumberField("epoch", trace.position().epoch());
        out.writeStringField("commit_lsn", trace.position().commitLsn().toString());
        out.writeNumberField("commit_ordinal", trace.position().ordinal());
        out.writeEndObject();
        out.writeStringField("committed_at", ofMicros(trace.event().commitMicros()));
        out.writeStringField(
                "appended_at", Instant.ofEpochMilli(trace.batch().wallMillis()).toString());
        out.writeNumberField("log_index", trace.batch().logIndex());
        out.writeObjectFieldStart("batch");
        out.writeStringField(
                "offset",
                Offsets.format(trace.batch().numbering().shown(trace.batch().baseOffset())));
        out.writeNumberField("events", trace.batch().size());
        out.writeEndObject();
        writeGroups(out, trace, page);
        out.writeEndObject();
    }

    private static void writeGroups(JsonGenerator out, Trace trace, Page page) throws IOException {
        out.writeObjectField(
                "counts",
                trace.groups().stream()
                        .collect(Collectors.groupingBy(TraceEvent::state, TreeMap::new, Collectors.counting())));
        List<InGroup> left = trace.groups().stream()
                .filter(group ->
                        page.states().contains(state(group)) && group.group().compareTo(page.after()) > 0)
                .toList();
        out.writeStringField(
                "next", left.size() > page.limit() ? left.get(page.limit() - 1).group() : null);
        out.writeArrayFieldStart("groups");
        for (InGroup group : left.subList(0, Math.min(left.size(), page.limit()))) {
            write(out, group, trace.wallMillis());
        }
        out.writeEndArray();
    }

    private static String state(InGroup group) {
        return group.message()
                .map(unsettled -> InspectionResponses.word(unsettled.message().state()))
                .orElse(group.standing().name().toLowerCase(Locale.ROOT));
    }

    private static void write(JsonGenerator out, InGroup group, long wallMillis) throws IOException {
        out.writeStartObject();
        out.writeStringField("group", group.group());
        if (group.message().isPresent()) {
            InspectionResponses.writeDelivery(out, group.message().get(), wallMillis);
        } else {
            out.writeStringField("state", state(group));
        }
        if (group.why().isPresent()) {
            out.writeStringField("why", InspectionResponses.word(group.why().get()));
        }
        if (group.blockedBy().isPresent()) {
            out.writeObjectFieldStart("blocked_by");
            InspectionResponses.writeUnsettled(out, group.blockedBy().get(), wallMillis);
            out.writeEndObject();
        }
        if (group.standing() == Standing.DEAD && group.deadLetter().isPresent()) {
            out.writeStringField(
                    "dead_letter", Offsets.format(group.deadLetter().get().number()));
            InspectionResponses.writeDeath(out, group.deadLetter().get());
        }
        write(out, group.causes());
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, EventTrace.Causes causes) throws IOException {
        InspectionResponses.writeIfPresent(out, "last_error", causes.lastError());
        InspectionResponses.writeIfPresent(out, "filter_error", causes.filterError());
        InspectionResponses.writeIfPresent(out, "doubt", causes.doubt().map(Doubt::text));
        if (causes.mismatch().isPresent()) {
            Mismatch mismatch = causes.mismatch().get();
            out.writeObjectFieldStart("mismatch");
            out.writeStringField("kind", mismatch.kind().name().toLowerCase(Locale.ROOT));
            out.writeStringField("detail", mismatch.detail());
            InspectionResponses.writeIfPresent(out, "condition", mismatch.condition());
            out.writeEndObject();
        }
    }

    private static String ofMicros(long micros) {
        return Instant.EPOCH
                .plusSeconds(TimeUnit.MICROSECONDS.toSeconds(micros))
                .plusNanos(TimeUnit.MICROSECONDS.toNanos(micros % TimeUnit.SECONDS.toMicros(1)))
                .toString();
    }
}
