package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transactions, skips and redrives of a sink that keeps a copy of the table orders, with batches of three events. */
class CopyRunnerTest {

    private final SteppedSinks stepped = new SteppedSinks();
    private final ScriptedSinks sinks = new ScriptedSinks(stepped.groups.service());
    private final Transactions source = new Transactions(stepped.log);
    private final ModelCopy copy = new ModelCopy();
    private final Set<Long> refused = new HashSet<>();

    private void start(int maxDeliveries, boolean keepsEveryEvent, Long... refusedOffsets) {
        Events.open(stepped.log);
        refused.addAll(List.of(refusedOffsets));
        copy.verdict = (batch, event) ->
                refused.contains(event.offset()) ? Outcome.rejected("no such label") : Outcome.ACCEPTED;
        sinks.add(
                "copy",
                new GroupConfig.Builder()
                        .ordering(GroupConfig.Ordering.KEY)
                        .tables(List.of("public.orders"))
                        .maxDeliveries(maxDeliveries),
                new SinkLimits(3, 1 << 20, event -> 1, 1, 5_000, true),
                new Writing(true, keepsEveryEvent, true, false, 0),
                copy);
        stepped.newTask(sinks, () -> 0.5, 100, name -> stepped.newThread()).start();
    }

    private Transactions insert(int rows) {
        for (int i = 0; i < rows; i++) {
            source.add(Action.INSERT, source.numbers.size() + 1);
        }
        return source;
    }

    private void settle() {
        for (int i = 0; i < 8; i++) {
            stepped.pass(500);
            stepped.storeDeadLetters();
        }
        assertThat(copy.violations).isEmpty();
    }

    private List<String> deadLetters() {
        try (MachineView view = stepped.log.openView()) {
            return view.deadLetters().kept(stepped.group("copy"), 0, 100).stream()
                    .map(one -> one.offset() + " " + one.deliveries() + " " + one.reason() + ": "
                            + view.deadLetters().lastError(one).orElseThrow())
                    .toList();
        }
    }

    private void redriveAll() {
        stepped.log
                .submit(List.of(new DeadLetterCommand.Redrive(
                        stepped.group("copy").id(),
                        DeadLetterCommand.Redrive.TO_ORIGIN,
                        LongStream.range(0, 100).toArray())))
                .join();
        settle();
        assertThat(stepped.group("copy").unsettledRows()).isZero();
    }

    private void repairAndRedrive() {
        source.commit().store();
        settle();
        refused.clear();
        copy.commits.clear();
        redriveAll();
    }

