package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.base.status.Statuses;
import dev.penstock.base.status.Worker.Kind;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.groups.GroupWork;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.sources.SourceWork;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever stands still is named, and nothing else is. Each leader is a new node that knows only the status lines of the one before. */
@Tag("slow")
class SabotagedWorkersTest {

    private static final Map<Kind, String> WARNINGS = Map.of(
            Kind.SOURCE,
            "source_lagging main",
            Kind.BACKFILL,
            "work_stalled main",
            Kind.GROUP,
            "work_stalled group",
            Kind.WEBHOOK,
            "work_stalled webhook",
            Kind.SINK,
            "work_stalled sink",
            Kind.DOCUMENTS,
            "documents_stalled order_docs",
            Kind.TIMER,
            "timer_late unpaid",
            Kind.FILL,
            "work_stalled main.replay",
            Kind.REPLAY,
            "work_stalled group");

    /** What a worker does in each second instead of its work. */
    private final Map<Kind, Runnable> sabotage = new HashMap<>();

    private SimulatedWorkers workers;
    private WorkSurveyor surveyor;
    private AlertMonitor monitor;
    private boolean isIdle;
    private boolean changesLeader;
    private int second;

    private void start(GroupConfig config) {
        workers = new SimulatedWorkers(config);
        startNode();
        assertQuiet(1);
    }

    @AfterEach
    void close() {
        workers.close();
    }

    private long now() {
        return workers.log.logTimeMillis();
    }

    private PeerReadings startNode() {
        workers.log.lead(true);
        workers.restartSource();
        surveyor = new WorkSurveyor(
                new SourceWork(
                        () -> workers.read(MachineView::pausedSources).isEmpty() ? Set.of("main") : Set.of(),
                        () -> workers.statuses),
                new GroupWork(workers.groups, new LargeEventTurn(), this::now),
                (source, backfill) -> workers.backfillWait,
                sink -> 0);
        PeerReadings readings = new PeerReadings(workers.clock, this::now);
        monitor = new AlertMonitor("c-1", "n1", readings, workers.clock, this::now);
        return readings;
    }

    private void changeLeader() {
        Map<String, String> lines = StatusLines.write(Statuses.follower().build());
        monitor.passOn(lines);
        startNode()
                .poll(Set.of("n2"), node -> CompletableFuture.completedFuture(lines))
                .join();
        monitor.evaluate(Statuses.follower().build(), now(), 9, () -> StateSurvey.EMPTY);
        // Its first survey is late, and the second one comes before any worker has started.
        evaluate(StateSurvey.EMPTY);
        workers.log.advance(1);
        survey();
    }

    private void survey() {
        evaluate(workers.read(view -> StateSurvey.EMPTY.withWork(new DueWork.Survey(
                view.appliedTerm(),
                now(),
                surveyor.survey(view, view.groups(), DocumentStatus.all(view, now()), now())))));
    }

    private void evaluate(StateSurvey survey) {
        monitor.evaluate(
                Statuses.leader().under("n1", workers.log.leadership().term()).build(), now(), 9, () -> survey);
    }

    private void pass(int minutes, Runnable check) {
        for (int i = 0; i < 60 * minutes; i++) {
            if (!isIdle) {
                workers.commit();
            }
            for (Kind kind : Kind.values()) {
                sabotage.getOrDefault(kind, () -> workers.work(kind)).run();
            }
            workers.log.advance(1_000);
            if (++second % 20 == 0 && changesLeader) {
                changeLeader();
            } else {
                survey();
            }
            check.run();
        }
    }

    private List<String> warnings() {
        return monitor.alerts().alerts().stream()
                .map(alert -> alert.code() + " " + alert.subject().name())
                .filter(WARNINGS::containsValue)
                .toList();
    }

    private double lagSeconds(Kind kind) {
        return monitor.lags().stream()
                .filter(lag -> lag.worker().kind() == kind)
                .findFirst()
                .orElseThrow()
                .seconds();
    }

    private void assertQuiet(int minutes) {
        pass(minutes, () -> assertThat(warnings()).as("at %d s", second).isEmpty());
    }

