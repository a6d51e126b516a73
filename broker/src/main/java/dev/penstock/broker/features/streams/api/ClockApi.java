package dev.penstock.broker.features.streams.api;

import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** The route from whose answer a client counts a relative position back. Thread-safe. */
record ClockApi(SourceCommits sources, ReaderPool readers) {

    record ClockQuery(@As(GroupNames.OfStream.class) String stream) {}

    record StreamClock(
            @Doc("By the clock of the source's database, or by that of the leader if there is no such source.")
            Instant time) {}

    Route route() {
        return API.get("/v1/streams/{stream}/clock", Access.stream())
                .named("getClock", """
                        Get the present time by the clock that gives the events of a stream their commit times. Count back from
                        it for a position such as 15 minutes ago.""")
                .parameters(ClockQuery.class)
                .returns(200, StreamClock.class, "The time.")
                .fails(SOURCE_UNAVAILABLE)
                .handle(call -> now(call.parameters()).thenApply(time -> Reply.ok(new StreamClock(time))))
                .onLeaderIfAny();
    }

    private CompletableFuture<Instant> now(ClockQuery query) {
        return readers.read(() -> sources.hasSource(query.stream()))
                .thenCompose(hasSource ->
                        hasSource ? ofDatabase(query.stream()) : CompletableFuture.completedFuture(Instant.now()));
    }

    private CompletableFuture<Instant> ofDatabase(String source) {
        return sources.now(source).exceptionally(failure -> {
            Refused refused = CommandExecutor.refusalOf(failure);
            throw new Refused(
                    refused.code(),
                    "a relative time needs the clock of Postgres, but " + refused.getMessage()
                            + "; name the time itself, such as 2026-11-21T10:00:00Z, or an offset");
        });
    }
}
