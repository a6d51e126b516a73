package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.destinations.SinkStatus;
import dev.penstock.broker.features.destinations.webhook.ServedWebhooks;
import dev.penstock.broker.features.groups.GroupWork;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.UnusedQueues;
import dev.penstock.broker.features.sources.SourceWork;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the survey finds in a real state, with two groups and two webhooks. */
class StateSurveyorTest {

    private final ServedWebhooks served = new ServedWebhooks();

    @AfterEach
    void close() {
        served.close();
    }

    private StateSurvey survey(Clock clock) {
        StateSurveyor.LeaderKnowledge leader = new StateSurveyor.LeaderKnowledge(
                (group, source) -> GroupNeeds.MET,
                group -> List.of(),
                served.groups.filterFailures(),
                (source, table) -> false,
                sink -> sink.row().isPresent()
                        ? served.sinks.seen(sink)
                        : new SinkStatus("", Failure.NONE, Failure.of("it is down"), Optional.empty(), false, 0),
                (source, backfill) -> Optional.empty(),
                source -> PublicationFacts.UNKNOWN,
                (view, groups) -> Map.of(),
                (view, groups) -> Map.of(),
                new UnusedQueues(served.groups.activities(), served.log, new LargeEventTurn(), () -> 0)::of,
                served.groups.activities()::of,
                source -> true,
                new WorkSurveyor(
                        new SourceWork(Set::of, List::of),
                        new GroupWork(served.groups, new LargeEventTurn(), served.log::logTimeMillis),
                        (source, backfill) -> Optional.empty(),
                        sink -> 0),
                view -> List.of());
        return new StateSurveyor(served.log, leader, clock, () -> 0).survey();
    }

    private Map<String, Long> lost() {
        return survey(Clock.systemUTC()).groups().stream()
                .filter(group -> group.lost() > 0)
                .collect(Collectors.toMap(StateSurvey.Group::name, StateSurvey.Group::lost));
    }

    private void apply(Command... commands) {
        served.log.submit(List.of(commands)).join();
    }

    private void group(String name, StartPosition start) {
        served.groups.create(name, "main", start, GroupConfig.defaults()).join();
    }

    private void webhook(String name) {
        Map<String, ?> settings = Map.of("url", "https://example.com/" + name);
        served.served
                .createWebhook(name, "main", new StartPosition.Latest(), GroupConfig.defaults(), settings)
                .join();
    }

    private List<String> endpoints(Function<StateSurvey.Sink, Failure> text) {
        return survey(Clock.systemUTC()).groups().stream()
                .filter(group ->
                        group.sink().map(text).filter(said -> !said.isEmpty()).isPresent())
                .map(StateSurvey.Group::name)
                .toList();
    }

    @Test
    void shouldFindAQueueThatIsPolledInPlaceOfAGroup() {
        GroupConfig queue =
                new GroupConfig.Builder().queue(QueueConfig.defaults()).build();
        group("orders", new StartPosition.Latest());
        served.groups
                .create("Orders", "main", new StartPosition.Latest(), queue)
                .join();
        served.groups
                .receive(new ReceiveRequest("Orders", 1, 0, OptionalLong.empty(), 1 << 20))
                .join();

        assertThat(survey(Clock.systemUTC()).groups())
                .extracting(StateSurvey.Group::unused)
                .containsExactly(Optional.of(new UnusedQueue("Orders", Optional.of("orders"))));
    }

    @Test
    void shouldFindTheFinishedGroupsThatAreStillPolledAndTheFinishedWebhooks() {
        StartPosition end = new StartPosition.Latest();
        List.of("live", "polled", "left").forEach(name -> group(name, end));
        List.of("hook", "live-hook").forEach(this::webhook);
        for (String name : List.of("polled", "left", "hook")) {
            served.groups.seek(name, end, new GroupEnd(0, end).stored(), false).join();
        }
        for (String name : List.of("live", "polled")) {
            served.groups
                    .receive(new ReceiveRequest(name, 1, 0, OptionalLong.empty(), 1 << 20))
                    .join();
        }
        Instant polled =
                Instant.ofEpochMilli(served.groups.activities().of("polled").lastReceiveWallMillis());

        assertThat(awaitedAt(polled)).containsExactly("hook", "polled");
        assertThat(awaitedAt(polled.plusSeconds(60))).containsExactly("hook");
    }

    private List<String> awaitedAt(Instant now) {
        return survey(Clock.fixed(now, ZoneOffset.UTC)).groups().stream()
                .filter(group -> group.awaitedPast().isPresent())
                .map(StateSurvey.Group::name)
                .toList();
    }

