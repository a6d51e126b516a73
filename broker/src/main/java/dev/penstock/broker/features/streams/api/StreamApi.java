package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.Streams;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * {@code GET /v1/streams} and {@code GET /v1/streams/{stream}}, as this node has applied them, the latter with {@code offset}
 * or {@code live} for {@link FollowStream}; {@code PATCH
 * /v1/streams/{stream}}: how long events stay; {@code DELETE}: 204.
 */
public final class StreamApi {

    /** A hundred years; the machine allows little more. */
    private static final long MAX_AGE_MILLIS = 100L * 365 * 24 * 3_600_000;

    public record Wanted(Retention limits, int diskShare) {
        static final Wanted EVERYTHING = new Wanted(Retention.UNLIMITED, DiskShare.NONE);
    }

    private final AppliedState state;
    private final StreamRetention retention;
    private final ReaderPool readers;
    private final FollowStream follow;

    public StreamApi(AppliedState state, StreamRetention retention, ReaderPool readers, FollowStream follow) {
        this.follow = follow;
        this.state = state;
        this.retention = retention;
        this.readers = readers;
    }

    public RouteHandler all() {
        return this::list;
    }

    public RouteHandler one() {
        return exchange -> {
            if (!FollowStream.isAsked(exchange.request())) {
                return describe(exchange);
            }
            // The route lets in the scope view, which is enough for the description only.
            Access.followedStream().check(exchange);
            return follow.handle(exchange);
        };
    }

    public RouteHandler update() {
        return this::update;
    }

    public RouteHandler delete() {
        return this::delete;
    }

    private CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return Json.bytes(out -> {
                            out.writeStartObject();
                            out.writeArrayFieldStart("streams");
                            for (StreamState stream : view.streams()) {
                                if (exchange.identity().sees(Scope.READ, stream.name())) {
                                    write(out, stream, view.diskShare(stream.id()));
                                }
                            }
                            out.writeEndArray();
                            out.writeEndObject();
                        });
                    }
                })
                .thenApply(body -> Response.of(200, Response.JSON, body));
    }

    private CompletableFuture<Response> describe(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = GroupNames.ofStream(exchange);
        return readers.read(() -> {
            try (MachineView view = state.openView()) {
                StreamState stream = Streams.named(name, state, view);
                return follow.withEnd(described(stream, view.diskShare(stream.id())), stream);
            }
        });
    }

    private static Response described(StreamState stream, int diskShare) {
        return Response.of(200, Response.JSON, Json.bytes(out -> write(out, stream, diskShare)));
    }

    private CompletableFuture<Response> update(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = GroupNames.ofStream(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        if (!members.has("retention")) {
            throw HttpFailure.invalid("the member 'retention' is missing; null keeps everything");
        }
        Wanted wanted = members.object("retention").map(StreamApi::wanted).orElse(Wanted.EVERYTHING);
        members.end();
        return retention
                .set(name, wanted.limits(), wanted.diskShare())
                .thenApply(set -> described(set.stream(), set.diskShare()).withLogIndex(set.logIndex()));
    }

    private CompletableFuture<Response> delete(Exchange exchange) {
        exchange.request().onlyQuery();
        return retention.delete(GroupNames.ofStream(exchange)).thenApply(Response.empty(204)::withLogIndex);
    }

    /** The request replaces the whole retention: a member that is missing means no limit. */
    public static Wanted wanted(JsonMembers members) {
        long age = members.durationMillis("time", MAX_AGE_MILLIS).orElse(0);
        long bytes = members.sizeBytes("bytes").orElse(0);
        long hold = members.sizeBytes("hold_bytes").orElse(0);
        int share =
                (int) members.integer("disk_share", 1, DiskShare.MAX_PERCENT).orElse(DiskShare.NONE);
        members.end();
        if (age == 0 && bytes == 0 && share == DiskShare.NONE) {
            throw HttpFailure.invalid("expected 'retention.time' or 'retention.bytes' above 0, or"
                    + " 'retention.disk_share'; \"retention\":null keeps everything");
        }
        return new Wanted(new Retention(age, bytes, hold), share);
    }

    private static void write(JsonGenerator out, StreamState stream, int diskShare) throws IOException {
        out.writeStartObject();
        out.writeStringField("name", stream.name());
        out.writeStringField("earliest", Offsets.format(stream.shown(stream.earliest())));
        out.writeStringField("latest", Offsets.format(stream.shown(stream.end())));
        out.writeNumberField("events", stream.end() - stream.earliest());
        out.writeNumberField("bytes", stream.bytes());
        Retention kept = stream.retention();
        if (kept.isUnlimited() && diskShare == DiskShare.NONE) {
            out.writeNullField("retention");
        } else {
            out.writeObjectFieldStart("retention");
            if (kept.ageMillis() > 0) {
                out.writeStringField("time", Durations.format(kept.ageMillis()));
            }
            if (kept.bytes() > 0) {
                out.writeNumberField("bytes", kept.bytes());
            }
            out.writeNumberField("hold_bytes", kept.holdLimitBytes());
            if (diskShare != DiskShare.NONE) {
                out.writeNumberField("disk_share", diskShare);
            }
            out.writeEndObject();
        }
        out.writeEndObject();
    }
}
