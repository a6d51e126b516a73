package dev.penstock.broker.features.streams.api;

import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Patch;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames.StreamPath;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes that describe, follow, limit and delete streams. Each node reads its own copy. Thread-safe. */
public record StreamApi(
        AppliedState state,
        StreamRetention retention,
        ReaderPool readers,
        FollowStream follow,
        LeaderWarnings warnings,
        StreamTokens tokens) {

    public static final Api API = new Api("streams", "The stored events of each source, to read, search and follow.");

    /** Trimming may take one command for each thousand batches of the stream. */
    private static final long DELETION_MILLIS = 30_000;

    record StreamList(@Safe List<Stream> streams) {}

    record Stream(
            @Safe String name,
            @Safe @As(Codecs.Offset.class) long earliest,

            @Safe @Doc("The offset after the last event.") @As(Codecs.Offset.class)
            long latest,

            @Safe long events,
            @Safe long bytes,

            @Safe @Doc("Null if all events are kept.") @Nullable
            StreamLimits retention) {}

    record StreamLimits(
            @Safe Optional<Duration> time,
            @Safe Optional<Long> bytes,
            @Safe long holdBytes,
            @Safe @Doc("In percent of the smallest disk.") Optional<Integer> diskShare) {}

    record UpdateStreamRequest(
            @Doc("It must be given. Null keeps all events.") Patch<RetentionLimits> retention) {}

    @As(Events.class)
    static final class Events implements Codec<JsonSlice> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.named("Events", () -> Schemas.arrayOf(schemas.of(Event.OrMessage.class)));
        }
    }

    List<Route> routes() {
        return List.of(
                API.get(
                                "/v1/streams",
                                Access.any("the list leaves out the other streams", Scope.READ)
                                        .orView())
                        .named("listStreams", "List the streams that the API key may read.")
                        .returns(200, StreamList.class, "The streams, as this node has them.")
                        .handle(call -> readers.read(() -> list(call.exchange().identity()))),
                describeOrFollow(),
                API.patch("/v1/streams/{stream}", Access.admin())
                        .named("updateStream", """
                                Set the retention of a stream. It replaces all limits. With a `retention` of null, \
                                the stream keeps all events.""")
                        .parameters(StreamPath.class)
                        .body(UpdateStreamRequest.class)
                        .returns(200, Stream.class, "The stream.")
                        .fails(UNKNOWN_STREAM)
                        .handle(call ->
                                update(call.parameters().stream(), call.body().retention()))
                        .onLeader(Repeat.SAFE),
                // A repetition after it was applied would respond that the stream does not exist.
                API.delete("/v1/streams/{stream}", Access.admin())
                        .named("deleteStream", """
                                Delete a stream with its events. It must have no source and no groups. A new source \
                                can then have its name, and its offsets begin above the former ones. A repeated request continues the deletion, and gets 404 when \
                                that is done.""")
                        .parameters(StreamPath.class)
                        .returns(204, "The stream was deleted.")
                        .fails(UNKNOWN_STREAM, SOURCE_CONFLICT)
                        .handle(call ->
                                retention.delete(call.parameters().stream()).thenApply(Reply.noContent()::withLogIndex))
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> DELETION_MILLIS));
    }

    private Route describeOrFollow() {
        return API.get("/v1/streams/{stream}", Access.followedStream().orView())
                .named("describeStream", """
                        Describe a stream, or with any parameter read its events. Without `live`, the response is one array of
                        up to 256 KiB or one event. The header `Accept` can also select server-sent events or NDJSON. Messages
                        to queues are left out unless `actions`, and the filter of a token, name `message`.""")
                .parameters(FollowStream.Query.class)
                .requestHeader("Last-Event-ID", "Replaces `offset`. Browsers send it when they reconnect.")
                .returns(200, Stream.class, "The stream,")
                .returns(200, Events.class, "or its events, as this node has them.")
                .returns(
                        200,
                        Response.EVENT_STREAM,
                        String.class,
                        "The server-sent event `data` has an array of events, and `control` has `streamNextOffset`.")
                .returns(
                        200,
                        EventFraming.NDJSON.contentType(),
                        String.class,
                        "NDJSON has an event in each line that is not empty.")
                .returns(204, "No event came in time, with `live=long-poll`.")
                .responseHeader("Stream-Next-Offset", "The `offset` with which to continue after these events.")
                .responseHeader("Stream-Up-To-Date", "Present if the response has all events that this node has.")
                .responseHeader("ETag", "The tag of an array for `If-None-Match`, unless `offset` is `now`.")
                .fails(
                        UNKNOWN_STREAM,
                        OFFSET_OUT_OF_RANGE,
                        OFFSET_TRIMMED,
                        OFFSET_ABANDONED,
                        ErrorCode.RISK_NOT_ACCEPTED,
                        ErrorCode.SOURCE_UNAVAILABLE)
                .handleRaw(call -> {
                    if (!FollowStream.isAsked(call.exchange().request())) {
                        return readers.read(() -> describe(call.parameters().stream()));
                    }
                    // The route lets in the scope view, which is enough for the description only.
                    Access.followedStream().check(call.exchange());
                    return admitted(call.exchange(), call.parameters());
                })
                .waiting(FollowStream::waitMillis);
    }

    /** A reader that continues must not end because of a migration. A refusal would tell the holder of a token of hidden columns. */
    private CompletableFuture<Response> admitted(Exchange exchange, FollowStream.Query query) {
        List<Risk> accepted = query.accepted();
        if (exchange.token().isPresent() || query.position(exchange.request()) instanceof StartPosition.AtOffset) {
            return follow.handle(exchange, query, tokens);
        }
        return warnings.ofLiveStream(
                        query.stream(), query.filter(), query.transform().asked(), accepted)
                .thenComposeAsync(checked -> follow.handle(exchange, query, tokens), exchange.executor());
    }

    private Reply<StreamList> list(Identity identity) {
        try (MachineView view = state.openView()) {
            return Reply.ok(new StreamList(view.streams().stream()
                    .filter(stream -> identity.sees(Scope.READ, stream.name()))
                    .map(stream -> described(stream, view.trims().diskShare(stream.id())))
                    .toList()));
        }
    }

    private Response describe(String name) {
        try (MachineView view = state.openView()) {
            StreamState stream = Streams.named(name, state, view);
            return follow.withEnd(
                    Reply.ok(described(stream, view.trims().diskShare(stream.id())))
                            .toResponse(),
                    stream);
        }
    }

    private CompletableFuture<Reply<Stream>> update(String name, Patch<RetentionLimits> given) {
        if (!given.isGiven()) {
            throw HttpFailure.invalid("the member 'retention' is missing; null keeps everything");
        }
        RetentionLimits limits = given.value().map(RetentionLimits::checked).orElse(RetentionLimits.NONE);
        return retention
                .set(name, limits.retention(), limits.percent())
                .thenApply(set ->
                        Reply.ok(described(set.stream(), set.diskShare())).withLogIndex(set.logIndex()));
    }

    private static Stream described(StreamState stream, int diskShare) {
        Retention kept = stream.retention();
        StreamLimits limits = new StreamLimits(
                Optional.of(kept.ageMillis()).filter(millis -> millis > 0).map(Duration::ofMillis),
                Optional.of(kept.bytes()).filter(bytes -> bytes > 0),
                kept.holdLimitBytes(),
                Optional.of(diskShare).filter(share -> share != DiskShare.NONE));
        return new Stream(
                stream.name(),
                stream.shown(stream.earliest()),
                stream.shown(stream.end()),
                stream.end() - stream.earliest(),
                stream.bytes(),
                kept.isUnlimited() && diskShare == DiskShare.NONE ? null : limits);
    }
}