    @Test
    void shouldReportALossUntilItIsAcceptedAndAgainWhenMoreIsLost() {
        group("a", new StartPosition.Earliest());
        webhook("hook");
        served.service.pause("hook", true).join();
        for (int i = 0; i < 4; i++) {
            served.events.insert(Events.ORDERS, 10);
        }
        assertThat(survey(Clock.systemUTC()).unlimitedStreams()).containsExactly("main");

        apply(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)), new RetentionCommand.Trim(1, 2));
        assertThat(lost()).isEqualTo(Map.of("a", 20L, "hook", 20L));
        assertThat(survey(Clock.systemUTC()).unlimitedStreams()).isEmpty();

        served.groups.acceptLoss("a").join();
        assertThat(lost()).isEqualTo(Map.of("hook", 20L));
        assertThat(served.groups.describe("a").attributes()).isEmpty();

        apply(new RetentionCommand.Trim(1, 1));
        served.groups.acceptLoss("hook").join();
        assertThat(lost()).isEqualTo(Map.of("a", 10L));
    }

    @Test
    void shouldReportADisabledWebhookButNotOneThatAnOperatorHasPaused() {
        webhook("gone");
        webhook("paused");
        served.service.pause("paused", true).join();
        served.status = 410;

        served.events.insert(Events.ORDERS, 1);

        await().untilAsserted(
                        () -> assertThat(endpoints(StateSurvey.Sink::disabled)).containsExactly("gone"));
        served.status = 200;
        served.service.pause("gone", false).join();
        assertThat(endpoints(StateSurvey.Sink::disabled)).isEmpty();
    }

    @Test
    void shouldReportAWebhookThatFailsUntilItDelivers() {
        webhook("hook");
        served.status = 500;
        served.events.insert(Events.ORDERS, 1);
        await().untilAsserted(
                        () -> assertThat(endpoints(StateSurvey.Sink::failure)).containsExactly("hook"));

        served.status = 200;

        await().untilAsserted(() -> {
            served.groups.retries().retryNow("hook", OptionalLong.empty()).join();
            assertThat(endpoints(StateSurvey.Sink::failure)).isEmpty();
        });
    }

    @Test
    void shouldReportOnlyTheGroupsThatWaitAtAnOldEvent() {
        group("a", new StartPosition.Earliest());
        served.events.insert(Events.ORDERS, 1);
        group("b", new StartPosition.Earliest());
        group("done", new StartPosition.Latest());
        Instant stored;
        try (MachineView view = served.log.openView()) {
            stored = Instant.ofEpochMilli(
                    view.batchAt(1, view.stream(1).orElseThrow().earliest())
                            .orElseThrow()
                            .wallMillis());
        }
        Clock then = Clock.fixed(stored, ZoneOffset.UTC);

        assertThat(survey(Clock.offset(then, Duration.ofMinutes(59))).groups()).isEmpty();
        assertThat(survey(Clock.offset(then, Duration.ofMinutes(61))).groups())
                .extracting(StateSurvey.Group::name)
                .containsExactly("a", "b");
    }

    @Test
    void shouldReportWhatIsStoredOfASinkAndWhatTheLeaderSees() {
        TaggedFields sink =
                SinkFields.storing("memory", TaggedFields.NONE.with(1, "\"mem://a\"".getBytes(StandardCharsets.UTF_8)));
        TaggedFields afterGap = sink.changedBy(SinkFields.recording(new SinkFields.Gap(3, 7)));
        Map.of("disabled", sink, "failing", afterGap, "paused", sink)
                .forEach((name, fields) -> served.groups
                        .create(
                                name,
                                "main",
                                new StartPosition.Latest(),
                                GroupConfig.defaults().withSettings(fields))
                        .join());
        GroupChange pause = new GroupChange.Builder().paused(true).build();
        served.groups.update("paused", pause).join();
        served.groups
                .update("disabled", pause.withSettings(SinkFields.disabling("wrong password")))
                .join();

        List<StateSurvey.Group> groups = survey(Clock.systemUTC()).groups();

        assertThat(groups).map(StateSurvey.Group::name).containsExactly("disabled", "failing");
        assertThat(groups.get(0).sink()).map(StateSurvey.Sink::disabled).hasValue(Failure.foreign("wrong password"));
        assertThat(groups.get(1).sink())
                .hasValue(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.of("it is down"),
                        Optional.empty(),
                        0,
                        false,
                        OptionalLong.of(7),
                        Failure.NONE,
                        StateSurvey.Verified.NOTHING,
                        Optional.empty()));
    }

    @Test
    void shouldNotReportOldMessagesBeforeTheyAreDue() {
        group("retries", new StartPosition.Earliest());
        served.groups
                .create(
                        "delays",
                        "main",
                        new StartPosition.Earliest(),
                        new GroupConfig.Builder().delayMillis(7_200_000).build())
                .join();
        served.events.insert(Events.ORDERS, 1);
        var received = served.groups
                .receive(new ReceiveRequest("retries", 1, 0, OptionalLong.empty(), 1_000))
                .join();
        served.groups
                .nack("retries", ServedGroups.receipts(received), 36_000_000)
                .join();
        Clock then = Clock.fixed(Instant.ofEpochMilli(served.log.logTimeMillis()), ZoneOffset.UTC);

        assertThat(survey(Clock.offset(then, Duration.ofMinutes(179))).groups()).isEmpty();
        assertThat(survey(Clock.offset(then, Duration.ofMinutes(181))).groups())
                .map(StateSurvey.Group::name)
                .containsExactly("delays");
    }
}
