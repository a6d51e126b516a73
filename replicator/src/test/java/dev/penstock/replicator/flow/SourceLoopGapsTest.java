package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.SourceState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When the loop records a gap, and when it must not. */
class SourceLoopGapsTest extends SourceLoopFixture {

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

    @Test
    void shouldNotCallAGapUnacceptedIfTheLogGaveNoAnswer() {
        // given
        stream();
        walsender.advanceSlot();
        pass(5);
        gate.failing = true;

        // when
        CompletableFuture<AcceptedGap> unanswered = loop.acceptGap();
        pass(5);

        // then
        assertThat(unanswered)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(SourceFault.class)
                .withMessageContaining("it may have been applied");

        // and: it can be repeated
        gate.failing = false;
        CompletableFuture<AcceptedGap> repeated = loop.acceptGap();
        pass(5);
        assertThat(repeated).isCompletedWithValueMatching(gap -> gap.epoch() == 2);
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
        assertThat(loop.status().detail().whole())
                .contains("slot 's' was dropped", "when its URL leads to the primary");
        assertThat(log.state().orElseThrow().phase()).isEqualTo(SourceState.Phase.READY);

        // and: it recovers by itself
        walsender.standby = false;
        stream();
        assertThat(log.eventCount()).isZero();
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
        assertThat(loop.status().detail().whole())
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
        walsender.isSometimesAway = false;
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
        assertThat(log.events()).extracting(SimulatedSource::line).isEqualTo(walsender.expected());
    }
}
