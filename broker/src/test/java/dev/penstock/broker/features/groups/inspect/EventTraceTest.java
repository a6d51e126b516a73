package dev.penstock.broker.features.groups.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Ulid;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.EventId;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.inspect.EventTrace.InGroup;
import dev.penstock.broker.features.groups.inspect.EventTrace.Standing;
import dev.penstock.broker.features.groups.inspect.EventTrace.Trace;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Traces of events, over the real planner and machine. */
class EventTraceTest {

    private LocalLog log;
    private KeyedEvents events;
    private GroupService groups;

    @BeforeEach
    void open() {
        openAt(Feature.LATEST_LEVEL);
    }

    private void openAt(int featureLevel) {
        log = new LocalLog(new Machine(LocalLog.emptyStore(featureLevel)));
        events = new KeyedEvents(log, new Random(1), 5);
        groups = ServedGroups.over(log, 1_000);
    }

    @AfterEach
    void close() {
        groups.close();
    }

    private void create(String name, Ordering ordering, int maxDeliveries, String where) throws Exception {
        GroupConfig config = new GroupConfig.Builder()
                .maxDeliveries(maxDeliveries)
                .ordering(ordering)
                .where(where)
                .build();
        groups.create(name, "main", new StartPosition.Earliest(), config).get(40, TimeUnit.SECONDS);
    }

    private List<String> receive(String group, int max) throws Exception {
        return ServedGroups.receipts(groups.receive(new ReceiveRequest(group, max, 0, OptionalLong.empty(), 1 << 20))
                .get(40, TimeUnit.SECONDS));
    }

    private InGroup inGroup(String group, long offset) {
        return groups.trace("main", Long.toString(offset), any -> true).groups().stream()
                .filter(one -> one.group().equals(group))
                .findFirst()
                .orElseThrow();
    }

    private Standing standing(String group, long offset) {
        return inGroup(group, offset).standing();
    }

    @Test
    void shouldFindAnEventByEitherFormOfItsIdAndByItsOffset() {
        // given
        events.append(Action.UPDATE, 1, 0);
        events.append(Action.UPDATE, 2, 0);

        // when
        Trace trace = groups.trace("main", "1", any -> true);

        // then
        String ulid = trace.event().ulid();
        String uuid = trace.event().id().toString();
        assertThat(trace.event().offset()).isEqualTo(1);
        assertThat(trace.position().epoch()).isEqualTo(1);
        assertThat(trace.batch().baseOffset()).isEqualTo(1);
        assertThat(trace.batch().logIndex()).isEqualTo(log.appliedIndex());
        for (String name : List.of(ulid, ulid.toLowerCase(Locale.ROOT), uuid, "0000000000000001")) {
            assertThat(groups.trace("main", name, any -> true).event().id())
                    .as(name)
                    .isEqualTo(trace.event().id());
        }
    }

    @Test
    void shouldShowTheEventsOfABlockedTableAsParked() throws Exception {
        create("g", Ordering.KEY, 0, "");
        events.append(Action.UPDATE, 1, 0);
        events.append(Action.TRUNCATE, 0, 0);
        events.append(Action.UPDATE, 2, 0);

        assertThat(receive("g", 10)).hasSize(1);

        assertThat(standing("g", 1)).isEqualTo(Standing.PARKED);
        assertThat(standing("g", 2)).isEqualTo(Standing.PARKED);
        assertThat(inGroup("g", 2).why()).hasValue(BlockedReason.TRUNCATE);
    }

