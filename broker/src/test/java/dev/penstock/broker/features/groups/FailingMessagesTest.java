package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The alert for a message that keeps failing, against the real delivery in simulated time. */
class FailingMessagesTest extends OnOneGroup {

    private static final GroupConfig ORDERED =
            new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();

    private final RowChanges changes = new RowChanges(log);
    private final RowChanges.Table orders = changes.table("orders", Relation.Identity.DEFAULT);
    private FailingMessages failing = ofANewLeader();

    private FailingMessages ofANewLeader() {
        return new FailingMessages(new LargeEventTurn(), log::logTimeMillis, log::logTimeMillis);
    }

    private void start(GroupConfig config) {
        create(config);
        orders.insert(4711, "new", "");
        changes.commit();
    }

    private Optional<Finding> look() {
        log.advance(5_000);
        try (MachineView view = log.openView()) {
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
                    Optional.empty(),
                    Optional.ofNullable(failing.of(view, view.groups()).get(1)),
                    Optional.empty(),
                    StateSurvey.Unsent.NONE,
                    Optional.empty(),
                    OptionalLong.empty());
            return GroupRules.all(cluster, Map.of()).stream()
                    .flatMap(rule -> rule.evaluate(cluster, List.of(group)))
                    .findFirst();
        }
    }

    /** Lets the consumer act every five seconds, and returns the alert at the end. */
    private Optional<Finding> after(int seconds, Runnable consumer) {
        Optional<Finding> last = Optional.empty();
        for (int i = 0; i < seconds / 5; i++) {
            consumer.run();
            Optional<Finding> next = look();
            assertThat(next.isPresent() || last.isEmpty()).as("the alert stays").isTrue();
            last = next;
        }
        return last;
    }

    private void failOne() {
        groups.nack("g", receive(1), 0, "no such customer").join();
    }

    @Test
    void shouldNameTheRowAndTheErrorUnderEachLeaderUntilTheMessageSucceeds() {
        start(ORDERED);
        assertThat(after(110, this::failOne)).isEmpty();

        Failure summary = after(20, this::failOne).orElseThrow().summary();

        assertThat(summary.whole()).contains("insert of public.orders {\"id\":4711}", "26 times", "no such customer");
        assertThat(summary.safe()).contains("public.orders").doesNotContain("4711", "customer");
        failing = ofANewLeader();
        List<String> receipts = receive(1);
        assertThat(look().orElseThrow().summary()).isEqualTo(summary);
        groups.ack("g", receipts).join();
        assertThat(look()).isEmpty();
    }

    @Test
    void shouldCountLeasesThatRunOut() {
        start(ORDERED);

        assertThat(after(200, () -> receive(1)).orElseThrow().summary().whole()).contains("4711", "its lease ran out");
    }

    @Test
    void shouldNotCountRequestsForALaterRetry() {
        start(ORDERED);

        assertThat(after(
                        300,
                        () -> groups.retryLater("g", receive(1), 1_000, "busy").join()))
                .isEmpty();
    }

    @Test
    void shouldNotShowAKeyThatTheGroupHides() {
        byte[] transform = "{\"exclude\":{\"public.orders\":[\"id\"]}}".getBytes(StandardCharsets.UTF_8);
        start(ORDERED.withSettings(TaggedFields.NONE.with(GroupSettings.TRANSFORM.tag(), transform)));

        assertThat(after(130, this::failOne).orElseThrow().summary().whole()).doesNotContain("4711");
    }

    @Test
    void shouldPreferATruncateAndSayHowToSkipIt() {
        start(ORDERED);
        after(130, this::failOne);
        RowChanges.Table prices = changes.table("prices", Relation.Identity.DEFAULT);
        prices.truncate();
        prices.insert(1, "new", "");
        changes.commit();

        Finding finding =
                after(130, () -> groups.nack("g", receive(10), 0).join()).orElseThrow();

        assertThat(finding.summary().safe()).contains("truncate of public.prices");
        Matcher command =
                Pattern.compile("[^`]*`penstock groups discard g (\\d+)`[^`]*").matcher(finding.fix());
        assertThat(command.matches()).as(finding.fix()).isTrue();
        groups.discards().discard("g", Long.parseLong(command.group(1))).join();
        assertThat(look().orElseThrow().summary().whole()).contains("4711");
        assertThat(receive(10)).hasSize(2);
    }
}
