package dev.penstock.broker.http.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.events.Offsets;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.groups.ReaderPool;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.inspect.EventTrace.InGroup;
import dev.penstock.broker.inspect.EventTrace.Standing;
import dev.penstock.broker.inspect.EventTrace.Trace;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code GET /v1/streams/{stream}/events/{event}/trace}: one event's way, with the groups that the key may see. */
final class TraceEvent implements RouteHandler {

    private final GroupService groups;
    private final ReaderPool readers;

    TraceEvent(GroupService groups, ReaderPool readers) {
        this.groups = groups;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String stream = GroupNames.ofStream(exchange);
        String event = exchange.parameter("event");
        return readers.read(() -> groups.trace(stream, event))
                .thenApply(trace -> response(stream, trace, exchange.identity()));
    }

    static Response response(String stream, Trace trace, Identity identity) {
        return GroupResponses.json(200, trace.logIndex(), out -> write(out, stream, trace, identity));
    }

    private static void write(JsonGenerator out, String stream, Trace trace, Identity identity) throws IOException {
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
        out.writeStringField("offset", Offsets.format(trace.batch().baseOffset()));
        out.writeNumberField("events", trace.batch().size());
        out.writeEndObject();
        out.writeArrayFieldStart("groups");
        for (InGroup group : trace.groups()) {
            if (identity.sees(Scope.CONSUME, group.group())) {
                write(out, group, trace.wallMillis());
            }
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, InGroup group, long wallMillis) throws IOException {
        out.writeStartObject();
        out.writeStringField("group", group.group());
        if (group.message().isPresent()) {
            InspectionResponses.writeDelivery(out, group.message().get(), wallMillis);
        } else {
            out.writeStringField("state", group.standing().name().toLowerCase(Locale.ROOT));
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
            InspectionResponses.writeDeath(out, group.deadLetter().get());
        }
        out.writeEndObject();
    }

    private static String ofMicros(long micros) {
        return Instant.EPOCH
                .plusSeconds(TimeUnit.MICROSECONDS.toSeconds(micros))
                .plusNanos(TimeUnit.MICROSECONDS.toNanos(micros % TimeUnit.SECONDS.toMicros(1)))
                .toString();
    }
}