    @Test
    void shouldRefuseWhatIsNoEventOfTheStream() {
        events.append(Action.UPDATE, 1, 0);
        String other = Ulid.text(EventId.of(1, 1, 0));

        for (String unknown : List.of(other, "1", "0000000000000001")) {
            assertThatThrownBy(() -> groups.trace("main", unknown, any -> true))
                    .isInstanceOfSatisfying(
                            Refused.class, refused -> assertThat(refused.code()).isEqualTo(ErrorCode.UNKNOWN_EVENT));
        }
        for (String malformed : List.of("", "x", "-1", "8ZZZZZZZZZZZZZZZZZZZZZZZZZ", ulidWith('U'))) {
            assertThatThrownBy(() -> groups.trace("main", malformed, any -> true))
                    .isInstanceOfSatisfying(
                            Refused.class, refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_REQUEST));
        }
    }

    private static String ulidWith(char last) {
        return "0".repeat(26 - 1) + last;
    }

    @Test
    void shouldSayWhereEachGroupHasIt() throws Exception {
        // given
        create("filtered", Ordering.NONE, 0, "record.id > 100000");
        create("idle", Ordering.NONE, 0, "");
        create("worker", Ordering.NONE, 0, "");
        for (int i = 0; i < 4; i++) {
            events.append(Action.UPDATE, i, 0);
        }
        groups.create("late", "main", new StartPosition.Latest(), GroupConfig.defaults())
                .get(40, TimeUnit.SECONDS);
        List<String> receipts = receive("worker", 3);
        groups.ack("worker", receipts.subList(0, 1)).get(40, TimeUnit.SECONDS);
        groups.nack("worker", receipts.subList(1, 2), 5_000).get(40, TimeUnit.SECONDS);

        // then
        assertThat(standing("filtered", 0)).isEqualTo(Standing.NOT_MATCHED);
        assertThat(standing("idle", 0)).isEqualTo(Standing.AHEAD);
        assertThat(standing("late", 0)).isEqualTo(Standing.BEFORE_START);
        assertThat(standing("worker", 0)).isEqualTo(Standing.SETTLED);
        assertThat(inGroup("worker", 1).message().orElseThrow().message().state())
                .isEqualTo(State.DELAYED);
        assertThat(inGroup("worker", 2).message().orElseThrow().message().state())
                .isEqualTo(State.LEASED);
        assertThat(inGroup("worker", 2).message().orElseThrow().remainingMillis())
                .hasValue(30_000);
        assertThat(standing("worker", 3)).isEqualTo(Standing.AHEAD);
        assertThat(groups.trace("main", "0", any -> true).groups())
                .extracting(InGroup::group)
                .containsExactly("filtered", "idle", "late", "worker");
    }

    @Test
    void shouldEvaluateNoMoreExpressionsWhenItsTimeIsOver() throws Exception {
        // given
        create("by-value", Ordering.NONE, 0, "record.id > 0");
        create("plain", Ordering.NONE, 0, "");
        GroupConfig otherTable = new GroupConfig.Builder()
                .tables(List.of("public.customers"))
                .where("record.id > 0")
                .build();
        groups.create("other-table", "main", new StartPosition.Earliest(), otherTable)
                .get(40, TimeUnit.SECONDS);
        events.append(Action.UPDATE, 1, 0);
        AtomicLong nanos = new AtomicLong();
        EventTrace late = new EventTrace(
                log,
                log,
                new BatchCache(0),
                new CompiledFilters(),
                Clock.systemUTC(),
                () -> nanos.addAndGet(1_000_000_000L));

        // then
        assertThat(late.of("main", "0", any -> true).groups())
                .extracting(InGroup::standing)
                .containsExactly(Standing.UNKNOWN, Standing.NOT_MATCHED, Standing.AHEAD);
        assertThat(standing("by-value", 0)).isEqualTo(Standing.AHEAD);
    }

    @Test
    void shouldSayBehindWhatAnEventIsBlocked() throws Exception {
        // given
        create("ordered", Ordering.KEY, 0, "");
        events.append(Action.UPDATE, 1, 0);
        List<String> first = receive("ordered", 10);
        events.append(Action.UPDATE, 1, 0);
        events.append(Action.UPDATE, 1, 0);
        events.append(Action.UPDATE, 2, 0);
        receive("ordered", 10);

        // then
        for (long offset = 1; offset <= 2; offset++) {
            InGroup blocked = inGroup("ordered", offset);
            assertThat(blocked.standing()).isEqualTo(Standing.PARKED);
            assertThat(blocked.why()).hasValue(BlockedReason.KEY);
            assertThat(blocked.blockedBy().orElseThrow().message().offset()).isZero();
        }

        // when
        groups.ack("ordered", first).get(40, TimeUnit.SECONDS);
        receive("ordered", 1);

        // then
        assertThat(standing("ordered", 0)).isEqualTo(Standing.SETTLED);
        assertThat(standing("ordered", 1)).isEqualTo(Standing.UNSETTLED);
        assertThat(inGroup("ordered", 2).blockedBy().orElseThrow().message().offset())
                .isEqualTo(1);
    }

    @Test
    void shouldFollowAnEventIntoTheDeadLettersAndBack() throws Exception {
        // given
        create("worker", Ordering.NONE, 1, "");
        events.append(Action.UPDATE, 1, 0);
        groups.nack("worker", receive("worker", 1), 0).get(40, TimeUnit.SECONDS);
        assertThat(inGroup("worker", 0).message().orElseThrow().message().state())
                .isEqualTo(State.EXHAUSTED);

        // when
        moveToDeadLetters("worker", 0);

        // then
        InGroup dead = inGroup("worker", 0);
        assertThat(dead.standing()).isEqualTo(Standing.DEAD);
        assertThat(dead.deadLetter().orElseThrow().deliveries()).isEqualTo(1);

        // when
        groups.deadLetters()
                .redrive(new DeadLetterService.Selection("worker", EventFilter.ALL, List.of(), 0, 10))
                .get(40, TimeUnit.SECONDS);

        // then
        InGroup back = inGroup("worker", 0);
        assertThat(back.standing()).isEqualTo(Standing.UNSETTLED);
        assertThat(back.message().orElseThrow().message().state()).isEqualTo(State.READY);
        assertThat(back.deadLetter()).isPresent();
    }

    private void change(String group, GroupChange.Builder change) throws Exception {
        groups.update(group, change.build()).get(40, TimeUnit.SECONDS);
    }

    private void appendThree() {
        events.append(Action.UPDATE, 1, 0);
        events.append(Action.INSERT, 2, 0);
        events.append(Action.UPDATE, 3, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void shouldNotJudgeAnEventByAFilterThatCameAfterIt(int featureLevel) throws Exception {
        close();
        openAt(featureLevel);
        appendThree();
        create("worker", Ordering.NONE, 0, "action == 'insert'");
        groups.ack("worker", receive("worker", 10)).get(40, TimeUnit.SECONDS);

        change(
                "worker",
                new GroupChange.Builder()
                        .filter(new GroupConfig.Builder()
                                .where("action == 'update'")
                                .build()
                                .filter()));
        events.append(Action.UPDATE, 4, 0);
        groups.ack("worker", receive("worker", 10)).get(40, TimeUnit.SECONDS);

        for (long offset = 0; offset <= 1; offset++) {
            assertThat(standing("worker", offset)).isEqualTo(Standing.UNKNOWN);
            assertThat(inGroup("worker", offset).causes().doubt()).hasValue(Doubt.FILTER_CHANGED);
        }
        assertThat(standing("worker", 3)).isEqualTo(Standing.SETTLED);
        assertThat(inGroup("worker", 3).causes().doubt()).isEmpty();
    }

    @Test
    void shouldKnowOfAnAcknowledgementAfterAPauseButNotAfterAPurge() throws Exception {
        appendThree();
        create("worker", Ordering.NONE, 0, "");
        groups.ack("worker", receive("worker", 1)).get(40, TimeUnit.SECONDS);

        change("worker", new GroupChange.Builder().paused(true));
        assertThat(standing("worker", 0)).isEqualTo(Standing.SETTLED);
        assertThat(inGroup("worker", 0).causes().doubt()).isEmpty();

        GroupState worker = state("worker");
        log.submit(List.of(new GroupCommand.SeekGroup(worker.id(), worker.generation(), new StartPosition.Latest())))
                .join();
        assertThat(inGroup("worker", 0).causes().doubt()).hasValue(Doubt.MOVED);
        assertThat(inGroup("worker", 2).causes().doubt()).hasValue(Doubt.MOVED);
    }

    @Test
    void shouldNotPassOffADiscardedMessageOrADeletedDeadLetterAsAcknowledged() throws Exception {
        appendThree();
        create("worker", Ordering.NONE, 1, "");
        List<String> receipts = receive("worker", 3);
        groups.nack("worker", receipts.subList(0, 1), 0).get(40, TimeUnit.SECONDS);
        groups.ack("worker", receipts.subList(2, 3)).get(40, TimeUnit.SECONDS);
        moveToDeadLetters("worker", 0);
        long[] deadLetter = {inGroup("worker", 0).deadLetter().orElseThrow().number()};

        GroupState worker = state("worker");
        log.submit(List.of(
                        new DeadLetterCommand.DropDeadLetters(worker.id(), deadLetter),
                        new Command.Discard(worker.id(), worker.generation(), 1)))
                .join();

        assertThat(inGroup("worker", 0).causes().doubt()).hasValue(Doubt.FAILURES);
        assertThat(inGroup("worker", 1).causes().doubt()).hasValue(Doubt.FAILURES);
        assertThat(inGroup("worker", 2).causes().doubt()).isEmpty();
    }

    private GroupState state(String group) {
        try (MachineView view = log.openView()) {
            return view.group(group).orElseThrow();
        }
    }

    private void moveToDeadLetters(String group, long offset) {
        DeadLetterCommand.DeadLetter command;
        try (MachineView view = log.openView()) {
            GroupState state = view.group(group).orElseThrow();
            StoredBatch stored = view.batchAt(state.streamId(), offset).orElseThrow();
            EventBatch.Builder alone = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
            alone.add(BatchCodec.decode(stored.encoded()).event(Math.toIntExact(offset - stored.baseOffset())));
            command = new DeadLetterCommand.DeadLetter(
                    state.id(),
                    state.generation(),
                    List.of(new DeadLetterCommand.Dead(
                            offset, DeadLetter.MAX_DELIVERIES, BatchCodec.encode(alone.build()))));
        }
        log.submit(List.of(command)).join();
    }
}
