package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.base.httpclient.RequestGate;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.sinks.types.webhook.UnreliableEndpoint;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The request of a webhook with a timeout of an hour while its leader changes, freezes or is slow, in virtual time. */
class WebhookTakeoverTest {

    private final List<EndpointRequest> requests = new ArrayList<>();
    private final List<CompletableFuture<EndpointResponse>> responses = new ArrayList<>();
    private final SteppedWebhooks webhooks = new SteppedWebhooks(this::send, () -> 0.5);
    private RequestGate gate;

    private CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        requests.add(request);
        responses.add(new CompletableFuture<>());
        return responses.getLast();
    }

    @BeforeEach
    void beginARequest() {
        Events events = Events.open(webhooks.log);
        GroupConfig config = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .maxDeliveries(1)
                .build();
        webhooks.create("hook", config, SteppedWebhooks.change("https://example.com/", 3_600_000, 1, 4));
        webhooks.task.start();
        events.insert(Events.ORDERS, 1);
        webhooks.run();
        gate = requests.getFirst().gate();
    }

    @Test
    void shouldRepeatTheRequestOfAFormerLeaderAfterASecondWithoutUsingUpADelivery() {
        webhooks.log.lead(false);
        webhooks.run();
        assertThat(gate.abort()).isDone();
        webhooks.log.lead(true);
        webhooks.run();

        webhooks.pass(500);
        assertThat(requests).as("requests while the former leader may send").hasSize(1);
        webhooks.pass(500);

        assertThat(requests).hasSize(2);
        assertThat(UnreliableEndpoint.events(requests.get(1), 1))
                .isEqualTo(UnreliableEndpoint.events(requests.get(0), 1));
        assertThat(deliveries()).containsExactly(1);
        webhooks.pass(10_000);
        assertThat(requests).hasSize(2);
    }

    @Test
    void shouldNeedNoFurtherEntryAfterAFreshGrant() {
        webhooks.log.hold();

        assertThat(gate.hold().get()).isEmpty();
        assertThat(webhooks.log.queuedEntries()).isZero();
    }

    /** Promise 4: A message has one lease at a time. */
    @Test
    void shouldNotWriteARequestAfterAFreezeInWhichItWasDeposed() {
        // given: a confirmation has been committed, but the node freezes before it sees that
        webhooks.pass(500);
        webhooks.log.hold();
        assertThat(gate.hold().get()).isEmpty();
        webhooks.freeze(20_000);
        assertThat(gate.hold().get()).isPresent();

        // when
        webhooks.log.lead(false);
        webhooks.log.release(true);

        // then
        assertThat(gate.abort()).isDone();
        assertThat(gate.hold().get()).isPresent();
    }

    @Test
    void shouldWriteARequestAlthoughEachCommitIsSlow() {
        webhooks.pass(1_000);
        webhooks.log.hold();
        CompletableFuture<?> wait = gate.hold().get().orElseThrow();

        for (int i = 0; i < 2; i++) {
            assertThat(wait).isNotDone();
            webhooks.freeze(2_000);
            webhooks.log.releaseFirst(true);
        }

        assertThat(wait).isCompleted();
        assertThat(gate.hold().get()).isEmpty();
    }

    @Test
    void shouldLeaveASlowRequestAloneWhileNothingIsCommitted() {
        webhooks.log.hold();
        webhooks.freeze(60_000);
        webhooks.run();
        webhooks.log.stopHolding();
        webhooks.pass(2_000);

        assertThat(gate.abort()).isNotDone();
        assertThat(requests).hasSize(1);
    }

    @Test
    void shouldNotCountARequestThatTimedOutWhileItWasHeld() {
        webhooks.pass(1_000);
        webhooks.log.hold();
        assertThat(gate.hold().get()).isPresent();

        responses.getFirst().complete(EndpointResponse.failed(Failure.of("timed out"), 1));
        webhooks.log.stopHolding();
        webhooks.run();

        assertThat(requests).hasSize(2);
        assertThat(deliveries()).containsExactly(1);
    }

    private List<Integer> deliveries() {
        try (MachineView view = webhooks.log.openView()) {
            return view.unsettled(webhooks.group("hook"), 0, 10, any -> true).stream()
                    .map(UnsettledMessage::deliveries)
                    .toList();
        }
    }
}
