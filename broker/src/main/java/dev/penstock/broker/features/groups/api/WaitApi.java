package dev.penstock.broker.features.groups.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.engine.delivery.HeldEvents;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.groups.waits.WaitCursor;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.Lsn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The route that waits for a group, a webhook or a sink. Thread-safe. */
public record WaitApi(GroupWaits waits, HeldEvents holds) {

    private static final long MAX_TIMEOUT_MILLIS = 3_600_000;

    /** A shorter wait would fail before the database has answered, even if the group has nothing to do. */
    private static final long MIN_TIMEOUT_MILLIS = 250;

    private static final String STANDBY =
            "the source is a standby, so the wait covers only the commits that it had received;"
                    + " to be sure of your own, pass pg_current_wal_lsn() of the primary as 'lsn'";

    record WaitRequest(
            @Doc("How long the request waits, at most 1h. Proxies often allow only a minute.")
            @Default("30s")
            @Range(max = MAX_TIMEOUT_MILLIS)
            Duration timeout,

            @Doc("For a source on a standby: the position of the primary's WAL after your commit.")
            Optional<Lsn> lsn,

            @Doc("From the error WAIT_TIMEOUT. It continues that wait, so that later commits do not count.")
            Optional<String> cursor) {

        long timeoutMillis() {
            return Math.max(MIN_TIMEOUT_MILLIS, timeout.toMillis());
        }
    }

    record Waited(
            String group,

            @Doc("The group needs no event below this offset any more.") @As(Codecs.Offset.class)
            long offset,

            List<String> warnings) {}

    public Route route() {
        return GroupApi.API
                .post(GroupApi.ONE + "/wait", Access.group())
                .named("waitForGroup", """
                        Wait until a group, a webhook or a sink has acknowledged everything that was committed before \
                        this request. A repeated request also waits for the commits in between, unless it has a \
                        `cursor`.""")
                .parameters(GroupPath.class)
                .body(WaitRequest.class)
                .returns(200, Waited.class, "The group has acknowledged everything.")
                .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.WAIT_TIMEOUT, ErrorCode.WAIT_FAILED)
                .handle(call -> await(call.exchange(), call.parameters().group(), call.body()))
                .onLeader(Route.Repeat.SAFE)
                .waiting(WaitApi::timeoutMillis);
    }

    private CompletableFuture<Reply<Waited>> await(Exchange exchange, String group, WaitRequest request) {
        long timeoutMillis = exchange.leftOf(request.timeoutMillis());
        return exchange.cancelling(waits.await(
                        group, timeoutMillis, request.lsn(), request.cursor().map(WaitCursor::parse)))
                .thenApply(result -> reply(group, result));
    }

    private Reply<Waited> reply(String group, GroupWaits.Result result) {
        return switch (result) {
            case GroupWaits.Finished finished ->
                Reply.ok(new Waited(group, finished.offset(), finished.onlyReceived() ? List.of(STANDBY) : List.of()));
            case GroupWaits.TimedOut late -> throw timedOut(group, late);
        };
    }

    private HttpFailure timedOut(String group, GroupWaits.TimedOut late) {
        String held = holds.of(group)
                .map(event -> "; the destination refuses " + event.inWords() + ", and penstock sinks show says why")
                .orElse("");
        return new HttpFailure(
                ErrorCode.WAIT_TIMEOUT,
                "group '" + group + "' has not finished in time: " + late.reason() + held,
                Map.of("cursor", late.cursor().text()));
    }

    private static long timeoutMillis(Exchange exchange) {
        try {
            return RecordReader.read(WaitRequest.class, exchange.request().json(), "")
                    .timeoutMillis();
        } catch (HttpFailure reportedByHandler) {
            return -1;
        }
    }
}
