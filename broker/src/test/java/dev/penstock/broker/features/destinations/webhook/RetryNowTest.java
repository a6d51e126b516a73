package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Events that wait for an hour after a failed request, in virtual time. */
class RetryNowTest {

    private static final String URL = "https://example.com/";
    private static final String NEW_URL = "https://example.com/new";
    private static final GroupConfig UNORDERED =
            new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE).build();

    private record Sent(EndpointRequest request, CompletableFuture<EndpointResponse> response) {}

    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private final SteppedWebhooks webhooks = open();

    private SteppedWebhooks open() {
        EndpointClient client = request -> {
            sent.add(new Sent(request, new CompletableFuture<>()));
            return sent.getLast().response();
        };
        return new SteppedWebhooks(client, () -> 0.5);
    }

    private GroupService groups() {
        return webhooks.groups.service();
    }

    private void send(int events, GroupConfig config, String... names) {
        Events log = Events.open(webhooks.log);
        for (String name : names) {
            webhooks.create(name, config, SteppedWebhooks.change(URL, 1_000, 1, 4));
        }
        webhooks.task.start();
        log.insert(Events.ORDERS, events);
        webhooks.run();
    }

    /** Each request in flight is told to come back in an hour. */
    private void refuseAll() {
        respondToAll(429, OptionalLong.of(3_600_000));
    }

    private void respondToAll(int status, OptionalLong retryAfterMillis) {
        List<Sent> all = List.copyOf(sent);
        sent.clear();
        all.forEach(one -> one.response()
                .complete(new EndpointResponse(status, Failure.NONE, retryAfterMillis, Map.of(), new byte[0], 1)));
        webhooks.run();
    }

    private void threeEventsWaitInTwoWebhooks() {
        send(3, UNORDERED, "hook", "other");
        refuseAll();
        webhooks.pass(5_000);
        assertThat(sent).isEmpty();
    }

    private int acceptAll() {
        webhooks.run();
        int accepted = 0;
        while (!sent.isEmpty()) {
            accepted += sent.size();
            respondToAll(200, OptionalLong.empty());
        }
        return accepted;
    }

    private long retry(OptionalLong offset) {
        return groups().retries().retryNow("hook", offset).join().messages();
    }

    private void update(String url) {
        webhooks.served.update("hook", SteppedWebhooks.change(url, 2_000, 1, 4)).join();
        webhooks.run();
    }

    @Test
    void shouldSendOneEventAndThenTheRestOfOneWebhook() {
        threeEventsWaitInTwoWebhooks();

        assertThat(retry(OptionalLong.of(1))).isEqualTo(1);
        assertThat(acceptAll()).isEqualTo(1);
        assertThat(retry(OptionalLong.of(1))).isZero();
        assertThat(retry(OptionalLong.empty())).isEqualTo(2);
        assertThat(acceptAll()).isEqualTo(2);
        assertThat(webhooks.served.status("hook").pausedUntilWallMillis()).isZero();
        assertThat(webhooks.served.status("other").pausedUntilWallMillis()).isPositive();
    }

    @Test
    void shouldSendWaitingEventsWhenTheGroupIsResumed() {
        threeEventsWaitInTwoWebhooks();

        groups().update("hook", new GroupChange.Builder().paused(false).build()).join();

        assertThat(acceptAll()).isEqualTo(3);
    }

    @Test
    void shouldSendWaitingEventsOnlyIfTheUrlChanges() {
        threeEventsWaitInTwoWebhooks();

        update(URL);
        assertThat(sent).isEmpty();
        update(NEW_URL);

        assertThat(sent)
                .hasSize(3)
                .allSatisfy(one -> assertThat(one.request().url()).hasToString(NEW_URL));
    }

    @Test
    void shouldNotDelayAnEventThatFailsAtTheEarlierUrl() {
        send(1, UNORDERED, "hook");
        update(NEW_URL);

        refuseAll();

        assertThat(sent.remove().request().url()).hasToString(NEW_URL);
    }

    @Test
    void shouldFindARedrivenMessageByTheOffsetOfItsEvent() {
        send(
                2,
                new GroupConfig.Builder()
                        .ordering(GroupConfig.Ordering.NONE)
                        .maxDeliveries(1)
                        .build(),
                "hook");
        respondToAll(500, OptionalLong.empty());
        LeaderSteps.makeDeadLetters(webhooks.log);
        webhooks.pass(5_000);
        groups().update("hook", new GroupChange.Builder().maxDeliveries(5).build())
                .join();
        DeadLetterService.Selection all = new DeadLetterService.Selection("hook", EventFilter.ALL, List.of(), 0, 10);
        assertThat(groups().deadLetters().redrive(all).join().changed()).isEqualTo(2);
        webhooks.pass(1_000);
        refuseAll();

        assertThat(retry(OptionalLong.of(1))).isEqualTo(1);
        assertThat(acceptAll()).isEqualTo(1);
    }

    @Test
    void shouldRetryMoreMessagesThanOneCommandTakes() {
        Events log = Events.open(webhooks.log);
        groups().create("workers", "main", new StartPosition.Earliest(), UNORDERED)
                .join();
        for (int i = 0; i < 21; i++) {
            log.insert(Events.ORDERS, 500);
            CompletableFuture<ReceiveResult> received =
                    groups().receive(new ReceiveRequest("workers", 500, 0, OptionalLong.empty(), 8 << 20));
            webhooks.run();
            List<String> receipts = received.join().deliveries().stream()
                    .map(DeliveredMessage::receipt)
                    .toList();
            groups().nack("workers", receipts, 3_600_000).join();
        }
        groups().update("workers", new GroupChange.Builder().paused(false).build())
                .join();

        assertThat(groups().retries()
                        .retryNow("workers", OptionalLong.empty())
                        .join()
                        .messages())
                .as("resuming a group without an endpoint has ended no delay")
                .isEqualTo(10_500);
    }
}
