package dev.penstock.broker.features.streams.api;

import static dev.penstock.base.ports.ErrorCode.OFFSET_ABANDONED;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.machine.MachineView;
import java.util.concurrent.CompletableFuture;

/** The route that tells a reader without a group where to stop. Thread-safe. */
record EndApi(AppliedState state, ReplayEnds ends) {

    record EndQuery(
            @As(GroupNames.OfStream.class) String stream,

            @Doc("An offset, an LSN, a time with its zone, or `latest`.")
            String until) {}

    record ReplayEnd(
            @Doc("The first offset that is not before the position.") @As(Codecs.Offset.class)
            long offset) {}

    Route route() {
        return API.get("/v1/streams/{stream}/end", Access.stream())
                .named("findEnd", """
                        Find the offset before which a replay up to a position ends. It waits some seconds until the stream has
                        all changes from before that position, and refuses the request otherwise.""")
                .parameters(EndQuery.class)
                .returns(200, ReplayEnd.class, "The end.")
                .fails(UNKNOWN_STREAM, OFFSET_OUT_OF_RANGE, OFFSET_TRIMMED, OFFSET_ABANDONED, SOURCE_UNAVAILABLE)
                .handle(call -> find(call.parameters()))
                .onLeaderIfAny();
    }

    private CompletableFuture<Reply<ReplayEnd>> find(EndQuery query) {
        return ends.find(query.stream(), StartPositions.parse(query.until(), "until"))
                .thenApply(offset -> {
                    try (MachineView view = state.openView()) {
                        return Reply.ok(new ReplayEnd(
                                Streams.named(query.stream(), state, view).shown(offset)));
                    }
                });
    }
}
