package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupLimitsTest {

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final GroupService groups = ServedGroups.over(log, Clock.systemUTC(), new GroupLimits(100, 3, 1));

    @AfterEach
    void close() {
        groups.close();
    }

    private static CompletableFuture<GroupWriter.Created> create(GroupService in, String name) {
        return in.create(name, "main", new StartPosition.Earliest(), GroupConfig.defaults());
    }

    private CompletableFuture<?> createWebhook(String name) {
        MasterKey key = new MasterKey("a master key of 32 characters or more");
        Map<String, ?> settings = Map.of("url", "https://example.com/");
        return new ServedSinks(groups, log, Optional.of(key), SinkTypes.ALL)
                .createWebhook(name, "main", new StartPosition.Earliest(), GroupConfig.defaults(), settings);
    }

    private static void assertRefused(CompletableFuture<?> creation, String reason) {
        assertThatThrownBy(creation::join)
                .cause()
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.code()).isEqualTo(ErrorCode.GROUP_LIMIT));
    }

    @Test
    void shouldCountCreationsThatAreInFlight() {
        log.hold();
        List<CompletableFuture<?>> allowed =
                List.of(create(groups, "a"), create(groups, "b"), createWebhook("c"), create(groups, "a"));

        assertRefused(create(groups, "d"), "has 3 groups, and limits.groups is 3");

        log.stopHolding();
        assertThat(allowed).allSatisfy(creation -> assertThat(creation).isCompleted());
        groups.delete("a").join();
        assertThat(create(groups, "d").join().existed()).isFalse();
    }

    @Test
    void shouldLimitWebhooksByThemselves() {
        createWebhook("first").join();

        assertRefused(createWebhook("second"), "limits.webhooks is 1");
        assertThat(create(groups, "second").join().existed()).isFalse();
    }

    @Test
    void shouldKeepServingAClusterThatHasMore() {
        try (GroupService before = ServedGroups.over(log, 100)) {
            List.of("a", "b", "c", "d").forEach(name -> create(before, name).join());
        }
        events.insert(Events.ORDERS, 1);

        assertThat(create(groups, "d").join().existed()).isTrue();
        groups.update("d", new GroupChange.Builder().maxDeliveries(3).build()).join();
        assertThat(groups.receive(new ReceiveRequest("d", 1, 0, OptionalLong.empty(), 1 << 20))
                        .join()
                        .deliveries())
                .hasSize(1);
        assertRefused(create(groups, "e"), "has 4 groups");
    }
}
