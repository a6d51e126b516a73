package dev.penstock.sinks.types.webhook;

import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.base.httpclient.RequestGate;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.Timestamps;
import dev.penstock.base.text.Ulid;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** Sends each batch to an endpoint as one signed request. It never blocks. */
record WebhookSink(Endpoint endpoint, EndpointClient client, Clock wallClock) implements Sink {

    private static final int SHOWN_BODY_BYTES = 1_024;
    private static final EndpointResponse BROKEN =
            EndpointResponse.failed(Failure.of("the request failed inside the node"), 0);

    @Override
    public Outcome open(long term) {
        return Outcome.ACCEPTED;
    }

    @Override
    public CompletableFuture<Outcome> check() {
        return test().thenApply(response ->
                (response.isSuccess() ? Outcome.ACCEPTED : failure(response, 1)).with(shown(response, "")));
    }

    /** Sends an event that is in no stream. It has no row, so if its route fails, it goes to the plain URL. */
    private CompletableFuture<EndpointResponse> test() {
        long micros = wallClock.millis() * 1_000;
        UUID id = Ulid.at(micros);
        byte[] json = ("{\"id\":\"" + Ulid.text(id) + "\",\"offset\":\"" + Offsets.format(0)
                        + "\",\"action\":\"message\",\"record\":{\"prefix\":\"penstock:test\",\"content\":\"This is a test.\","
                        + "\"transactional\":false},\"changes\":{},\"unchanged\":[],\"metadata\":{\"commit_timestamp\":\""
                        + Timestamps.format(micros) + "\"}}")
                .getBytes(StandardCharsets.UTF_8);
        SinkEvent event = new SinkEvent(0, Ulid.text(id), Action.MESSAGE, "", "", micros, new byte[0], json, json);
        EventRoutes.Route route = endpoint.routes().of(event);
        return client.send(endpoint.request(List.of(endpoint.shapedTest(event)), false, route, micros / 1_000));
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        // The runner puts only events with equal routes into a batch.
        EventRoutes.Route route = endpoint.routes().of(batch.events().get(0));
        if (!route.failure().isEmpty()) {
            return CompletableFuture.completedFuture(
                    Collections.nCopies(batch.events().size(), Outcome.invalid(route.failure())));
        }
        long wallMillis = wallClock.millis();
        // The callback keeps only the ids, so that a request in flight holds its events once, in its body.
        List<String> ids = batch.events().stream().map(SinkEvent::id).toList();
        RequestGate gate = new RequestGate(batch.permit()::hold, batch.permit().revoked());

        return CompletableFuture.completedFuture(batch.events())
                .thenCompose(events -> client.send(endpoint.request(events, batch.isReplay(), route, wallMillis)
                        .through(gate)))
                .handle((response, bug) -> {
                    if (bug != null) {
                        LoggerFactory.getLogger(WebhookSink.class)
                                .error("A request to {} failed inside the node", endpoint, ForeignText.forLog(bug));
                    }
                    return responded(bug == null ? response : BROKEN, ids);
                });
    }

    private List<Outcome> responded(EndpointResponse got, List<String> ids) {
        FailedEvents failed = FailedEvents.of(got, ids, endpoint.batchSize() > 1);
        Outcome.Response shown = shown(got, failed.doubt());
        Outcome accepted = Outcome.ACCEPTED.with(shown);
        Outcome failure = failed.ids().isEmpty()
                ? accepted
                : ofPath(failure(got, ids.size())).with(shown);
        return ids.stream()
                .map(id -> failed.ids().contains(id) ? failure : accepted)
                .toList();
    }

    private static Outcome.Response shown(EndpointResponse got, String doubt) {
        String body = new String(got.body(), 0, Math.min(got.body().length, SHOWN_BODY_BYTES), StandardCharsets.UTF_8);
        return new Outcome.Response(
                got.status(), doubt.isEmpty() ? got.failure().whole() : doubt, got.millis(), got.headers(), body);
    }

    /** If each event chooses its path, a 410 is about that path and must not disable the webhook. */
    private Outcome ofPath(Outcome failure) {
        return failure.fault() == Outcome.Fault.CONFIGURATION
                        && endpoint.routes().path().isPresent()
                ? Outcome.rejected(failure.failure())
                : failure;
    }

    /** A status code seldom says whose fault a failure is, so the runner judges by what happens to other events. */
    static Outcome failure(EndpointResponse response, int events) {
        if (response.equals(BROKEN)) {
            return Outcome.unavailable(response.error());
        }
        Outcome.Fault fault = switch (response.status()) {
            case 410 -> Outcome.Fault.CONFIGURATION;
            case 413 -> events > 1 ? Outcome.Fault.BATCH_SIZE : Outcome.Fault.UNKNOWN;
            case 422 -> events > 1 ? Outcome.Fault.UNKNOWN : Outcome.Fault.EVENT;
            case 0, 429, 502, 504 -> Outcome.Fault.DESTINATION;
            default -> response.isSuccess() ? Outcome.Fault.EVENT : Outcome.Fault.UNKNOWN;
        };
        long retryAfterMillis = response.retryAfterMillis().orElse(0);
        return new Outcome(fault, response.error(), fault != Outcome.Fault.BATCH_SIZE, retryAfterMillis);
    }

    @Override
    public void close() {}
}
