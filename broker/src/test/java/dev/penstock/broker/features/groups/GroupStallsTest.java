package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Stall;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.StateSurvey.Unsent;
import dev.penstock.broker.engine.delivery.ReceiptRule;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The alert for a group that finishes nothing, against the real delivery in simulated time. */
class GroupStallsTest extends OnOneGroup {
    private final GroupStalls stalls = new GroupStalls(groups, new LargeEventTurn(), log::logTimeMillis);

    private void start(GroupConfig config) {
        create(config);
        events.insert(Events.ORDERS, "{\"customer\":1}", "{\"customer\":1}", "{\"customer\":1}");
    }

    /** Lets the consumer act every ten seconds, and returns the summary of the alert at the end. */
    private String after(int minutes, Runnable consumer) {
        Optional<Stall> stall = Optional.empty();
        for (int i = 0; i < 6 * minutes; i++) {
            consumer.run();
            log.advance(10_000);
            try (MachineView view = log.openView()) {
                stall = Optional.ofNullable(stalls.of(view, view.groups()).get(1));
            }
        }
        ClusterView cluster = new ClusterView("c", "n1", 0, 8, Map.of());
        var group = new StateSurvey.Group(
                "g",
                "main",
                0,
                0,
                0,
                List.of(),
                List.of(),
                0,
                false,
                stall,
                Optional.empty(),
                Optional.empty(),
                Unsent.NONE,
                Optional.empty(),
                OptionalLong.empty());
        return GroupRules.all(cluster, Map.of()).stream()
                .flatMap(rule -> rule.evaluate(cluster, List.of(group)))
                .map(found -> found.summary().whole())
                .findFirst()
                .orElse("");
    }

    private void failOne() {
        groups.nack("g", receive(1), 0).join();
    }

    @Test
    void shouldCountFailuresUntilAMessageIsAcknowledged() {
        start(GroupConfig.defaults());

        assertThat(after(2, this::failOne)).isEmpty();
        assertThat(after(2, this::failOne)).endsWith("because its handlers have failed 23 times.");
        assertThat(after(1, () -> groups.ack("g", receive(1)).join())).isEmpty();
    }

    @Test
    void shouldNotTakeLaterRetriesForExpiredLeases() {
        start(GroupConfig.defaults());
        groups.nack("g", receive(3), 0).join();

        assertThat(after(
                        4,
                        () -> groups.retryLater("g", receive(3), 1_000, "busy").join()))
                .contains("because its handlers have asked for a later retry");
    }

    @Test
    void shouldEndWhenTheConsumersAreGone() {
        start(GroupConfig.defaults());

        assertThat(after(4, () -> receive(3))).endsWith("leases expired without an acknowledgement.");
        assertThat(after(2, () -> {})).isEmpty();
    }

    @Test
    void shouldNameHangingHandlersAndTheirLimitUnderANewLeaderUntilAPause() {
        start(GroupConfig.defaults()
                .withSettings(
                        TaggedFields.NONE.with(GroupConfig.MAX_IN_FLIGHT_TAG, "2".getBytes(StandardCharsets.UTF_8))));
        List<String> held = receive(3);
        Runnable hang =
                () -> groups.extend("g", held, 30_000, ReceiptRule.GROUP).join();
        log.lead(true);

        assertThat(after(4, hang)).endsWith("keep extending 2 leases. Its limit of 2 messages in flight is used up.");
        groups.update("g", new GroupChange.Builder().paused(true).build()).join();
        assertThat(after(1, hang)).isEmpty();
    }

    @Test
    void shouldNameTheOrderIfAllWaitBehindARetry() {
        start(byCustomer());
        groups.nack("g", receive(1), 3_600_000).join();

        assertThat(after(4, () -> receive(1)))
                .endsWith("it waits for the retry of 1 message. Its order holds back the later messages.");
    }

    @Test
    void shouldIgnoreMessagesThatAreNotDue() {
        start(new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .delayMillis(300_000)
                .build());
        Runnable postpone = () -> groups.nack("g", receive(3), 3_600_000).join();

        assertThat(after(4, postpone)).isEmpty();
        assertThat(after(6, postpone)).isEmpty();
    }

    @Test
    void shouldGiveAJobTheVisibilityTimeout() {
        start(new GroupConfig.Builder().visibilityMillis(600_000).build());
        List<String> held = receive(1);
        Runnable work =
                () -> groups.extend("g", held, 600_000, ReceiptRule.GROUP).join();

        assertThat(after(9, work)).isEmpty();
        assertThat(after(2, work)).contains("hang");
    }
}
