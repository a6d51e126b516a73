package dev.penstock.broker.features.streams.api;

import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.broker.features.streams.api.StreamApi.API;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.base.text.TypedPosition;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.StartPosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes for positions that need a clock or a zone: the clock itself, and the reading of a typed position. Thread-safe. */
record ClockApi(SourceCommits sources, ReaderPool readers) {

    record ClockQuery(@As(GroupNames.OfStream.class) String stream) {}

    record StreamClock(
            @Doc(
                    "By the clock of the source's database, or by that of the node if there is no such source or it is not read.")
            Instant time,

            @Doc("Only if the source is not read: why the time is that of the node.")
            Optional<String> warning) {}

    record PositionQuery(
            @As(GroupNames.OfStream.class) String stream,

            @Doc(
                    "An offset, an LSN, a time, a time of today such as `10:00`, an age such as `15m`, `earliest` or `latest`.")
            @Range(max = 200)
            String text,

            @Doc("The zone of a time that names none, such as `Europe/Berlin`.") @Range(max = 100)
            String zone) {}

    record ResolvedPosition(
            @Doc("It means the same later and in every zone. The stream need not have it.") @As(StartPositions.class)
            StartPosition position) {}

    List<Route> routes() {
        return List.of(clockRoute(), positionRoute());
    }

    private Route positionRoute() {
        return API.get("/v1/streams/{stream}/position", Access.stream())
                .named(
                        "resolvePosition",
                        "Turn a position that a person has typed into the form that other requests take.")
                .parameters(PositionQuery.class)
                .returns(200, ResolvedPosition.class, "The position.")
                .fails(SOURCE_UNAVAILABLE)
                .handle(call -> resolve(call.parameters()).thenApply(found -> Reply.ok(new ResolvedPosition(found))))
                .onLeaderIfAny();
    }

    private CompletableFuture<StartPosition> resolve(PositionQuery query) {
        return switch (typed(query)) {
            case TypedPosition.Earliest _ -> completedFuture(new StartPosition.Earliest());
            case TypedPosition.Latest _ -> completedFuture(new StartPosition.Latest());
            case TypedPosition.AtOffset(String digits) -> completedFuture(StartPositions.parse(digits, "text"));
            case TypedPosition.AtLsn(String lsn) -> completedFuture(StartPositions.parse(lsn, "text"));
            case TypedPosition.AtTime at -> completedFuture(StartPositions.at(at.time()));
            case TypedPosition.Ago ago ->
                now(query.stream()).thenApply(now -> StartPositions.at(now.time.minus(ago.age())));
        };
    }

    private static TypedPosition typed(PositionQuery query) {
        try {
            return TypedPosition.parse(query.text(), ZoneId.of(query.zone()), InstantSource.system());
        } catch (DateTimeException e) {
            throw HttpFailure.invalid(
                    "expected a zone such as UTC or Europe/Berlin, but got '" + HttpFailure.shown(query.zone()) + "'");
        } catch (TypedPosition.NoSuchTime e) {
            throw HttpFailure.invalid(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected an offset (4711), an LSN (0/16B3748), a time (2026-11-21 10:00, or 10:00 for today)"
                            + " or an age (15m), but got '" + HttpFailure.shown(query.text()) + "'");
        }
    }

    private Route clockRoute() {
        return API.get("/v1/streams/{stream}/clock", Access.stream())
                .named("getClock", """
                        Get the present time by the clock that gives the events of a stream their commit times. Count back from
                        it for a position such as 15 minutes ago.""")
                .parameters(ClockQuery.class)
                .returns(200, StreamClock.class, "The time.")
                .fails(SOURCE_UNAVAILABLE)
                .handle(call -> now(call.parameters().stream()).thenApply(Reply::ok))
                .onLeaderIfAny();
    }

    private CompletableFuture<StreamClock> now(String stream) {
        return readers.read(() -> sources.hasSource(stream))
                .thenCompose(hasSource -> hasSource
                        ? ofDatabase(stream)
                        : completedFuture(new StreamClock(Instant.now(), Optional.empty())));
    }

    /** People look at the last hour just when a source stands still, so that must not be refused. */
    private CompletableFuture<StreamClock> ofDatabase(String source) {
        return sources.now(source)
                .thenApply(time -> new StreamClock(time, Optional.empty()))
                .exceptionally(failure -> new StreamClock(
                        Instant.now(),
                        Optional.of(
                                "the time is counted back by the clock of the node and not by that of Postgres, because "
                                        + CommandExecutor.refusalOf(failure).getMessage())));
    }
}
