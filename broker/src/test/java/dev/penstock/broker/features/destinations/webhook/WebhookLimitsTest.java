package dev.penstock.broker.features.destinations.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.webhook.UnreliableEndpoint;
import dev.penstock.sinks.types.webhook.WebhookType;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The memory and the connections that webhooks share, and the size of their batches, in virtual time. */
@Tag("slow")
class WebhookLimitsTest {

    private static final int CONNECTIONS = 200;
    private static final long BUDGET_BYTES = (96L << 20) * 2 / 5;

    private record Sent(EndpointRequest request, CompletableFuture<EndpointResponse> response) {

        boolean isFor(String webhook) {
            return request.url().getPath().equals("/" + webhook);
        }

        int bytes() {
            return request.body().length;
        }

        List<Integer> offsets() {
            return UnreliableEndpoint.events(request, 2).stream()
                    .map(Integer::valueOf)
                    .toList();
        }
    }

    private final List<Sent> open = new ArrayList<>();
    private SteppedWebhooks webhooks = new SteppedWebhooks(this::send, () -> 0.5, CONNECTIONS);
    private Events events = Events.open(webhooks.log);

    private CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        Sent sent = new Sent(request, new CompletableFuture<>());
        open.add(sent);
        assertThat(open.stream().mapToLong(Sent::bytes).sum()).isLessThanOrEqualTo(webhooks.memory.bytes());
        assertThat(webhooks.memory.bytes()).as("memory of all webhooks").isLessThanOrEqualTo(BUDGET_BYTES);
        return sent.response();
    }

    private static GroupConfig.Builder of(String table) {
        return new GroupConfig.Builder().tables(List.of("public." + table)).maxDeliveries(1);
    }

    private void create(String name, GroupConfig.Builder config, int batchSize, int concurrency) {
        create(name, config.build(), Webhook.Format.CLOUDEVENTS, batchSize, concurrency);
    }

    private void create(String name, GroupConfig config, Webhook.Format format, int batchSize, int concurrency) {
        webhooks.create(
                name,
                config,
                Map.of(
                        "url",
                        "https://example.com/" + name,
                        "format",
                        format.name().toLowerCase(Locale.ROOT),
                        "timeout",
                        "60s",
                        "batch_size",
                        batchSize,
                        "concurrency",
                        concurrency));
    }

    private void start() {
        webhooks.task.start();
        webhooks.run();
    }

    private static String[] rows(int count, int bytes) {
        return Collections.nCopies(count, "{\"v\":\"" + "x".repeat(bytes) + "\"}")
                .toArray(String[]::new);
    }

    private List<Sent> openFor(String webhook) {
        return open.stream().filter(sent -> sent.isFor(webhook)).toList();
    }

    private void respond(Sent to, int status) {
        open.remove(to);
        to.response()
                .complete(new EndpointResponse(status, Failure.NONE, OptionalLong.empty(), Map.of(), new byte[0], 1));
        webhooks.run();
    }

    /** Responds until the webhook sends no more, and returns the requests that got 200. */
    private List<Sent> serve(String webhook, ToIntFunction<Sent> status) {
        List<Sent> accepted = new ArrayList<>();
        while (!openFor(webhook).isEmpty()) {
            Sent next = openFor(webhook).get(0);
            if (status.applyAsInt(next) == 200) {
                accepted.add(next);
            }
            respond(next, status.applyAsInt(next));
        }
        return accepted;
    }

    private static List<Integer> offsets(List<Sent> requests) {
        return requests.stream().flatMap(sent -> sent.offsets().stream()).toList();
    }

    @Test
    void shouldSendLargeEventsInTurnWhileSmallOnesGoOn() {
        IntStream.range(0, 4).forEach(i -> create("large" + i, of("orders"), 1, 16));
        create("small", of("customers"), 1, 16);
        start();

        events.insert(Events.ORDERS, rows(1, 14_000_000));
        webhooks.pass(2_000);
        assertThat(open).as("requests with the large event").hasSize(2);
        events.insert(Events.CUSTOMERS, rows(10, 200_000));
        webhooks.run();

        assertThat(serve("small", sent -> 200)).hasSize(10);
        for (int i = 0; i < 4; i++) {
            respond(open.get(0), 200);
        }
        assertThat(IntStream.range(0, 4)
                        .mapToLong(i -> webhooks.group("large" + i).unsettledRows()))
                .containsOnly(0L);
        assertThat(webhooks.memory.bytes()).isZero();
    }

    @Test
    void shouldGiveALargestEventItsTurnAmongSmallerOnes() {
        create("busy0", of("orders"), 1, 16);
        create("busy1", of("orders"), 1, 16);
        create("busy2", of("orders"), 1, 16);
        create("largest", of("customers"), 1, 16);
        start();
        for (int i = 0; i < 4; i++) {
            events.insert(Events.ORDERS, rows(1, 6_000_000));
        }
        webhooks.run();
        events.insert(Events.CUSTOMERS, rows(1, 16 << 20));
        webhooks.run();
        assertThat(openFor("largest")).isEmpty();

        List.copyOf(open).forEach(sent -> respond(sent, 200));

        assertThat(openFor("largest")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(GroupConfig.Ordering.class)
    void shouldServeAWebhookWhileManyOthersHangWithABacklog(GroupConfig.Ordering ordering) {
        IntStream.range(0, 20).forEach(i -> create("slow" + i, of("orders").ordering(ordering), 100, 8));
        create("fast", of("customers").ordering(ordering), 10, 8);
        start();
        for (int i = 0; i < 20; i++) {
            events.insert(Events.ORDERS, rows(10, 20_000));
        }
        webhooks.pass(2_000);

        events.insert(Events.CUSTOMERS, 100);
        webhooks.run();

        assertThat(openFor("fast")).hasSize(8);
        assertThat(offsets(serve("fast", sent -> 200))).hasSize(100);
    }

    @Test
    void shouldShareTheConnections() {
        create("wide0", of("orders"), 1, 256);
        create("wide1", of("orders"), 1, 256);
        create("narrow", of("customers"), 1, 16);
        start();

        events.insert(Events.ORDERS, 300);
        webhooks.run();
        events.insert(Events.CUSTOMERS, 300);
        webhooks.run();

        assertThat(openFor("narrow")).hasSize(16);
        assertThat(openFor("wide0")).hasSize((CONNECTIONS - 16) / 2);
        create("late", of("orders"), 1, 16);
        webhooks.pass(1_000);
        assertThat(open).hasSize(CONNECTIONS);
    }

    @ParameterizedTest
    @CsvSource({"NONE,NATIVE", "NONE,CLOUDEVENTS", "KEY,NATIVE", "KEY,CLOUDEVENTS"})
    void shouldMakeBatchesSmallerUntilTheEndpointTakesThem(GroupConfig.Ordering ordering, Webhook.Format format) {
        create("hook", of("orders").ordering(ordering).build(), format, 100, 4);
        start();
        events.insert(Events.ORDERS, rows(150, 1_900));
        events.insert(Events.ORDERS, rows(1, 200_000));
        events.insert(Events.ORDERS, rows(150, 1_900));
        webhooks.run();

        List<Sent> accepted = serve("hook", sent -> sent.bytes() > 100 << 10 ? 413 : 200);

        assertThat(offsets(accepted)).hasSize(300).doesNotHaveDuplicates().doesNotContain(150);
        assertThat(accepted).hasSizeLessThan(30);
        assertThat(webhooks.group("hook").exhausted())
                .as("the event that is too large by itself")
                .isOne();
    }

    @ParameterizedTest
    @EnumSource(GroupConfig.Ordering.class)
    void shouldSendNoBatchAboveTheLimit(GroupConfig.Ordering ordering) {
        create("hook", of("orders").ordering(ordering), 100, 4);
        start();
        events.insert(Events.ORDERS, rows(100, 30_000));
        webhooks.run();

        List<Sent> accepted = serve("hook", sent -> 200);

        assertThat(offsets(accepted)).hasSize(100);
        assertThat(accepted.stream().mapToLong(Sent::bytes).max().orElseThrow())
                .isBetween(WebhookType.MAX_BATCH_BYTES - 32_000, WebhookType.MAX_BATCH_BYTES);
    }

    @ParameterizedTest
    @EnumSource(GroupConfig.Ordering.class)
    void shouldCountWhatABodyMakesOfItsEvent(GroupConfig.Ordering ordering) {
        String body = "{\"body\":\"[" + String.join(",", Collections.nCopies(4, "record.v")) + "]\"}";
        TaggedFields transform = TaggedFields.NONE.with(GroupSettings.TRANSFORM.tag(), body.getBytes(UTF_8));
        IntStream.range(0, 6)
                .forEach(i -> create(
                        "hook" + i,
                        of("orders").ordering(ordering).build().withSettings(transform),
                        Webhook.Format.NATIVE,
                        1,
                        16));
        start();

        events.insert(Events.ORDERS, rows(4, 750_000));
        webhooks.pass(2_000);

        for (int i = 0; i < 24; i++) {
            assertThat(open.stream().mapToLong(Sent::bytes).sum())
                    .isBetween(3_000_000L, Math.min(BUDGET_BYTES, webhooks.memory.bytes()));
            respond(open.get(0), 200);
        }
        assertThat(open).isEmpty();
        assertThat(webhooks.memory.bytes()).isZero();
    }
}
