package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paced backfills against the real delivery, in simulated time. The test adds their rows as the replicator does. */
class PacedBackfillsTest extends OnOneGroup {
    private static final int STEP_MILLIS = 50;

    private final PacedBackfills paced = new PacedBackfills(
            log,
            groups.activities(),
            new BatchCache(1 << 20),
            new LargeEventTurn(),
            () -> log.logTimeMillis() * 1_000_000);
    private LongUnaryOperator customerOfRow = row -> row;
    private int changesPerSecond;
    private LongUnaryOperator customerOfChange = change -> -change;
    private long steps;
    private long added;
    private long finished;
    private long mostUnfinished;

    private void start(GroupConfig config) {
        create(config);
        apply(new BackfillCommand.PacedBackfill(
                new BackfillCommand.BackfillForGroup(1, List.of("public.orders", "public.old_orders"), "", 0, false)));
    }

    private List<BackfillState> backfills() {
        try (MachineView view = log.openView()) {
            return view.backfills(1);
        }
    }

    private void step() {
        log.advanceOnly(STEP_MILLIS);
        if (changesPerSecond > 0 && ++steps % (1_000 / STEP_MILLIS / changesPerSecond) == 0) {
            events.insert(Events.ORDERS, "{\"customer\":" + customerOfChange.applyAsLong(steps) + "}");
        }
        List<BackfillState> all = backfills();
        List<Integer> allowed = all.stream().map(paced::rowsAllowed).toList();
        for (int i = 0; i < all.size(); i++) {
            int rows = allowed.get(i);
            if (rows > 0) {
                events.insert(
                        Events.ORDERS,
                        LongStream.range(added, added + rows)
                                .mapToObj(row -> "{\"customer\":" + customerOfRow.applyAsLong(row) + "}")
                                .toArray(String[]::new));
                apply(new BackfillCommand.BackfillChunk(
                        1, all.get(i).id(), all.get(i).chunks(), new byte[1], rows, 0, false, new byte[0]));
                added += rows;
            }
        }
        mostUnfinished = Math.max(mostUnfinished, added + steps * changesPerSecond * STEP_MILLIS / 1_000 - finished);
    }

    private void consume(int seconds, int batch, int batchMillis, int messageMillis) {
        long end = log.logTimeMillis() + seconds * 1_000L;
        while (log.logTimeMillis() < end) {
            List<String> receipts = receive(batch);
            long done = log.logTimeMillis()
                    + (receipts.isEmpty() ? 0 : batchMillis + (long) messageMillis * receipts.size());
            do {
                step();
            } while (log.logTimeMillis() < done);
            groups.ack("g", receipts).join();
            finished += receipts.size();
        }
    }

    @ParameterizedTest
    @CsvSource({"5,1", "5,10", "100,10", "100,100"})
    void shouldKeepAConsumerBusyWithAtMostTwoAndAHalfSecondsOfWorkUnderEachLeader(int perSecond, int batch) {
        start(GroupConfig.defaults());

        consume(10, batch, 0, 1_000 / perSecond);
        log.lead(true);
        consume(10, batch, 0, 1_000 / perSecond);

        assertThat(finished).isGreaterThan(17L * perSecond);
        assertThat(mostUnfinished).isLessThanOrEqualTo(perSecond * 5L / 2);
    }

    @ParameterizedTest
    @CsvSource({"50,2,0.9", "3000,15,0.45"})
    void shouldFillTheBatchesOfAConsumerWhoseTimeIsTheSameForEach(int batchMillis, int seconds, double share) {
        start(GroupConfig.defaults());

        consume(seconds, 200, batchMillis, 0);

        assertThat((double) finished).isGreaterThan(share * 200 * seconds * 1_000 / batchMillis);
    }

    @Test
    void shouldWaitForConsumersUntilTheGroupIsDeleted() {
        start(byCustomer());

        for (int i = 0; i < 100; i++) {
            step();
        }
        assertThat(added).isEqualTo(10);
        groups.delete("g").join();
        step();

        assertThat(backfills()).allMatch(one -> one.phase() == BackfillState.Phase.CANCELED);
    }

    @Test
    void shouldPassTheRowsBehindAMessageThatHangs() {
        customerOfRow = row -> row < 300 ? 0 : row;
        start(byCustomer());
        step();
        assertThat(receive(1)).hasSize(1);

        consume(12, 10, 0, 10);

        assertThat(finished).isGreaterThan(300);
    }

    @ParameterizedTest
    @CsvSource({"120,1800,0.8", "10000,2700,0.4"})
    void shouldPassABlockedRowWhileOtherChangesTrickleIn(int stepsWithBlockedChanges, int capacity, double share) {
        start(byCustomer());
        step();
        assertThat(receive(1)).hasSize(1);
        changesPerSecond = 20;
        customerOfChange = step -> step < stepsWithBlockedChanges && step % 4 != 0 ? 0 : -step;

        consume(60, 10, 200, 0);

        assertThat((double) added).isGreaterThan(share * capacity);
    }

    @ParameterizedTest
    @CsvSource({"2,2", "2,5", "10,5"})
    void shouldFollowTheConsumerOfADelayedGroupWhileChangesTrickleIn(int delaySeconds, int changes) {
        start(new GroupConfig.Builder().delayMillis(delaySeconds * 1_000L).build());
        changesPerSecond = changes;

        consume(120, 10, 200, 0);

        assertThat(added).isGreaterThan(120 * 50 / 2);
        assertThat(mostUnfinished).isLessThan(3L * 50 * (delaySeconds + 1));
    }

    @Test
    void shouldWaitForRowsBehindAMessageThatIsHandled() {
        customerOfRow = row -> row % 2;
        start(byCustomer());
        step();

        for (int i = 0; i < 100; i++) {
            List<String> first = receive(1);
            List<String> second = receive(20);
            step();
            groups.ack("g", first).join();
            groups.ack("g", second).join();
            finished += first.size() + second.size();
        }

        assertThat(mostUnfinished).isLessThan(finished / 3);
    }

    @Test
    void shouldGoOnWhileMessagesFail() {
        start(GroupConfig.defaults());

        for (int i = 0; i < 40; i++) {
            step();
            groups.nack("g", receive(10), 60_000).join();
        }

        assertThat(added).isGreaterThan(150);
    }

    @Test
    void shouldGoOnWhileMessagesAreDelayed() {
        start(new GroupConfig.Builder().delayMillis(60_000).build());

        consume(6, 10, 0, 10);

        assertThat(added).isGreaterThan(100);
    }

    @Test
    void shouldReadMoreRowsForAFilterThatSelectsFew() {
        customerOfRow = row -> row % 100;
        start(new GroupConfig.Builder().where("record.customer == 7").build());

        consume(10, 1, 0, 200);

        long selected = LongStream.range(0, added)
                .map(customerOfRow)
                .filter(id -> id == 7)
                .count();
        assertThat(finished).isGreaterThan(40);
        assertThat(selected - finished).isLessThan(10);
    }

    @Test
    void shouldNotLetALockedTableHoldBackTheOthers() {
        start(GroupConfig.defaults());
        assertThat(backfills()).map(paced::rowsAllowed).containsExactly(10, 0);

        log.advanceOnly(1_000);

        assertThat(backfills()).map(paced::rowsAllowed).containsExactly(10, 10);
    }

    @Test
    void shouldLeaveRoomForTheNewChangesThatComeBetweenChunks() {
        start(GroupConfig.defaults());
        step();
        events.insert(Events.ORDERS, 10);
        receive(20);

        step();

        assertThat(added).isEqualTo(10 + 6);
    }
}