    private void trimAll() {
        stepped.log
                .submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(1, 0, 0)),
                        new RetentionCommand.Trim(1, 100)))
                .join();
    }

    @Test
    void shouldEndATransactionWhoseLastEventTheFilterDrops() {
        start(0, false);
        insert(5).store();
        settle();
        assertThat(copy.open).containsExactly(0L, 1L, 2L, 3L);
        assertThat(stepped.group("copy").readPosition()).isZero();

        source.add(Events.CUSTOMERS, Action.INSERT, 100, event -> {}).commit().store();
        settle();

        assertThat(copy.commits).containsExactly(List.of(0L, 1L, 2L, 3L, 4L));
        assertThat(stepped.group("copy").readPosition()).isEqualTo(6);
    }

    /** Of five events the sink has got some already, and of one none. */
    @ParameterizedTest
    @CsvSource({"1", "5"})
    void shouldCommitNothingOfATransactionThatAGapCutsOff(int rows) {
        start(0, false);
        insert(1).commit();
        insert(rows).store();
        settle();

        source.add(EventSubject.SOURCE, Action.GAP, 0, event -> {}).commit();
        insert(1).commit().store();
        settle();

        assertThat(copy.written()).containsExactly(0L, rows + 1L, rows + 2L);
    }

    @Test
    void shouldRollBackWhileTheRestOfATransactionIsMissing() {
        start(0, false);
        insert(3).store();
        stepped.pass(10_000);
        assertThat(copy.open).isEmpty();

        insert(1).commit().store();
        settle();

        assertThat(copy.commits).containsExactly(List.of(0L, 1L, 2L, 3L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"false | [[0], [1, 2, 3, 5], [6]]", "true | [[0], [6]]"})
    void shouldSkipARowOrItsTransaction(boolean wholeTransaction, String commits) {
        start(0, false, 4L);
        insert(1).commit();
        insert(5).commit();
        insert(1).commit().store();
        settle();
        assertThat(copy.written()).containsExactly(0L);

        CompletableFuture<HeldEvent> skipped =
                stepped.groups.service().delivery().holds().skip("copy", OptionalLong.of(4), wholeTransaction);
        settle();

        assertThat(skipped).isCompleted();
        assertThat(copy.commits).hasToString(commits);
        assertThat(stepped.group("copy").readPosition()).isEqualTo(7);
    }

    @Test
    void shouldWaitOnlyOnceForManyRowsThatBecomeDeadLetters() {
        start(3, false, LongStream.range(1, 51).boxed().toArray(Long[]::new));
        insert(52).commit().store();

        settle();

        assertThat(copy.written()).containsExactly(0L, 51L);
        assertThat(deadLetters()).hasSize(50).startsWith("1 3 max_deliveries: no such label");
        redriveAll();
        assertThat(deadLetters()).hasSize(50);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"false | [2, 3, 6]", "true | [0, 1, 2, 3, 6]"})
    void shouldRedriveNoOlderStateIntoACopy(boolean keepsEveryEvent, String written) {
        start(1, keepsEveryEvent, 0L, 1L, 2L, 3L, 6L);
        insert(4).add(Action.UPDATE, 1).add(Action.DELETE, 2).add(Action.UPDATE, 3);

        repairAndRedrive();

        assertThat(copy.written()).hasToString(written);
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void shouldRedriveNoRowThatWasTruncatedOrHasMovedToAnotherKey() {
        start(1, false, 0L, 2L);
        insert(1)
                .add(Action.TRUNCATE, 0)
                .add(Action.INSERT, 2)
                .add(Events.ORDERS, Action.UPDATE, 3, event -> event.oldKeyHash(2));

        repairAndRedrive();

        assertThat(copy.written()).isEmpty();
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void shouldKeepDeadLettersThatAreReplacedOnlyInPart() {
        start(1, false, 0L, 1L, 3L, 5L);
        source.add(Action.TRUNCATE, 0).add(Action.INSERT, 0).add(Action.DELETE, 0);
        source.add(Action.UPDATE, 1)
                .add(
                        Events.ORDERS,
                        Action.UPDATE,
                        1,
                        event -> event.unchanged("[\"text\"]".getBytes(StandardCharsets.UTF_8)));
        source.add(Events.ORDERS, Action.UPDATE, 3, event -> event.oldKeyHash(2))
                .add(Action.UPDATE, 3);

        repairAndRedrive();

        assertThat(copy.written()).isEmpty();
        assertThat(deadLetters()).hasSize(4).allMatch(one -> one.contains("could overwrite a newer state"));
    }

    @Test
    void shouldKeepADeadLetterWhoseLaterEventsAreTrimmed() {
        start(1, false, 0L);
        insert(1).add(Action.DELETE, 1).commit().store();
        settle();
        insert(1).commit().store();
        trimAll();

        repairAndRedrive();

        assertThat(copy.written()).isEmpty();
        assertThat(deadLetters()).singleElement().asString().contains("retention has deleted");
    }

    @Test
    void shouldGoOnWhenRetentionOvertakesAHeldSink() {
        start(0, false, 0L);
        insert(2).commit().store();
        settle();
        insert(1).commit().store();

        trimAll();
        settle();

        assertThat(copy.written()).containsExactly(2L);
        assertThat(stepped.groups.service().delivery().holds().of("copy")).isEmpty();
    }
}
