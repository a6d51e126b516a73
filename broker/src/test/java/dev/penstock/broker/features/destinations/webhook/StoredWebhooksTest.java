package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.destinations.Recovery;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.sinks.types.webhook.EndpointRow;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoredWebhooksTest {

    private static final Map<String, ?> SETTINGS = Map.of("url", "https://example.com/");

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private long nanos;
    private long nanosPerLook;
    private final SteppedGroups groups =
            new SteppedGroups(log, new BatchCache(1 << 20), 1_000, () -> nanos += nanosPerLook);
    private final SinkPorts ports = TestPorts.of(TestPorts.OFFLINE.http(), Clock.systemUTC(), log);
    private final ServedSinks served = new ServedSinks(groups.service(), ports, ServedSinks.MASTER_KEY);
    private final SinkService service = served.service;

    private void create() {
        GroupConfig config = new GroupConfig.Builder().maxDeliveries(1).build();
        served.createWebhook("hook", "main", new StartPosition.Earliest(), config, SETTINGS)
                .join();
    }

    @Test
    void shouldSayWhereToGoOnAfterARecoveryThatTookLong() {
        create();
        events.insert(Events.ORDERS, 3);
        try (GroupService served = ServedGroups.over(log, 1_000)) {
            ReceiveResult received = served.receive(new ReceiveRequest("hook", 3, 0, OptionalLong.empty(), 1 << 20))
                    .join();
            served.nack("hook", ServedGroups.receipts(received), 0).join();
        }
        LeaderSteps.makeDeadLetters(log);
        Recovery lost = Recovery.since(groups.service().deadLetters(), "hook", 0, 0);
        assertThat(lost.numbers()).hasSize(3);

        nanosPerLook = TimeUnit.SECONDS.toNanos(1);
        DeadLetterService.Changed changed = lost.redrive().join();

        assertThat(changed.changed()).isEqualTo(1);
        assertThat(changed.next()).hasValue(lost.numbers().get(1));
    }

    @Test
    void shouldNeedFeatureLevelFiveOnlyForATransport() {
        create();
        GroupCommand.UpdateGroup group = new GroupCommand.UpdateGroup(1, 1, 1, new GroupChange.Builder().build());
        EndpointRow form = new EndpointRow(service.destinations().codec(), Clock.systemUTC());

        assertThat(List.<Map<String, ?>>of(
                        Map.of("timeout", "60s"), Map.of("timeout", "60001ms"), change(1_000, "none")))
                .map(change -> new GroupCommand.UpdateGroupWithParts(
                                group,
                                form.change(service.named("hook"), ServedSinks.ofWebhook(change))
                                        .parts())
                        .simplest()
                        .type()
                        .level())
                .containsExactly(4, 5, 5);
    }

    @Test
    void shouldSendNothingPastAProxyThatItCannotRead() {
        create();
        served.update("hook", change(1_000, "http://proxy:3128")).join();
        ServedSinks other = new ServedSinks(groups.service(), ports, "another master key of 32 characters");

        other.rotate("hook", 0);

        assertThat(other.stored.active(true)).isEmpty();
        assertThat(other.status("hook").fault().whole()).contains("replace the proxy");
        other.update("hook", change(1_000, "http://proxy:3128")).join();
        assertThat(other.stored.active(true)).hasSize(1);
    }

    private static Map<String, ?> change(long timeoutMillis, String proxy) {
        return Map.of("timeout", timeoutMillis + "ms", "proxy", proxy);
    }

    private long failingSince() {
        return service.named("hook").failingSinceWallMillis();
    }

    @Test
    void shouldForgetWhyItWasDisabledWhenItsGroupIsResumed() {
        create();
        served.stored.recordFailingSince(served.spec("hook"), 7).join();
        served.stored
                .disable(served.spec("hook"), Failure.of("the endpoint answered 410 Gone"))
                .join();

        groups.service()
                .update("hook", new GroupChange.Builder().paused(false).build())
                .join();

        assertThat(failingSince()).isZero();
        assertThat(service.named("hook").row().orElseThrow().webhook().disabled())
                .isEmpty();
    }

    /** A leader of an earlier release reads these bytes, and would take a group with a type for a second sink. */
    @Test
    void shouldStoreAWebhookAsTheReleasesDo() {
        create();
        served.update("hook", Map.of("headers", Map.of("X-B", "2:3", "a", " 1 "), "method", "PUT"))
                .join();

        StoredSink stored = service.named("hook");
        Webhook row = stored.row().orElseThrow().webhook();
        assertThat(stored.group().config().settings().isEmpty()).isTrue();
        assertThat(new MasterKey(ServedSinks.MASTER_KEY).decryptWebhook("hook", row.headers()))
                .hasValue("a:1\nx-b:2:3\n");
        assertThat(row.method()).isEqualTo(Webhook.Method.PUT);
        assertThat(row.previousSecret()).isEmpty();
    }

    @Test
    void shouldKeepThePreviousSecretWhenANewOneIsGivenTwice() {
        create();
        byte[] first = service.named("hook").row().orElseThrow().webhook().secret();
        Map<String, ?> second =
                Map.of("secret", SigningSecret.create(new SecureRandom()).reveal());

        served.update("hook", second).join();
        served.update("hook", second).join();

        assertThat(service.named("hook").row().orElseThrow().webhook().previousSecret())
                .isEqualTo(first);
    }
}
