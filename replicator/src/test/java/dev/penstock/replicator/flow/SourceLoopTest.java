package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe.WalSender;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Timing of the loop: waits, back-off, and the status during repeated faults. */
class SourceLoopTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** Transport that can be closed: commands are then not applied, and get a failure or no reply. */
    private static final class Gate implements FakeReplicatedLog.Transport {
        private boolean shut;
        private boolean failing;
        private boolean broken;
        private boolean withoutMemory;

        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            if (broken) {
                throw new IllegalStateException("the way to the log is closed");
            }
            if (withoutMemory) {
                throw new OutOfMemoryError("Cannot reserve 8192 bytes of direct buffer memory");
            }
            if (failing) {
                return CompletableFuture.failedFuture(new TimeoutException("no answer"));
            }
            return shut ? new CompletableFuture<>() : CompletableFuture.completedFuture(command.get());
        }
    }

    private final Gate gate = new Gate();
    private final FakeReplicatedLog log = new FakeReplicatedLog("main", gate);
    private final FakeWalsender walsender = new FakeWalsender(new SplittableRandom(1), confirmed -> {});
    private final SourceLoop loop = new SourceLoop(
            config(),
            log,
            walsender.serverFor("penstock:cluster:n1:1"),
            Runnable::run,
            Runnable::run,
            1,
            Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
            new Random(1),
            () -> {});
    private long nowNanos = 1;

    static SourceConfig config() {
        return new SourceConfig(
                "main",
                "jdbc:none",
                "role",
                () -> "",
                FakeWalsender.SLOT,
                FakeWalsender.PUBLICATION,
                List.of(),
                "cluster",
                "n1",
                new SourceConfig.Limits(1 << 20, 64, 8, 0, 64, 15_000));
    }

    private void stream() {
        for (int i = 0; i < 1_000 && loop.status().state() != SourceStatus.State.STREAMING; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        assertThat(loop.status().durable()).isNotEqualTo(Lsn.ZERO);
    }

    @Test
    void shouldRestWhileItsPipelineIsFull() {
        // given: more changes than may be pending, and no replies
        stream();
        gate.shut = true;
        for (int i = 0; i < 50; i++) {
            walsender.commitSomething();
        }
        for (int i = 0; i < 200; i++) {
            loop.step(nowNanos);
        }

        // when, then: every further step returns a wait, however short the time since
        for (int i = 0; i < 100; i++) {
            nowNanos += MILLI / 10;
            assertThat(loop.step(nowNanos)).isPositive();
        }
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
    }

    @Test
    void shouldNotTakeTheFreeSlotBackWhileItCannotCommit() {
        // given: a leader that has lost its majority, and whose successor has ended its connection
        stream();
        gate.shut = true;
        walsender.cut();

        // when
        for (int i = 0; i < 100; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }

        // then
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.RETRYING);
    }

    @Test
    void shouldRestWhileNothingComes() {
        // given
        stream();
        long begun = nowNanos;
        int waits = walsender.waits;

        // when: a quiet minute
        int steps = 0;
        for (; nowNanos - begun < 60 * SECOND; steps++) {
            nowNanos += loop.step(nowNanos);
        }

        // then: it steps when something is due, and messages of the server wake it
        assertThat(steps).isLessThan(600);
        assertThat(walsender.waits - waits).isGreaterThan(50);
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
    }

    @Test
    void shouldBackOffAlsoWhereMessagesArriveBeforeEachFault() {
        // given: messages arrive on every connection, and none of them gets into the log
        stream();
        gate.failing = true;
        for (int i = 0; i < 5; i++) {
            walsender.commitSomething();
        }
        long waited = 0;

        // when
        for (int fault = 0; fault < 12; fault++) {
            gate.failing = false;
            stream();
            gate.failing = true;
            waited = untilRetrying();
            nowNanos += waited;
        }

        // then
        assertThat(waited).isGreaterThanOrEqualTo(5 * SECOND / 2);

        // and: an accepted change resets it
        gate.failing = false;
        stream();
        for (int i = 0; i < 500; i++) {
            nowNanos += MILLI;
            loop.step(nowNanos);
        }
        assertThat(log.eventCount()).isPositive();
        walsender.cut();
        assertThat(untilRetrying()).isLessThanOrEqualTo(100 * MILLI);
    }

    @Test
    void shouldRestartTheBackOffAfterALongIdleConnection() {
        // given
        stream();
        for (int fault = 0; fault < 10; fault++) {
            walsender.cut();
            nowNanos += untilRetrying();
            stream();
        }

        // when: nothing to store, for longer than the longest back-off
        for (int i = 0; i < 400; i++) {
            nowNanos += 100 * MILLI;
            loop.step(nowNanos);
        }
        walsender.cut();

        // then
        assertThat(untilRetrying()).isLessThanOrEqualTo(100 * MILLI);
    }

    @Test
    void shouldOutliveALogThatThrowsWhileAGapIsRecorded() {
        // given: another server, and a log that accepts nothing
        stream();
        log.put(SourceStates.ofAnotherServer(log.state().orElseThrow()));
        gate.broken = true;
        walsender.cut();

        // when
        nowNanos += untilRetrying();
        long wait = 0;
        for (int i = 0; i < 5_000 && !loop.status().code().equals("internal_error"); i++) {
            nowNanos += MILLI;
            wait = loop.step(nowNanos);
        }

        // then: a fault with a code of its own and a wait
        assertThat(loop.status().code()).isEqualTo("internal_error");
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.RETRYING);
        assertThat(wait).isPositive();

        // and: recorded as soon as the log accepts it
        gate.broken = false;
        for (int i = 0; i < 1_000 && log.eventCount() == 0; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.STOPPED);
        assertThat(log.state().orElseThrow().stopReason()).startsWith("system_changed: ");
    }

    @Test
    void shouldGoOnAfterAnError() {
        // given
        stream();
        gate.withoutMemory = true;
        walsender.commitSomething();

        // when
        for (int i = 0; i < 5_000 && !loop.status().code().equals("internal_error"); i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }

        // then
        assertThat(loop.status().code()).isEqualTo("internal_error");

        // and
        gate.withoutMemory = false;
        stream();
    }

    /** A deposed leader sees a gap where its successor only continued. */
    @Test
    void shouldShowAGapOnlyWhenTheLogHoldsIt() {
        // given: the slot is beyond what this leader knows, and the log refuses its command
        stream();
        gate.failing = true;
        walsender.advanceSlot();

        // when
        for (int i = 0; i < 1_000; i++) {
            nowNanos += 10 * MILLI;
            loop.step(nowNanos);
            assertThat(loop.status().state()).isNotEqualTo(SourceStatus.State.STOPPED);
        }

        // then: stopped as soon as the log accepts it
        gate.failing = false;
        for (int i = 0; i < 1_000 && loop.status().state() != SourceStatus.State.STOPPED; i++) {
            nowNanos += 10 * MILLI;
            loop.step(nowNanos);
        }
        assertThat(loop.status().code()).isEqualTo("slot_advanced");
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.STOPPED);
    }

    /** After a fail-over a cached address may lead to a standby for some time. */
    @Test
    void shouldNotTakeAStandbysStateForAGap() {
        // given
        stream();
        walsender.standby = true;
        walsender.cut();

        // when
        for (int i = 0; i < 1_000; i++) {
            nowNanos += 100 * MILLI;
            loop.step(nowNanos);
        }

        // then
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.RETRYING);
        assertThat(loop.status().code()).isEqualTo("standby");
        assertThat(loop.status().detail()).contains("slot 's' was dropped", "when its URL leads to the primary");
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.READY);

        // and: it recovers by itself
        walsender.standby = false;
        stream();
        assertThat(log.eventCount()).isZero();
    }

    private void pass(long seconds) {
        for (long end = nowNanos + seconds * SECOND; nowNanos < end; ) {
            nowNanos += Math.max(MILLI, Math.min(100 * MILLI, loop.step(nowNanos)));
        }
    }

    /** An open connection does not prove that changes arrive. */
    @Test
    void shouldSayThatItIsStalledAndWhy() {
        // given: all changes wait for a standby that is down
        stream();
        pass(30);
        assertThat(loop.status().code()).isEqualTo("ok");
        walsender.holdsBack = true;
        walsender.sender = new WalSender(7, "Client/WaitForStandbyConfirmation", List.of("standby_a"));

        // when
        for (int i = 0; i < 20; i++) {
            walsender.commitSomething();
        }
        pass(15);
        assertThat(loop.status().code()).isEqualTo("ok");
        pass(15);

        // then
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        assertThat(loop.status().code()).isEqualTo("stalled");
        assertThat(loop.status().detail()).contains("no standby reads slot standby_a", "ALTER SYSTEM SET");
        assertThat(loop.status().lagBytes()).isPositive();

        // and: it recovers as soon as they arrive
        walsender.holdsBack = false;
        pass(2);
        assertThat(loop.status().code()).isEqualTo("ok");
    }

    /** After a cut it would decode the same again, for ever. */
    @Test
    void shouldNotGiveUpAServerThatWorksInSilence() {
        // given
        stream();
        int connections = walsender.reconnects;
        walsender.silent = true;
        walsender.sender = new WalSender(7, "IO/ReorderBufferRead", List.of());
        walsender.commitSomething();

        // when
        pass(3_600);

        // then
        assertThat(walsender.reconnects).isEqualTo(connections);
        assertThat(loop.status().code()).isEqualTo("stalled");
        assertThat(loop.status().detail()).contains("its process 7 is decoding");

        // and: a server that waits for its client has lost the connection
        walsender.sender = new WalSender(7, "Client/WalSenderWriteData", List.of());
        pass(30);
        assertThat(walsender.reconnects).isEqualTo(connections + 1);

        // and: an old state of the server does not prove that it is alive
        walsender.sender = new WalSender(7, "IO/ReorderBufferRead", List.of());
        pass(3_600);
        assertThat(walsender.reconnects).isEqualTo(connections + 1);
        walsender.gone = true;
        pass(60);
        assertThat(walsender.reconnects).isEqualTo(connections + 2);
    }

    @Test
    void shouldGiveASilentServerMoreTimeAfterEachAttemptThatCameToNothing() {
        // given: a server in an unknown state
        stream();
        int connections = walsender.reconnects;
        walsender.silent = true;

        // when, then: 20 s, 40 s, 80 s, 160 s
        pass(290);
        assertThat(walsender.reconnects - connections).isEqualTo(3);
    }

    @Test
    void shouldReadAServerWithoutTheHistoryOfATimelineThatTheLogKnows() {
        // given
        stream();
        walsender.promote(walsender.confirmed().value());
        nowNanos += untilRetrying();
        stream();
        assertThat(log.state().orElseThrow().timeline()).isEqualTo(2);

        // when
        walsender.lacksHistory = true;
        walsender.cut();
        nowNanos += untilRetrying();

        // then
        stream();
    }

    /** Postgres cannot send a value of half a gigabyte: a retry changes nothing. */
    @Test
    void shouldStopAtAChangeThatPostgresCannotSendAndContinueAfterOneRequest() throws Exception {
        // given
        stream();
        walsender.unsendable = new SourceFault.Stop(SourceFault.TOO_LARGE, "a change is too large");
        for (int i = 0; i < 5; i++) {
            walsender.commitSomething();
        }

        // when
        pass(5);

        // then
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STOPPED);
        assertThat(loop.status().code()).isEqualTo("event_too_large");
        assertThat(loop.status().detail())
                .containsPattern("too large, in the transaction committed at 0/\\w+;")
                .contains("SELECT pg_replication_slot_advance('s', '0/");

        // and: nothing is skipped yet
        CompletableFuture<AcceptedGap> early = loop.acceptGap();
        pass(5);
        assertThat(early)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("retried, and stopped: a change is too large");

        // when
        walsender.unsendable = null;
        walsender.advanceSlot();
        CompletableFuture<AcceptedGap> accepted = loop.acceptGap();
        pass(5);

        // then
        assertThat(accepted.get().epoch()).isEqualTo(2);
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.STREAMING);
        assertThat(log.events()).extracting(ChangeEvent::action).contains(Action.GAP);
    }

    /** It is no standby, and lacks changes of the new primary. */
    @Test
    void shouldNotTakeAFormerPrimarysStateForAGap() throws Exception {
        // given
        stream();
        walsender.promote(walsender.confirmed().value());
        nowNanos += untilRetrying();
        stream();
        walsender.former = true;
        walsender.cut();

        // when
        pass(30);

        // then
        assertThat(loop.status().code()).isEqualTo("former_primary");
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.READY);

        // and: unless an operator decides to continue with it
        CompletableFuture<AcceptedGap> accepted = loop.acceptGap();
        pass(10);
        assertThat(accepted.get().epoch()).isEqualTo(2);
        assertThat(log.state().orElseThrow().timeline()).isEqualTo(1);
    }

    @Test
    void shouldLookTwiceBeforeItRecordsAGap() {
        // given: another server responds for a moment
        stream();
        SourceState known = log.state().orElseThrow();
        log.put(SourceStates.ofAnotherServer(known));
        walsender.cut();
        nowNanos += untilRetrying();
        for (int i = 0; i < 1_000 && !loop.status().code().equals("system_changed"); i++) {
            nowNanos += MILLI;
            loop.step(nowNanos);
        }
        assertThat(loop.status().code()).isEqualTo("system_changed");

        // when
        log.put(known);

        // then
        stream();
        assertThat(log.eventCount()).isZero();
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.READY);
    }

    /** A disk snapshot was restored, and written to, before the log had any event. */
    @Test
    void shouldMissNothingOfAnOlderCopyBelowTheBound() {
        // given
        stream();
        walsender.cut();
        for (int i = 0; i < 20; i++) {
            walsender.commitSomething();
        }
        SourceState known = log.state().orElseThrow();
        log.put(known.movedTo(known.last(), true, walsender.end()));

        // when
        pass(5);

        // then
        assertThat(log.events()).extracting(FakeWalsender::line).isEqualTo(walsender.expected());
    }

    private long untilRetrying() {
        long wait = 0;
        for (int i = 0; i < 1_000 && loop.status().state() != SourceStatus.State.RETRYING; i++) {
            nowNanos += MILLI;
            wait = loop.step(nowNanos);
        }
        assertThat(loop.status().state()).isEqualTo(SourceStatus.State.RETRYING);
        return wait;
    }

    @Test
    void shouldSayThatTheDiskIsFullUntilItIsNotAndThenContinue() {
        stream();
        log.refusal = Optional.of(new ReplicatedLog.RetryLater("disk_full", "7 bytes are free"));
        gate.failing = true;
        for (int i = 0; i < 1_000 && !loop.status().code().equals("disk_full"); i++) {
            walsender.commitSomething();
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }
        long stored = log.eventCount();

        for (int i = 0; i < 200; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
            assertThat(loop.status().code()).isEqualTo("disk_full");
            assertThat(loop.status().detail()).contains("7 bytes are free");
        }
        log.refusal = Optional.empty();
        gate.failing = false;
        for (int i = 0; i < 200; i++) {
            walsender.commitSomething();
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }

        assertThat(loop.status().code()).isEqualTo("ok");
        assertThat(log.eventCount()).isGreaterThan(stored);
    }
}