    private void assertNamedUntilItWorks(Kind kind) {
        int began = second;
        pass(3, () -> {});
        pass(2, () -> {
            assertThat(warnings()).as("at %d s", second).containsExactly(WARNINGS.get(kind));
            assertThat(lagSeconds(kind)).isBetween(second - began - 2.0, second - began + 2.0);
        });
        sabotage.clear();
        pass(2, () -> {});
        assertQuiet(1);
        assertThat(lagSeconds(kind)).isLessThan(2);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameAFrozenWorker(Kind kind) {
        start(GroupConfig.defaults());
        sabotage.put(kind, kind == Kind.GROUP ? workers::askInVain : () -> {});

        assertNamedUntilItWorks(kind);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameAWorkerThatStartsAgainOnANewLeaderEveryTwentySeconds(Kind kind) {
        changesLeader = true;
        start(GroupConfig.defaults());
        sabotage.put(kind, () -> workers.goInCircles(kind));

        assertNamedUntilItWorks(kind);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameASourceThatWorksAndFallsBehind(boolean withNewLeaders) {
        changesLeader = withNewLeaders;
        start(GroupConfig.defaults());
        sabotage.put(Kind.SOURCE, () -> workers.store(second % 2));

        pass(5, () -> {});

        pass(1, () -> assertThat(warnings()).containsExactly("source_lagging main"));
        assertThat(lagSeconds(Kind.SOURCE)).isBetween(177.0, 183.0);
    }

    @Test
    void shouldTellOfAReplayInTheAlertOfItsGroup() {
        start(GroupConfig.defaults());
        sabotage.putAll(Map.of(Kind.REPLAY, () -> {}, Kind.GROUP, workers::askInVain));

        pass(4, () -> {});

        assertThat(monitor.alerts().alerts())
                .filteredOn(alert -> alert.subject().name().equals("group"))
                .singleElement()
                .asString()
                .contains("has not handed out", "holds the stream", "`penstock replay group --cancel`");
    }

    @Test
    void shouldNameABuildThatNeverBeginsInAnIdleDatabase() {
        isIdle = true;
        start(GroupConfig.defaults());
        sabotage.put(Kind.DOCUMENTS, () -> {});
        workers.apply(new DocumentCommand.PutDocuments(
                1, workers.read(view -> view.documents(1).get(0).definition()), true));

        assertNamedUntilItWorks(Kind.DOCUMENTS);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3_600_000})
    void shouldNameAPacedBackfillOnlyWhileItsConsumersHaveRoom(long delayMillis) {
        start(new GroupConfig.Builder().delayMillis(delayMillis).build());
        workers.apply(new BackfillCommand.PacedBackfill(
                new BackfillCommand.BackfillForGroup(1, List.of("public.orders"), "", 0, false)));
        sabotage.put(Kind.GROUP, () -> {});
        isIdle = true;
        assertQuiet(4);

        sabotage.clear();
        pass(3, () -> {});

        assertThat(warnings()).containsExactly("work_stalled main");
    }

    @Test
    void shouldKeepTheWarningThroughARestartOfAllNodes() {
        start(GroupConfig.defaults());
        sabotage.put(Kind.SINK, () -> {});
        pass(3, () -> {});

        startNode();
        pass(1, () -> {});

        assertThat(warnings()).containsExactly("work_stalled sink");
    }

    @Test
    void shouldNotCountTheTimeOfAnIdleDatabase() {
        start(GroupConfig.defaults());
        isIdle = true;
        assertQuiet(6);
        assertThat(lagSeconds(Kind.SOURCE)).isZero();

        isIdle = false;
        sabotage.put(Kind.SOURCE, () -> workers.store(0));
        assertQuiet(1);
        assertThat(lagSeconds(Kind.SOURCE)).isEqualTo(60);
    }

    @Test
    void shouldShowButNotWarnOfWorkThatWaitsForATransactionOrForConsumers() {
        start(GroupConfig.defaults());
        workers.backfillWait = Optional.of(new BackfillWait(BackfillWait.Kind.TRANSACTION, Failure.of("waits")));
        sabotage.putAll(Map.of(Kind.BACKFILL, () -> {}, Kind.GROUP, () -> {}));

        assertQuiet(6);

        assertThat(List.of(lagSeconds(Kind.BACKFILL), lagSeconds(Kind.GROUP))).containsExactly(361.0, 360.0);
        sabotage.clear();
        assertQuiet(1);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheAgeOfAMessageThroughItsRetries(GroupConfig.Ordering ordering) {
        start(new GroupConfig.Builder().ordering(ordering).build());
        sabotage.put(
                Kind.GROUP,
                () -> workers.groups
                        .nack(
                                "group",
                                ServedGroups.receipts(workers.receive("group").join()),
                                200_000)
                        .join());

        assertQuiet(6);

        assertThat(lagSeconds(Kind.GROUP)).isEqualTo(360);
    }

    @Test
    void shouldNotCountADelay() {
        start(new GroupConfig.Builder().delayMillis(300_000).build());

        pass(
                7,
                () -> assertThat(lagSeconds(Kind.GROUP) + lagSeconds(Kind.WEBHOOK))
                        .isLessThan(3));
        assertQuiet(1);
    }

    @Test
    void shouldNotWarnOfARate() {
        start(GroupConfig.defaults()
                .withSettings(TaggedFields.NONE.with(42, "0.004".getBytes(StandardCharsets.UTF_8))));

        assertQuiet(9);

        assertThat(lagSeconds(Kind.WEBHOOK)).isGreaterThan(500);
    }

    @Test
    void shouldNotWarnOfPausedConsumersOrWhileTheyCatchUp() {
        start(GroupConfig.defaults());
        for (boolean paused : List.of(true, false)) {
            sabotage.clear();
            for (Kind kind : List.of(Kind.GROUP, Kind.WEBHOOK, Kind.SINK)) {
                workers.groups
                        .update(
                                kind.word(),
                                new GroupChange.Builder().paused(paused).build())
                        .join();
                sabotage.put(kind, () -> {
                    if (!paused && second % 8 == 0) {
                        workers.work(kind);
                    }
                });
            }

            assertQuiet(6);
        }
        assertThat(lagSeconds(Kind.SINK)).isGreaterThan(200);
    }

    @Test
    void shouldNotWarnOfAPausedSourceOrWhileItCatchesUp() {
        start(GroupConfig.defaults());
        workers.apply(new Command.PauseSource("main", true));
        sabotage.putAll(Map.of(Kind.SOURCE, workers::restartSource, Kind.BACKFILL, () -> {}, Kind.DOCUMENTS, () -> {}));
        assertQuiet(6);

        workers.apply(new Command.PauseSource("main", false));
        sabotage.clear();
        sabotage.put(Kind.SOURCE, () -> workers.store(4));
        assertQuiet(1);

        assertThat(lagSeconds(Kind.SOURCE)).isBetween(178.0, 183.0);
        assertQuiet(2);
    }
}
