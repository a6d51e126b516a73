package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.base.ports.LocalLog;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WebhookServiceTest {

    private static final WebhookChange SETTINGS = new WebhookChange(
            Optional.of(URI.create("https://example.com/hook")),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            OptionalInt.empty(),
            OptionalInt.empty(),
            Map.of(),
            Optional.empty(),
            Optional.empty());

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private final Events events = Events.open(log);
    private long nanos;
    private long nanosPerLook;
    private final SteppedGroups groups = new SteppedGroups(
            log,
            log,
            log,
            new BatchCache(1 << 20),
            new ReceiptHandles("secret"),
            Runnable::run,
            Clock.systemUTC(),
            1_000,
            () -> nanos += nanosPerLook);
    private final WebhookService service = new WebhookService(
            groups.service(),
            log,
            Optional.of(new MasterKey("a master key of 32 characters or more")),
            Clock.systemUTC(),
            "demo");

    private void create() {
        GroupConfig config = new GroupConfig.Builder().maxDeliveries(1).build();
        service.create("hook", "main", new StartPosition.Earliest(), config, SETTINGS)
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
        WebhookService.Lost lost = service.lostSince("hook", 0, 0);
        assertThat(lost.numbers()).hasSize(3);

        nanosPerLook = TimeUnit.SECONDS.toNanos(1);
        DeadLetterService.Changed changed = service.recover(lost).join();

        assertThat(changed.changed()).isEqualTo(1);
        assertThat(changed.next()).hasValue(lost.numbers().get(1));
    }

    @Test
    void shouldNeedFeatureLevelFiveOnlyForATransport() {
        WebhookState before = new WebhookState(1, 1, new Webhook.Builder().build(), WebhookTransport.NONE);
        GroupCommand.UpdateGroup group = new GroupCommand.UpdateGroup(1, 1, 1, new GroupChange.Builder().build());
        EndpointSecrets secrets =
                new EndpointSecrets(Optional.of(new MasterKey("a master key of 32 characters or more")));

        assertThat(List.of(change(60_000, ""), change(60_001, ""), change(1_000, "none")))
                .map(change -> new GroupCommand.UpdateGroupWithParts(
                                group, WebhookWrites.update("hook", before, change, secrets))
                        .simplest()
                        .type()
                        .level())
                .containsExactly(4, 5, 5);
    }

    @Test
    void shouldSendNothingPastAProxyThatItCannotRead() {
        create();
        service.update("hook", change(1_000, "http://proxy:3128")).join();
        WebhookService other = new WebhookService(
                groups.service(),
                log,
                Optional.of(new MasterKey("another master key of 32 characters")),
                Clock.systemUTC(),
                "demo");

        other.rotate("hook", 0).join();

        assertThat(other.current().active()).isEmpty();
        assertThat(other.describe("hook").fault()).contains("replace the proxy");
        other.update("hook", change(1_000, "http://proxy:3128")).join();
        assertThat(other.current().active()).hasSize(1);
    }

    private static WebhookChange change(long timeoutMillis, String proxy) {
        return new WebhookChange(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.of(timeoutMillis),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Map.of(),
                Optional.of(proxy),
                Optional.empty());
    }

    private long failingSince() {
        return service.describe("hook").webhook().failingSinceWallMillis();
    }

    @Test
    void shouldForgetWhyItWasDisabledWhenItsGroupIsResumed() {
        create();
        service.failingSince("hook", service.endpoint("hook").revision(), 7).join();
        service.disable("hook", service.endpoint("hook").revision(), "the endpoint answered 410 Gone")
                .join();

        groups.service()
                .update("hook", new GroupChange.Builder().paused(false).build())
                .join();

        assertThat(failingSince()).isZero();
        assertThat(service.describe("hook").webhook().disabled()).isEmpty();
    }
}
