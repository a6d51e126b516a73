package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WebhookSinksTest {

    private final ServedWebhooks webhooks = new ServedWebhooks();

    @AfterEach
    void close() {
        webhooks.close();
    }

    private SinkService.Created create(Webhook.Format format, int batchSize) {
        return create(webhooks, format, batchSize);
    }

    private static SinkService.Created create(ServedWebhooks webhooks, Webhook.Format format, int batchSize) {
        Map<String, ?> settings = Map.of(
                "url",
                "https://example.com/hook",
                "format",
                format.name().toLowerCase(Locale.ROOT),
                "batch_size",
                batchSize,
                "headers",
                Map.of("authorization", "Bearer t0ken"));
        return webhooks.served
                .createWebhook("hook", "main", new StartPosition.Earliest(), GroupConfig.defaults(), settings)
                .join();
    }

    private EndpointRequest next() {
        await().until(() -> !webhooks.requests.isEmpty());
        return webhooks.requests.remove();
    }

    private static List<String> signatures(EndpointRequest request) {
        return List.of(
                String.valueOf(request.headers().get("webhook-signature")).split(" "));
    }

    private static String signature(EndpointRequest request, SigningSecret secret) {
        Map<String, String> signed = SigningSecret.headers(
                header(request, "webhook-id"),
                Long.parseLong(header(request, "webhook-timestamp")),
                request.body(),
                List.of(secret));
        return Objects.requireNonNull(signed.get("webhook-signature"));
    }

    private static String header(EndpointRequest request, String name) {
        return Objects.requireNonNull(request.headers().get(name), name);
    }

    @Test
    void shouldSendASignedEventAndAcknowledgeIt() {
        SigningSecret secret = create(Webhook.Format.NATIVE, 1).secret().orElseThrow();
        webhooks.events.insert(Events.ORDERS, 1);

        EndpointRequest request = next();

        assertThat(request.headers())
                .containsEntry("authorization", "Bearer t0ken")
                .containsEntry("content-type", "application/json");
        String body = new String(request.body(), StandardCharsets.UTF_8);
        assertThat(body).startsWith("{\"id\":\"" + header(request, "webhook-id") + "\"");
        assertThat(signatures(request)).containsExactly(signature(request, secret));
        await().until(() -> webhooks.groups.describe("hook").lowWatermark() == 1);
        assertThat(webhooks.sinks.attempts("hook"))
                .singleElement()
                .satisfies(attempt -> assertThat(
                                attempt.outcome().response().orElseThrow().status())
                        .isEqualTo(200));
    }

    @Test
    void shouldSignWithBothSecretsAfterARotation() {
        SigningSecret old = create(Webhook.Format.NATIVE, 1).secret().orElseThrow();
        SigningSecret now = webhooks.served.rotate("hook", 60_000);

        EndpointRequest request = tested();

        assertThat(signatures(request)).containsExactly(signature(request, now), signature(request, old));
        SigningSecret last = webhooks.served.rotate("hook", 0);
        EndpointRequest later = tested();
        assertThat(signatures(later)).containsExactly(signature(later, last));
    }

    private EndpointRequest tested() {
        assertThat(webhooks.served.test("hook").join().outcome().isAccepted()).isTrue();
        return next();
    }

    @Test
    void shouldSendSeveralEventsAsOneArray() {
        create(Webhook.Format.CLOUDEVENTS, 5);
        webhooks.events.insert(Events.ORDERS, 3);

        EndpointRequest request = next();

        assertThat(request.headers()).containsEntry("content-type", "application/cloudevents-batch+json");
        assertThat(new String(request.body(), StandardCharsets.UTF_8))
                .startsWith("[{")
                .contains("\"source\":\"/penstock/demo/main\"");
        assertThat(header(request, "webhook-id")).matches("[0-9A-Z]{26}_[0-9a-f]{16}");
    }

    @Test
    void shouldRepeatNoIdToAnEndpointThatCanAcceptAPartOfABatch() {
        webhooks.status = 422;
        create(Webhook.Format.NATIVE, 5);
        webhooks.events.insert(Events.ORDERS, 1);
        EndpointRequest first = next();

        await().until(() -> {
            webhooks.log.advance(5_000);
            return !webhooks.requests.isEmpty();
        });

        EndpointRequest second = next();
        assertThat(second.body()).isEqualTo(first.body());
        assertThat(header(second, "webhook-id")).isNotEqualTo(header(first, "webhook-id"));
    }

    @Test
    void shouldDisableAnEndpointThatIsGoneAndGoOnWhereItStood() {
        webhooks.status = 410;
        create(Webhook.Format.NATIVE, 1);
        webhooks.events.insert(Events.ORDERS, 1);
        String first = header(next(), "webhook-id");

        await().until(() -> webhooks.served.ofWebhooks.disabled.contains("hook"));
        StoredSink disabled = webhooks.service.named("hook");
        assertThat(disabled.group().paused()).isTrue();
        assertThat(disabled.disabled().whole()).contains("410");

        webhooks.status = 200;
        webhooks.requests.clear();
        webhooks.service.pause("hook", false).join();
        webhooks.log.advance(5_000);
        assertThat(next().headers()).containsEntry("webhook-id", first);
        assertThat(webhooks.service.named("hook").disabled().whole()).isEmpty();
    }

    @Test
    void shouldDisableAnEndpointThatFailsForTooLong() {
        try (ServedWebhooks impatient = new ServedWebhooks(0)) {
            impatient.status = 500;
            create(impatient, Webhook.Format.NATIVE, 1);
            impatient.events.insert(Events.ORDERS, 1);

            await().until(() -> impatient.served.ofWebhooks.disabled.contains("hook"));
            assertThat(impatient.service.named("hook").disabled().whole()).contains("no request succeeded since");
        }
    }

    @Test
    void shouldBeUsableAgainAfterAChangeOfTheMasterKey() {
        create(Webhook.Format.NATIVE, 1);
        ServedSinks changed = webhooks.withKey("another master key of 32 characters");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger logger = (Logger) LoggerFactory.getLogger(StoredSinks.class);
        logger.setLevel(Level.ERROR);
        logger.addAppender(logged);
        assertThat(changed.stored.active(true)).isEmpty();
        assertThat(changed.stored.active(true)).isEmpty();
        logger.detachAppender(logged);
        assertThat(logged.list).hasSize(1);
        assertThat(changed.status("hook").fault().whole())
                .contains("'url'", "headers", "signing secret", "cluster.master_key");
        changed.rotate("hook", 60_000);
        changed.update("hook", Map.of("headers", Map.of("authorization", "Bearer t0ken")))
                .join();
        assertThat(changed.stored.active(true))
                .as("nothing goes to the origin alone")
                .isEmpty();
        changed.update("hook", Map.of("url", "https://example.com/hook")).join();
        assertThat(changed.stored.active(true)).hasSize(1);
        changed.test("hook").join();
        assertThat(next().headers()).containsKey("authorization");
        assertThat(changed.status("hook").fault().whole()).isEmpty();
    }

    @Test
    void shouldSendNothingWhilePausedOrToADeletedWebhook() {
        create(Webhook.Format.NATIVE, 1);
        webhooks.service.pause("hook", true).join();
        webhooks.events.insert(Events.ORDERS, 1);
        assertThat(webhooks.requests).isEmpty();

        webhooks.service.pause("hook", false).join();
        next();
        webhooks.service.delete("hook").join();
        webhooks.events.insert(Events.ORDERS, 1);

        assertThat(webhooks.sinks.all()).isEmpty();
        assertThat(webhooks.requests).isEmpty();
    }
}
