package dev.penstock.broker.webhooks;

import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.storage.command.CommandType;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that its {@link Intake} has leased to the endpoint of one group, at the endpoint's pace. Acknowledges
 * what a response accepts, and releases the rest. Only a request that the endpoint has failed counts as a delivery. Owned
 * by the loop of its {@link DeliveryParts}.
 */
final class WebhookDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

    private static final int CONTENT_TOO_LARGE = 413;

    private record Request(Endpoint to, Batch batch, long wallMillis, long bodyBytes) {}

    private final DeliveryParts parts;
    private final ConnectionLimit connections;
    private final Intake intake;
    private final Acknowledger acknowledger;
    private final BiConsumer<String, Attempt> attempts;
    private Endpoint endpoint;
    private EndpointHealth health;
    private EndpointPace pace;
    private BatchLimit limit = BatchLimit.FULL;
    private int requests;
    private long wakesMillis = Long.MAX_VALUE;
    private boolean closed = true;

    /** @param attempts takes each request that ended, with the name of its webhook */
    WebhookDelivery(
            DeliveryParts parts,
            PushMemory memory,
            ConnectionLimit connections,
            Endpoint endpoint,
            BiConsumer<String, Attempt> attempts) {
        this.parts = parts;
        this.connections = connections;
        this.endpoint = endpoint;
        this.attempts = attempts;
        this.acknowledger = new Acknowledger(parts, endpoint.group());
        this.intake = new Intake(parts, memory, endpoint, this::step);
        this.health = new EndpointHealth(parts.service(), endpoint);
        this.pace = EndpointPace.full(endpoint.webhook().concurrency());
    }

    boolean isOpenFor(Endpoint wanted) {
        return !closed && endpoint.revision() == wanted.revision();
    }

    /** Begins, or goes on with changed settings from the next request on. */
    void open(Endpoint changed) {
        if (closed || !isOnlyRecorded(changed)) {
            health = new EndpointHealth(parts.service(), changed);
            paceIs(EndpointPace.full(changed.webhook().concurrency()));
            limit = BatchLimit.FULL;
        }
        intake.open(changed);
        closed = false;
        endpoint = changed;
        health.update(changed);
        step();
    }

    /** True if the cluster recorded that the endpoint fails, or works again; an operator may have repaired it. */
    private boolean isOnlyRecorded(Endpoint changed) {
        long failingSince = changed.webhook().failingSinceWallMillis();
        boolean resumed = failingSince == 0 && pace.isPaused(parts.nowMillis());
        return failingSince != endpoint.webhook().failingSinceWallMillis()
                && changed.url().equals(endpoint.url())
                && !resumed;
    }

    /** Ends the pause that the endpoint has asked for, or that its failures have caused. */
    void endPause() {
        paceIs(pace.unpaused());
    }

    /** Sends nothing more. Messages of requests in flight are still acknowledged. */
    void close() {
        closed = true;
        parts.service().pausedUntil(endpoint.group(), 0);
        intake.close();
    }

    /** True if no request and no acknowledgement is in flight. */
    boolean isIdle() {
        return requests == 0 && acknowledger.isIdle();
    }

    /** Does what can be done now. It must also be called every second, to release stale messages before their leases end. */
    void step() {
        if (closed) {
            return;
        }
        health.look(parts.wallClock().millis());
        long now = parts.nowMillis();
        if (pace.isPaused(now)) {
            intake.release();
            wakeAt(pace.pausedUntilMillis(), now);
            return;
        }
        Optional<GroupState> group = parts.groups().state(endpoint.group());
        intake.releaseStale(group);
        while (requests < window() && intake.hasNext()) {
            send(intake.next(limit));
        }
        if (now < intake.receiveAgainMillis()) {
            wakeAt(intake.receiveAgainMillis(), now);
        } else {
            intake.receive(new Intake.Demand(window(), requests, mayLeaseAhead(group), limit));
        }
    }

    private int window() {
        return Math.min(pace.window(), requests + connections.free(requests));
    }

    /** Until an upgrade is finished, the leases of a leader that fails count as deliveries, and can make dead letters. */
    private boolean mayLeaseAhead(Optional<GroupState> group) {
        return pace.failures() == 0
                && (parts.state().hasFeatureLevel(CommandType.EXPIRE_OR_RELEASE.level())
                        || group.filter(found -> found.config().maxDeliveries() == 0)
                                .isPresent());
    }

    private void paceIs(EndpointPace changed) {
        if (changed.pausedUntilMillis() != pace.pausedUntilMillis()) {
            long now = parts.nowMillis();
            long until = changed.isPaused(now) ? parts.wallClock().millis() + changed.pausedUntilMillis() - now : 0;
            parts.service().pausedUntil(endpoint.group(), until);
        }
        pace = changed;
    }

    private void wakeAt(long atMillis, long now) {
        if (atMillis < wakesMillis) {
            wakesMillis = atMillis;
            parts.schedule(
                    endpoint.group(),
                    () -> {
                        wakesMillis = Long.MAX_VALUE;
                        step();
                    },
                    atMillis - now);
        }
    }

    private void send(Batch batch) {
        requests++;
        connections.begin();
        long wallMillis = parts.wallClock().millis();
        long bodyBytes = 0;
        CompletableFuture<EndpointResponse> response;
        try {
            EndpointRequest request = EndpointRequests.of(endpoint, batch.events(), wallMillis);
            bodyBytes = request.body().length;
            response = parts.client().send(request);
        } catch (RuntimeException | VirtualMachineError e) {
            response = CompletableFuture.failedFuture(e);
        }
        Request sent = new Request(endpoint, batch.withoutJson(), wallMillis, bodyBytes);
        CompletableFuture<?> unused =
                response.whenComplete((got, failure) -> parts.execute(sent.to().group(), () -> {
                    requests--;
                    connections.end();
                    sent.batch().memory().giveBack();
                    if (failure != null) {
                        LOG.error("A request to webhook {} failed inside the node", endpoint.group(), failure);
                        responded(sent, EndpointResponse.failed("the request failed inside the node", 0), false);
                    } else {
                        responded(sent, got, !isTooLarge(sent, got));
                    }
                }));
    }

    /** True if the endpoint has refused the size of a batch, which says nothing about its events. */
    private static boolean isTooLarge(Request request, EndpointResponse response) {
        return response.status() == CONTENT_TOO_LARGE
                && request.batch().deliveries().size() > 1;
    }

    /** @param counts whether a failure of the request is a failed delivery of its events */
    private void responded(Request request, EndpointResponse response, boolean counts) {
        Batch batch = request.batch();
        List<String> ids = batch.events().stream().map(RenderedEvent::ulid).toList();
        ResponseEffect effect =
                ResponseEffect.of(response, ids, request.to().webhook().batchSize() > 1);
        BatchOutcome outcome = counts
                ? BatchOutcome.of(batch, effect.failed(), request.to().ordered())
                : BatchOutcome.uncounted(batch);
        int again = outcome.failed().size() + outcome.uncounted().size();
        attempts.accept(
                endpoint.group(),
                Attempt.of(
                        request.wallMillis(), ids, batch.deliveries().get(0).deliveryCount(), again, response, effect));
        parts.observer().answered(endpoint.group(), response.status(), again, response.millis());
        acknowledger.ack(outcome.accepted());
        if (request.to().url().equals(endpoint.url())) {
            acknowledger.releaseLater(request.to(), outcome.failed(), response.retryAfterMillis(), response.error());
        } else {
            // A failure at the earlier URL is no reason to keep the new one waiting.
            acknowledger.release(outcome.failed(), 0, response.error());
        }
        parts.groups().releaseMessages(batch.leaseOf(outcome.uncounted())).run();
        if (!closed && request.to().revision() == endpoint.revision()) {
            judge(request, response, effect.pace());
        }
        step();
    }

    /** Draws conclusions for the next requests. A response to an earlier revision says nothing about the current endpoint. */
    private void judge(Request request, EndpointResponse response, ResponseEffect.Pace asked) {
        long now = parts.nowMillis();
        if (isTooLarge(request, response)) {
            limit = limit.refused(request.bodyBytes(), now);
            return;
        }
        boolean works = response.status() / 100 == 2;
        if (works) {
            intake.requestTook(response.millis());
            limit = limit.accepted(now);
            paceIs(pace.succeeded(endpoint.webhook().concurrency()));
        } else {
            boolean overloaded = response.status() == 0 || asked == ResponseEffect.Pace.SLOWER;
            paceIs(pace.failed(overloaded, response.retryAfterMillis(), now));
        }
        boolean disabled = health.recordOutcome(
                works, asked == ResponseEffect.Pace.STOP, parts.wallClock().millis());
        if (disabled) {
            intake.backOff();
            intake.release();
        }
    }
}
