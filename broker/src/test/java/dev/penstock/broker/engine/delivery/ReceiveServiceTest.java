package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The receives, round by round, over a log that refuses or breaks. */
class ReceiveServiceTest {

    private final LocalLog log = new LocalLog();
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private final AtomicLong nanos = new AtomicLong();
    private final BatchCache batches = new BatchCache(1 << 20);
    private final SteppedGroups stepped = new SteppedGroups(
            submitter,
            log,
            log,
            batches,
            new ReceiptHandles("a secret of this cluster, 32 characters long"),
            Runnable::run,
            Clock.systemUTC(),
            50,
            nanos::get);

    private Events events;

    @BeforeEach
    void openSource() {
        events = Events.open(log);
    }

    private GroupService groups() {
        return stepped.service();
    }

    private void create(String... tables) {
        create(List.of(tables), "");
    }

    private void create(List<String> tables, String where) {
        GroupConfig config =
                new GroupConfig.Builder().tables(tables).where(where).build();
        groups().create("g", "main", new StartPosition.Earliest(), config).join();
    }

    private CompletableFuture<ReceiveResult> receive(long waitMillis) {
        return groups().receive(new ReceiveRequest("g", 10, waitMillis, OptionalLong.empty(), 4 << 20));
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            stepped.round();
        }
    }

    private static void assertRefused(CompletableFuture<ReceiveResult> receive, ErrorCode code) {
        assertThatThrownBy(receive::join)
                .cause()
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void shouldNotOfferARefusedEmptyGrantAgainAtOnce() {
        // given: so many events for others that the read position is to be moved
        create("public.orders");
        events.insert(Events.CUSTOMERS, 5_000);
        submitter.refuse(SubmitFailed.Reason.OVERLOADED);
        CompletableFuture<ReceiveResult> waiting = receive(60_000);
        int before = submitter.calls();

        // when
        rounds(50);

        // then
        assertThat(submitter.calls() - before).isEqualTo(1);
        assertThat(waiting).isNotDone();

        // and when it is time again
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(600));
        rounds(50);
        assertThat(submitter.calls() - before).isEqualTo(2);

        // and when the log takes it
        submitter.repair();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(600));
        rounds(3);
        assertThat(groups().describe("g").group().readPosition()).isEqualTo(5_000);
    }

    @Test
    void shouldGiveBackWhatThereIsNoRoomFor() {
        // given: memory when the receives arrive, and none when their messages are to be read
        create();
        events.insert(Events.ORDERS, 1);
        CompletableFuture<ReceiveResult> refused = receive(60_000);
        stepped.room().add(1_001);

        // when
        rounds(3);

        // then
        assertRefused(refused, ErrorCode.OVERLOADED);

        // and when clients have taken theirs
        stepped.room().add(-1_001);
        CompletableFuture<ReceiveResult> next = receive(60_000);
        rounds(3);

        // then it counts as never delivered
        assertThat(next.join().deliveries())
                .singleElement()
                .satisfies(delivery -> assertThat(delivery.deliveryCount()).isEqualTo(1));
    }

    @Test
    void shouldAcknowledgeAndGrantInOneEntry() {
        // given
        create();
        events.insert(Events.ORDERS, 20);
        CompletableFuture<ReceiveResult> first = receive(0);
        rounds(3);
        int before = submitter.calls();

        // when
        CompletableFuture<ReceiveResult> second = receiveAcking(first.join());
        rounds(3);

        // then
        assertThat(second.join().deliveries()).hasSize(10);
        assertThat(second.join().ackResults()).hasSize(10).containsOnly(ItemOutcome.OK);
        assertThat(submitter.calls() - before).isEqualTo(1);

        // and when nothing is left
        CompletableFuture<ReceiveResult> last = receiveAcking(second.join());
        rounds(3);

        // then
        assertThat(last.join().deliveries()).isEmpty();
        assertThat(last.join().ackResults()).hasSize(10).containsOnly(ItemOutcome.OK);
        assertThat(groups().describe("g").group().leased()).isZero();
    }

    @Test
    void shouldRefuseAReceiveWhoseAcknowledgementsAreRefused() {
        // given
        create();
        events.insert(Events.ORDERS, 10);
        CompletableFuture<ReceiveResult> first = receive(0);
        rounds(3);
        submitter.refuse(SubmitFailed.Reason.OVERLOADED);

        // when
        CompletableFuture<ReceiveResult> second = receiveAcking(first.join());
        rounds(3);

        // then
        assertRefused(second, ErrorCode.OVERLOADED);
    }

    private CompletableFuture<ReceiveResult> receiveAcking(ReceiveResult earlier) {
        return groups().receive(
                        new ReceiveRequest("g", 10, 0, OptionalLong.empty(), 4 << 20),
                        earlier.deliveries().stream()
                                .map(DeliveredMessage::receipt)
                                .toList());
    }

    @Test
    void shouldStillServeWhileItBacksOff() {
        // given
        create("public.orders");
        events.insert(Events.CUSTOMERS, 5_000);
        submitter.refuse(SubmitFailed.Reason.OVERLOADED);
        CompletableFuture<ReceiveResult> waiting = receive(60_000);
        rounds(3);
        submitter.repair();

        // when: no time passes
        events.insert(Events.ORDERS, 1);
        rounds(3);

        // then
        assertThat(waiting.join().deliveries()).hasSize(1);
    }

    @Test
    void shouldGoOnAfterASubmissionThatThrew() {
        // given
        create();
        events.insert(Events.ORDERS, 1);
        submitter.breakDown();
        CompletableFuture<ReceiveResult> unlucky = receive(60_000);

        // when
        rounds(3);

        // then
        assertRefused(unlucky, ErrorCode.OUTCOME_UNKNOWN);

        // and
        submitter.repair();
        CompletableFuture<ReceiveResult> next = receive(60_000);
        rounds(3);
        assertThat(next.join().deliveries()).hasSize(1);
    }

    @Test
    void shouldGoOnAfterARoundThatEndedWithAnError() throws Exception {
        // given: a thread of its own, whose first round fails
        create();
        events.insert(Events.ORDERS, 1);
        AtomicBoolean failed = new AtomicBoolean();
        Clock clock = failingOnce("penstock-receives", failed);
        ReceiptHandles receiptHandles = new ReceiptHandles("a secret of this cluster, 32 characters long");
        ResponseMemory memory = new ResponseMemory(1_000, () -> {});

        // when
        try (GroupService running = new GroupService(
                submitter,
                log,
                log,
                batches,
                receiptHandles,
                Runnable::run,
                memory,
                clock,
                new GroupLimits(50, 10, 10))) {
            ReceiveResult result = running.receive(new ReceiveRequest("g", 10, 5_000, OptionalLong.empty(), 4 << 20))
                    .get(40, TimeUnit.SECONDS);

            // then
            assertThat(failed).isTrue();
            assertThat(result.deliveries()).hasSize(1);
        }
    }

    @Test
    void shouldEndAReceiveWhoseWaitIsOverWhileItsFilterStillScansAndKeepTheScan() {
        // given: more to read than one round may
        create(List.of(), "record.note == 'never'");
        String[] rows = new String[200];
        Arrays.fill(rows, "{\"note\":\"" + "x".repeat(20_000) + "\"}");
        events.insert(Events.ORDERS, rows);
        events.insert(Events.ORDERS, rows);
        CompletableFuture<ReceiveResult> waiting = receive(0);

        // when
        rounds(1);

        // then: there may be a match yet
        assertThat(waiting).isNotDone();

        // and when it waited long enough
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(600));
        rounds(1);

        // then
        assertThat(waiting.join().deliveries()).isEmpty();
        long readPosition = groups().describe("g").group().readPosition();
        assertThat(readPosition).isBetween(100L, 399L);

        // and the next receive continues from there, to the end
        CompletableFuture<ReceiveResult> next = receive(0);
        rounds(10);
        assertThat(next.join().deliveries()).isEmpty();
    }

    /** The system's clock, which ends the first call by that thread with an error. */
    private static Clock failingOnce(String thread, AtomicBoolean failed) {
        return new Clock() {
            @Override
            public Instant instant() {
                if (Thread.currentThread().getName().equals(thread) && failed.compareAndSet(false, true)) {
                    throw new StackOverflowError("of a test");
                }
                return Instant.now();
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                throw new UnsupportedOperationException();
            }
        };
    }
}
