package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of one group to its endpoint: leases them as any consumer does, acknowledges what a response accepts,
 * and releases the rest with a delay. Of an ordered group each receive is one request, so that the group's leases keep the
 * order. Messages are leased ahead while the endpoint is fast. Owned by the loop of its {@link DeliveryParts}.
 */
final class WebhookDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

    /** @param copied bytes that the request has in memory beside the events */
    private record Request(Endpoint to, Batch batch, long wallMillis, long copied) {}

    private final DeliveryParts parts;
    private final GroupService groups;
    private final Intake intake;
    private final Acknowledger acknowledger;
    private final BiConsumer<String, Attempt> attempts;
    private Endpoint endpoint;
    private EndpointHealth health;
    private EndpointPace pace;
    private int requests;
    private long wakesMillis = Long.MAX_VALUE;
    private boolean closed = true;

    /** @param attempts takes each request that ended, with the name of its webhook */
    WebhookDelivery(DeliveryParts parts, Endpoint endpoint, BiConsumer<String, Attempt> attempts) {
        this.parts = parts;
        this.groups = parts.groups();
        this.endpoint = endpoint;
        this.attempts = attempts;
        this.acknowledger = new Acknowledger(parts, endpoint.group());
        this.intake = new Intake(parts, endpoint, this::step);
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
        }
        // Number and leases of the messages are those of the settings before.
        intake.open(changed);
        closed = false;
        endpoint = changed;
        health.update(changed);
        step();
    }

    /** True if the cluster recorded that the endpoint fails, or works again; an operator may have repaired it. */
    private boolean isOnlyRecorded(Endpoint changed) {
        long failingSince = changed.webhook().failingSinceWallMillis();
        boolean resumed = failingSince == 0 && pace.isPaused(nowMillis());
        return failingSince != endpoint.webhook().failingSinceWallMillis()
                && changed.url().equals(endpoint.url())
                && !resumed;
    }

    /** Limits the events in memory; a single one may be larger. */
    void holdAtMost(long bytes) {
        intake.holdAtMost(bytes);
    }

    /** Sends nothing more. Messages of requests on their way are still acknowledged. */
    void close() {
        closed = true;
        parts.service().pausedUntil(endpoint.group(), 0);
        intake.close();
    }

    /** True if no request and no acknowledgement is on its way. */
    boolean isIdle() {
        return requests == 0 && acknowledger.isIdle();
    }

    /** Does what can be done now. */
    void step() {
        if (closed) {
            return;
        }
        health.look(parts.wallClock().millis());
        long now = nowMillis();
        if (pace.isPaused(now)) {
            intake.release();
            wakeAt(pace.pausedUntilMillis(), now);
            return;
        }
        Optional<GroupState> group = groups.state(endpoint.group());
        while (requests < pace.window()) {
            Optional<Batch> next = intake.next(group, now);
            if (next.isEmpty()) {
                break;
            }
            send(next.get());
        }
        if (now < intake.receiveAgainMillis()) {
            wakeAt(intake.receiveAgainMillis(), now);
        } else {
            intake.receive(
                    pace,
                    requests,
                    group.filter(found -> found.config().maxDeliveries() != 1).isPresent());
        }
    }

    private void paceIs(EndpointPace changed) {
        if (changed.pausedUntilMillis() != pace.pausedUntilMillis()) {
            long left = Math.max(0, changed.pausedUntilMillis() - nowMillis());
            parts.service().pausedUntil(endpoint.group(), parts.wallClock().millis() + left);
        }
        pace = changed;
    }

    private long nowMillis() {
        return groups.clock().getAsLong() / 1_000_000;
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
        long wallMillis = parts.wallClock().millis();
        List<RenderedEvent> events =
                batch.deliveries().stream().map(DeliveredMessage::event).toList();
        long copied = 0;
        CompletableFuture<EndpointResponse> response;
        try {
            EndpointRequest request = EndpointRequests.of(endpoint, events, wallMillis);
            copied = request.body() == events.get(0).json() ? 0 : request.body().length;
            response = parts.client().send(request);
        } catch (RuntimeException | VirtualMachineError e) {
            response = CompletableFuture.failedFuture(e);
        }
        intake.hold(copied);
        Request sent = new Request(endpoint, batch, wallMillis, copied);
        CompletableFuture<?> unused =
                response.whenComplete((got, failure) -> parts.execute(sent.to().group(), () -> {
                    if (failure != null) {
                        LOG.error("A request to webhook {} failed inside the node", endpoint.group(), failure);
                    }
                    responded(
                            sent,
                            failure == null ? got : EndpointResponse.failed("the request failed inside the node", 0));
                }));
    }

    private void responded(Request request, EndpointResponse response) {
        Batch batch = request.batch();
        requests--;
        intake.hold(-batch.bytes() - request.copied());
        List<String> ids = batch.deliveries().stream()
                .map(delivery -> delivery.event().ulid())
                .toList();
        ResponseEffect effect =
                ResponseEffect.of(response, ids, request.to().webhook().batchSize() > 1);
        BatchOutcome outcome =
                BatchOutcome.of(batch, effect.failed(), request.to().ordered());
        int again = outcome.failed().size() + outcome.behind().size();
        attempts.accept(
                endpoint.group(),
                Attempt.of(
                        request.wallMillis(), ids, batch.deliveries().get(0).deliveryCount(), again, response, effect));
        parts.observer().answered(endpoint.group(), response.status(), again, response.millis());
        acknowledger.ack(outcome.accepted());
        if (!outcome.failed().isEmpty()) {
            acknowledger.releaseLater(outcome.failed(), endpoint.ordered(), response.retryAfterMillis());
            groups.releaseMessages(batch.leaseOf(outcome.behind())).run();
        }
        if (!closed && request.to().revision() == endpoint.revision()) {
            judge(response, effect.pace());
        }
        step();
    }

    /** Draws conclusions for the next requests. A response to an earlier revision says nothing of the endpoint of now. */
    private void judge(EndpointResponse response, ResponseEffect.Pace asked) {
        boolean works = response.status() / 100 == 2;
        if (works) {
            intake.requestTook(response.millis());
            paceIs(pace.succeeded(endpoint.webhook().concurrency()));
        } else {
            boolean overloaded = response.status() == 0 || asked == ResponseEffect.Pace.SLOWER;
            paceIs(pace.failed(overloaded, response.retryAfterMillis(), nowMillis()));
        }
        boolean disabled = health.recordOutcome(
                works, asked == ResponseEffect.Pace.STOP, parts.wallClock().millis());
        if (disabled) {
            intake.backOff();
            intake.release();
        }
    }
}
