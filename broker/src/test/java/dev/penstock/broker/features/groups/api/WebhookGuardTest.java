package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages of a webhook's group need the scope admin, by every protocol. */
class WebhookGuardTest extends OnTestNode {

    private static final String REASON = "is a webhook, which cannot give its messages to consumers";

    @BeforeEach
    void createGroups() {
        createWebhook("hook");
        node.groups.with("pulled", GroupConfig.Ordering.NONE);
        node.groups.insert(2);
    }

    private void createWebhook(String name) {
        Webhook endpoint = new Webhook.Builder()
                .url("https://example.com/hook")
                .secret(new byte[] {1})
                .build();
        node.groups
                .service
                .create(
                        name,
                        "main",
                        new StartPosition.Earliest(),
                        GroupConfig.defaults(),
                        new TreeMap<>(),
                        GroupParts.ofWebhook(0, endpoint, Optional.empty()))
                .join();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST | /v1/groups/%s/receive | {}",
                "POST | /v1/groups/%s/ack | {\"receipts\":[\"r\"]}",
                "POST | /v1/groups/%s/nack | {\"receipts\":[\"r\"]}",
                "POST | /v1/groups/%s/release | {\"receipts\":[\"r\"]}",
                "POST | /v1/groups/%s/reject | {\"receipts\":[\"r\"]}",
                "POST | /v1/groups/%s/retry-later | {\"receipts\":[\"r\"],\"delay\":5}",
                "POST | /v1/groups/%s/extend | {\"receipts\":[\"r\"],\"visibility_timeout\":5}",
                "GET | /v1/groups/%s/messages?events=true | ''",
                "GET | /v1/groups/%s/dead-letters | ''",
                "GET | /v1/groups/%s/dead-letters/0 | ''",
                "GET | /api/http_pull_consumers/%s/receive | ''",
                "POST | /api/sequin_streams/%s/receive | {}",
                "POST | /api/sequin_streams/%s/ack | {\"ack_ids\":[\"r\"]}",
                "POST | /api/http_pull_consumers/%s/nack | {\"ack_ids\":[\"r\"]}",
                "GET | /000000000000/%s?Action=ReceiveMessage | ''",
                "GET | /?Action=DeleteMessage&QueueUrl=%s&ReceiptHandle=r | ''"
            })
    void shouldNeedAdminForTheMessagesOfAWebhook(String method, String target, String body) throws IOException {
        RawClient.RawResponse refused = client.call(method, target.replace("%s", "hook"), TestNode.CONSUMER, body);

        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.text()).contains(REASON);
        assertThat(node.groups.leased("hook")).isZero();
        assertThat(client.call(method, target.replace("%s", "hook"), TestNode.ADMIN, body)
                        .status())
                .isNotEqualTo(403);
        assertThat(client.call(method, target.replace("%s", "pulled"), TestNode.CONSUMER, body)
                        .status())
                .isNotEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ReceiveMessage",
                "DeleteMessage",
                "DeleteMessageBatch",
                "ChangeMessageVisibility",
                "ChangeMessageVisibilityBatch"
            })
    void shouldNeedAdminInSqs(String operation) throws IOException {
        RawClient.RawResponse refused = client.sqs(operation, TestNode.CONSUMER, "{\"QueueUrl\":\"http://n/1/hook\"}");

        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.text()).contains("AccessDenied", REASON);
        assertThat(client.call("GET", "/v1/audit?outcome=denied", TestNode.ADMIN, "")
                        .text())
                .containsOnlyOnce("AmazonSQS." + operation);
    }

    @Test
    void shouldTakeNoMessageForAWebhook() throws IOException {
        assertThat(client.sqs(
                                "SendMessage",
                                "Bearer SENDER." + TestNode.SECRET,
                                "{\"QueueUrl\":\"hook\",\"MessageBody\":\"x\"}")
                        .text())
                .contains("UnsupportedOperation");
    }

    @Test
    void shouldDecideByWhatTheNameStandsForNow() throws IOException {
        String receive = "{\"QueueUrl\":\"pulled\"}";
        assertThat(client.sqs("ReceiveMessage", TestNode.CONSUMER, receive).status())
                .isEqualTo(200);

        node.groups.service.delete("pulled").join();
        createWebhook("pulled");
        node.groups.service.delete("hook").join();
        node.groups.with("hook", GroupConfig.Ordering.NONE);

        assertThat(client.sqs("ReceiveMessage", TestNode.CONSUMER, receive).status())
                .isEqualTo(403);
        assertThat(client.call("POST", "/v1/groups/hook/receive", TestNode.CONSUMER, "{}")
                        .status())
                .isEqualTo(200);
    }

    /** As for a long poll that passed the guard before its group was created again as a webhook. */
    @Test
    void shouldReleaseWhatAReceiveGotFromAWebhook() {
        ReceiveResponses responses = new ReceiveResponses(
                node.groups.service,
                new GroupCache(node.groups.service, node.readers),
                new ResponseMemory(Long.MAX_VALUE, () -> {}),
                System::nanoTime);
        ReceiveRequest request = new ReceiveRequest("hook", 2, 0, OptionalLong.empty(), 1 << 20);
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try {
            Request asked = new Request(new RequestHead("POST", "/", true, Headers.NONE), new byte[0]);
            Exchange exchange = new Exchange(asked, Optional.empty(), "id", executor, response -> {});

            CompletableFuture<Response> response = responses.respond(
                    exchange, request, node.groups.service.receive(request), messages -> Response.empty(200));

            assertThatThrownBy(response::join).hasMessageContaining(REASON);
            await().until(() -> node.groups.leased("hook") == 0);
            assertThat(node.groups.receive("hook", 2).deliveries())
                    .hasSize(2)
                    .allMatch(message -> message.deliveryCount() == 1);
        } finally {
            executor.shutdownNow();
        }
    }

    @Test
    void shouldRecordTheDenialOnTheFollowerThatWasAsked() throws IOException {
        try (TestNode follower = TestNode.start("n2", new InMemoryGroups());
                RawClient there = follower.connect()) {
            follower.leader.follows("n1");
            follower.peers.put("n1", node.uri());

            assertThat(there.call("POST", "/v1/groups/hook/receive", TestNode.CONSUMER, "{}")
                            .status())
                    .isEqualTo(403);

            assertThat(there.call("GET", "/v1/audit", TestNode.ADMIN, "").text())
                    .containsOnlyOnce("\"reason\":\"scope\"")
                    .contains("\"node\":\"n2\"", "\"object\":\"hook\",\"address\":\"127.0.0.1\"");
        }
    }

    @Test
    void shouldSayHowEachGroupIsDelivered() throws IOException {
        node.groups.with("cursor", GroupConfig.Ordering.NONE);
        node.groups
                .service
                .update(
                        "cursor",
                        new GroupChange.Builder().tags(Map.of("pulse", "main")).build())
                .join();

        String listed = client.call("GET", "/v1/groups", TestNode.CONSUMER, "").text();

        assertThat(new ObjectMapper().readTree(listed).findValuesAsText("delivery"))
                .isEqualTo(List.of("pulse", "webhook", "pull"));
        assertThat(client.call("POST", "/v1/groups/hook/pause", TestNode.ADMIN, "")
                        .text())
                .contains("\"delivery\":\"webhook\"");
        assertThat(client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"new\"}")
                        .text())
                .contains("\"delivery\":\"pull\"");
    }

    @Test
    void shouldNotTakeAnOrdinaryTagForTheMarkOfPulse() throws IOException {
        client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"jobs\",\"tags\":{\"pulse\":\"main\"}}");

        assertThat(client.sqs("ListQueueTags", TestNode.ADMIN, "{\"QueueUrl\":\"jobs\"}")
                        .text())
                .contains("\"pulse\":\"main\"");
        assertThat(client.call("GET", "/v1/groups/jobs", TestNode.ADMIN, "").text())
                .contains("\"delivery\":\"pull\"");
    }
}
