package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceProbe.WalSender;
import dev.penstock.replicator.log.SourceLog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Timing of the loop: waits, back-off, and the status during repeated faults. */
class SourceLoopTest extends SourceLoopFixture {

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
            walsender.holdsBack = true;
            stream();
            gate.failing = true;
            walsender.holdsBack = false;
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
        assertThat(loop.status().detail().whole()).contains("no standby reads slot standby_a", "ALTER SYSTEM SET");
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
        assertThat(loop.status().detail().whole()).contains("its process 7 is decoding");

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
    void shouldSayThatTheDiskIsFullUntilItIsNotAndThenContinue() {
        stream();
        log.refusal = Optional.of(new SourceLog.RetryLater("disk_full", "7 bytes are free"));
        gate.failing = true;
        for (int i = 0; i < 1_000 && !loop.status().code().equals("disk_full"); i++) {
            walsender.commitSomething();
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
        }
        long stored = log.eventCount();

        for (int i = 0; i < 200; i++) {
            nowNanos += Math.max(MILLI, loop.step(nowNanos));
            assertThat(loop.status().code()).isEqualTo("disk_full");
            assertThat(loop.status().detail().whole()).contains("7 bytes are free");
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
