package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.engine.delivery.HeldEvents;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Sinks that follow the log, in virtual time. Only the sink with the name {@code hanging} has a real thread. */
class LogRunnerTest {

    private final SteppedSinks stepped = new SteppedSinks();
    private final Events events = Events.open(stepped.log);
    private final ScriptedSinks sinks = new ScriptedSinks(stepped.groups.service());
    private final ExecutorService thread = SinkTask.newThread("hanging");
    private final List<SinkBatch> sent = new ArrayList<>();
    /** The sink {@code copy} gives these outcomes, and then accepts everything. */
    private final ArrayDeque<List<Outcome>> script = new ArrayDeque<>();

    @AfterEach
    void stopThread() {
        thread.shutdownNow();
    }

    private static GroupConfig.Builder ordered() {
        return new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).maxDeliveries(1);
    }

    private static List<Outcome> accepted(SinkBatch batch) {
        return Collections.nCopies(batch.events().size(), Outcome.ACCEPTED);
    }

    private void start(GroupConfig.Builder config) {
        sinks.add("copy", config, SinkLimits.DEFAULT, (term, batch) -> {
            sent.add(batch);
            return script.isEmpty() ? accepted(batch) : script.remove();
        });
        stepped.newTask(sinks, () -> 0.5, 100, name -> name.equals("hanging") ? thread : stepped.newThread())
                .start();
        stepped.run();
    }

    private List<List<Long>> offsets() {
        return sent.stream()
                .map(batch -> batch.events().stream().map(SinkEvent::offset).toList())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(GroupConfig.Ordering.class)
    void shouldSendLargeBatchesWithKeys(GroupConfig.Ordering ordering) {
        events.insert(Events.ORDERS, 2_500);

        start(ordered().ordering(ordering));

        assertThat(sent).map(batch -> batch.events().size()).startsWith(1_000);
        assertThat(sent.stream().mapToInt(batch -> batch.events().size()).sum()).isEqualTo(2_500);
        assertThat(sent.get(0).events().get(41).key())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"id\":42}");
    }

    @ParameterizedTest
    @CsvSource({"1000, 20, true", "1000, 2000, false", "999, 20, false"})
    void shouldLetOnlyQuickBatchesOfTheUsualSizeGrow(int batchSize, long batchMillis, boolean grows) {
        events.insert(Events.ORDERS, 5_000);
        sinks.add("copy", ordered(), new SinkLimits(batchSize, 4 << 20, event -> 1, 1, 30_000, true), (term, batch) -> {
            sent.add(batch);
            stepped.advance(batchMillis);
            return accepted(batch);
        });

        stepped.newTask(sinks, () -> 0.5, 100, name -> stepped.newThread()).start();
        stepped.run();

        assertThat(sent).flatMap(SinkBatch::events).hasSize(5_000);
        assertThat(sent.stream().anyMatch(batch -> batch.events().size() > batchSize))
                .isEqualTo(grows);
    }

    @Test
    void shouldHoldAtARefusedEventAndGoOnByItself() {
        events.insert(Events.ORDERS, 4);
        script.add(List.of(Outcome.ACCEPTED, Outcome.rejected("too long")));
        script.addAll(Collections.nCopies(100, List.of(Outcome.invalid("too long"))));
        start(ordered().maxDeliveries(0));
        stepped.pass(120_000);

        assertThat(holds().of("copy"))
                .map(held -> held.inWords() + held.key() + held.reason().whole())
                .hasValue("offset 1 (insert of public.orders){\"id\":2}too long");
        assertThat(stepped.group("copy").readPosition()).isOne();
        assertThat(stepped.memory.bytes()).isZero();

        script.clear();
        stepped.pass(5_000);

        assertThat(holds().of("copy")).isEmpty();
        assertThat(offsets()).endsWith(List.of(1L, 2L, 3L));
        assertThat(stepped.group("copy").readPosition()).isEqualTo(4);
    }

    private HeldEvents holds() {
        return stepped.groups.service().delivery().holds();
    }

    @Test
    void shouldMakeNoDeadLetterForAMissingTableAndLetAnOperatorRetryOrDiscard() {
        events.insert(Events.ORDERS, 2);
        script.addAll(Collections.nCopies(2, List.of(Outcome.needsRepair("no table"))));
        start(ordered());

        assertThat(stepped.groups
                        .service()
                        .retries()
                        .retryNow("copy", OptionalLong.empty())
                        .join()
                        .messages())
                .isOne();
        stepped.run();
        assertThat(holds().skip("copy", OptionalLong.of(1), false)).isCompletedExceptionally();
        CompletableFuture<Long> discarded = stepped.groups.service().discards().discard("copy", 0);
        stepped.pass(500);

        assertThat(discarded).isCompleted();
        assertThat(offsets()).containsExactly(List.of(0L, 1L), List.of(0L, 1L), List.of(1L));
        assertThat(sinks.disabled).isEmpty();
        assertThat(stepped.group("copy").unsettledRows()).isZero();
    }

    @Test
    void shouldStoreItsPositionInFewEntriesAndCountItsEvents() {
        for (int i = 0; i < 20; i++) {
            events.insert(Events.ORDERS, 1_000);
        }
        long before = stepped.log.appliedIndex();

        start(ordered());
        stepped.pass(500);

        assertThat(stepped.group("copy").readPosition()).isEqualTo(20_000);
        assertThat(stepped.log.appliedIndex() - before).isLessThan(6);
        assertThat(stepped.groups.service().activities().of("copy").counts().acknowledged())
                .isEqualTo(20_000);
    }

    @Test
    void shouldKeepTheDelayAndTheModeOfItsGroup() {
        new Transactions(stepped.log)
                .add(Action.INSERT, 1)
                .add(Action.UPDATE, 1)
                .add(Action.INSERT, 2)
                .commit()
                .store();
        start(ordered().delayMillis(3_000).mode(GroupConfig.Mode.ROWS));

        stepped.pass(2_500);
        assertThat(sent).isEmpty();
        stepped.pass(500);

        assertThat(offsets()).containsExactly(List.of(1L, 2L));
    }

    @Test
    void shouldWaitForTheDestinationWithoutUsingUpDeliveries() {
        events.insert(Events.ORDERS, 2);
        script.addAll(Collections.nCopies(10, List.of(Outcome.unavailable("down"))));

        start(ordered());
        assertThat(sent).as("before the first pause has ended").hasSize(1);
        stepped.pass(150_000);

        assertThat(sent).hasSize(11).allMatch(batch -> batch.deliveries() == 1);
        assertThat(sinks.failingSince).containsKey("copy");
        assertThat(stepped.group("copy").readPosition()).isEqualTo(2);
    }

    @Test
    void shouldStopForAFaultOfTheConfigurationAndGoOnWhereItStood() {
        events.insert(Events.ORDERS, 2);
        script.add(List.of(Outcome.misconfigured("wrong password")));

        start(ordered());
        stepped.pass(5_000);
        assertThat(sinks.disabled).containsEntry("copy", "wrong password");
        assertThat(sinks.calls).containsExactly("open copy", "close copy");
        sinks.resume("copy");
        stepped.pass(2_000);

        assertThat(offsets()).containsExactly(List.of(0L, 1L), List.of(0L, 1L));
        assertThat(stepped.group("copy").readPosition()).isEqualTo(2);
    }

    @Test
    void shouldGiveUpAnEventThatIsTooLargeAloneAtOnce() {
        events.insert(Events.ORDERS, 1);
        script.add(List.of(Outcome.tooLarge("the limit is 1 MB")));

        start(ordered().maxDeliveries(5));

        assertThat(stepped.group("copy").exhausted()).isOne();
    }

    @Test
    void shouldPauseBeforeASmallerBatchIfTheSinkAsksForThat() {
        events.insert(Events.ORDERS, 2);
        script.add(List.of(new Outcome(Outcome.Fault.BATCH_SIZE, "a migration was undone", false, 60_000)));

        start(ordered());
        stepped.pass(59_000);
        assertThat(sent).hasSize(1);
        stepped.pass(3_000);

        assertThat(stepped.group("copy").readPosition()).isEqualTo(2);
    }

    @Test
    void shouldAcknowledgeNothingIfOutcomesAreMissing() {
        events.insert(Events.ORDERS, 2);
        script.addAll(List.of(List.of(), List.of(Outcome.ACCEPTED)));

        start(ordered());
        stepped.pass(3_000);

        assertThat(offsets()).hasSize(3).containsOnly(List.of(0L, 1L));
        assertThat(sinks.calls).containsExactly("open copy", "close copy", "open copy", "close copy", "open copy");
    }

    @Test
    void shouldGiveEachTermItsOwnSinkAndEachSeekItsOwnGeneration() {
        List<Long> terms = new ArrayList<>();
        sinks.add("fenced", ordered(), SinkLimits.DEFAULT, (term, batch) -> {
            terms.add(term);
            return accepted(batch);
        });
        events.insert(Events.ORDERS, 1);
        start(ordered());
        long first = stepped.log.leadership().term();

        stepped.log.lead(false);
        stepped.log.lead(true);
        stepped.pass(1_000);
        events.insert(Events.ORDERS, 1);
        stepped.pass(1_000);
        stepped.groups
                .service()
                .seek("copy", new StartPosition.Earliest(), false)
                .join();
        stepped.pass(1_000);

        assertThat(terms).containsExactly(first, first + 1);
        assertThat(offsets()).containsExactly(List.of(0L), List.of(1L), List.of(0L, 1L));
        assertThat(sent.get(2).generation()).isGreaterThan(sent.get(1).generation());
    }

    @Test
    void shouldServeOthersAndHoldOneBatchWhileACallHangsForEver() {
        CompletableFuture<Void> socket = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        sinks.add("hanging", ordered().maxDeliveries(0), SinkLimits.DEFAULT, (term, batch) -> {
            calls.incrementAndGet();
            socket.join();
            throw new IOException("reset");
        });
        events.insert(Events.ORDERS, 1_000);
        start(ordered());
        await().until(() -> calls.get() == 1);
        long held = stepped.memory.bytes();

        for (int i = 0; i < 5; i++) {
            events.insert(Events.ORDERS, 500);
            stepped.pass(20_000);
        }

        assertThat(sent.stream().mapToInt(batch -> batch.events().size()).sum()).isEqualTo(3_500);
        assertThat(stepped.memory.bytes()).isPositive().isLessThanOrEqualTo(held);
        assertThat(calls).hasValue(1);
        assertThat(sinks.failingSince).containsOnlyKeys("hanging");
        socket.complete(null);
    }

    @Test
    void shouldInterruptACallAfterItsTimeoutAndSendTheBatchAgain() {
        AtomicInteger calls = new AtomicInteger();
        sinks.add("hanging", ordered(), SinkLimits.DEFAULT, (term, batch) -> {
            if (calls.incrementAndGet() == 1) {
                new CountDownLatch(1).await();
            }
            return accepted(batch);
        });
        events.insert(Events.ORDERS, 2);
        start(ordered());
        await().until(() -> calls.get() == 1);

        for (int second = 0; second < 35; second++) {
            stepped.pass(1_000);
            if (second >= 29) {
                CompletableFuture.runAsync(() -> {}, thread).join();
            }
        }

        assertThat(calls).hasValue(2);
        assertThat(sinks.calls).containsSubsequence("open hanging", "close hanging", "open hanging");
        assertThat(stepped.group("hanging").readPosition()).isEqualTo(2);
    }

    @Test
    void shouldCountTheCopiesThatASinkMakes() {
        List<Long> counted = new ArrayList<>();
        sinks.add("counting", ordered(), SinkLimits.DEFAULT, (term, batch) -> {
            counted.add(stepped.memory.bytes());
            return accepted(batch);
        });
        events.insert(Events.ORDERS, "{\"v\":\"" + "x".repeat(10_000_000) + "\"}");

        start(ordered());

        assertThat(counted).singleElement().satisfies(bytes -> assertThat(bytes).isBetween(30_000_000L, 31_000_000L));
        assertThat(sent).hasSize(1);
    }

    @Test
    void shouldGiveSinksTheMemoryThatTheyAskForInTurn() {
        List<Long> counted = new ArrayList<>();
        List<SinkBatch> refused = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            sinks.add("reading" + i, ordered(), SinkLimits.DEFAULT, (term, batch) -> {
                if (!batch.memory().reserve(30 << 20)) {
                    refused.add(batch);
                    return List.of(BatchMemory.WAITS);
                }
                counted.add(stepped.memory.bytes() >> 20);
                return accepted(batch);
            });
        }
        start(ordered());

        events.insert(Events.ORDERS, 1);
        stepped.pass(2_000);

        assertThat(counted).containsExactly(30L, 30L, 30L, 30L);
        assertThat(refused).hasSizeBetween(1, 3);
        assertThat(stepped.memory.bytes()).isZero();
    }
}
