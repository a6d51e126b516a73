package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.replicator.log.SourceLog.AppendOutcome;
import dev.penstock.replicator.log.SourceLog.Outcome;
import dev.penstock.replicator.log.SourceLog.RetryLater;
import dev.penstock.replicator.log.SourceLog.StoredCommit;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RaftReplicatedLogTest {

    private static final SourcePosition FIRST = new SourcePosition(1, new Lsn(200), 0);

    private final LocalLog log = new LocalLog();
    private final RaftReplicatedLog source =
            new RaftReplicatedLog("main", log, log, log.leadership().term());

    @BeforeEach
    void openSource() {
        assertThat(source.recordIntent("shop", "slot", "publication").join()).isEqualTo(new Outcome.Accepted());
        assertThat(source.recordReady("system", 1, new Lsn(100)).join()).isEqualTo(new Outcome.Accepted());
    }

    private static EventBatch batch(boolean endsTransaction) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        byte[] body = {'{', '}'};
        batch.add(new ChangeEvent.Builder(FIRST, Action.INSERT, Events.ORDERS)
                .commitMicros(1_700_000_000_000_000L)
                .xid(7)
                .keyHash(1)
                .record(body)
                .key(body)
                .build());
        if (endsTransaction) {
            batch.endTransaction(new Lsn(300));
        }
        return batch.build();
    }

    @Test
    void shouldBeSettledOnlyWhenItsLastAppendHasEnded() {
        ScriptedSubmitter slow = new ScriptedSubmitter(log);
        CompletableFuture<CommandSubmitter.SubmitResult> commit = new CompletableFuture<>();
        slow.hold(commit);
        RaftReplicatedLog reader =
                new RaftReplicatedLog("main", slow, log, log.leadership().term());

        assertThat(reader.append(batch(true))).isNotDone();
        assertThat(reader.settled()).isNotDone();

        commit.completeExceptionally(
                new CommandSubmitter.SubmitFailed(CommandSubmitter.SubmitFailed.Reason.NOT_LEADER, "deposed"));
        assertThat(reader.settled()).isCompleted();
    }

    @Test
    void shouldTellTheCommitOnlyOfAStoredEvent() {
        assertThat(source.commitAt(FIRST)).isEmpty();

        source.append(batch(true)).join();

        assertThat(source.commitAt(FIRST)).contains(new StoredCommit(1_700_000_000_000_000L, false));
        assertThat(source.commitAt(SourcePosition.ORIGIN)).isEmpty();
    }

    @Test
    void shouldRefuseABoundThatRestsOnAnotherPosition() {
        // given
        assertThat(source.append(batch(true)).join()).isEqualTo(new AppendOutcome.Stored(0, 1));

        // when
        Outcome outcome = source.raiseBound(SourcePosition.ORIGIN, new Lsn(900)).join();

        // then
        assertThat(outcome).isEqualTo(new Outcome.Refused("the source is at " + FIRST));
        assertThat(source.state().orElseThrow().bound()).isEqualTo(new Lsn(300));
    }

    @Test
    void shouldRefuseABoundInTheMiddleOfATransaction() {
        // given
        source.append(batch(false)).join();

        // when
        Outcome outcome = source.raiseBound(FIRST, new Lsn(900)).join();

        // then
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void shouldAcceptABoundAtTheSourcesOwnPosition() {
        // given
        source.append(batch(true)).join();

        // when
        Outcome outcome = source.raiseBound(FIRST, new Lsn(900)).join();

        // then
        assertThat(outcome).isEqualTo(new Outcome.Accepted());
        assertThat(source.state().orElseThrow().bound()).isEqualTo(new Lsn(900));
    }

    @Test
    void shouldRecordATimelineOnlyAtThePositionThatWasEvaluated() {
        assertThat(source.recordTimeline(FIRST, 2).join()).isInstanceOf(Outcome.Refused.class);
        assertThat(source.state().orElseThrow().timeline()).isEqualTo(1);

        assertThat(source.recordTimeline(SourcePosition.ORIGIN, 2).join()).isEqualTo(new Outcome.Accepted());
        assertThat(source.state().orElseThrow().timeline()).isEqualTo(2);
        assertThat(source.recordTimeline(SourcePosition.ORIGIN, 1).join()).isInstanceOf(Outcome.Refused.class);
    }

    /** The replicator of an earlier term was delayed; meanwhile the node lost the leadership and won it again. */
    @Test
    void shouldDecideNothingForALaterTermOfTheSameNode() {
        // given
        log.lead(false);
        log.lead(true);

        // then
        assertSubmitFailed(source.append(batch(true)));
        assertSubmitFailed(source.raiseBound(SourcePosition.ORIGIN, new Lsn(900)));
        assertSubmitFailed(source.stop("slot_lost: gone", batch(true)));
        assertSubmitFailed(source.recordReady("system", 1, new Lsn(100)));
        assertSubmitFailed(source.recordIntent("shop", "slot", "publication"));
        assertThat(source.state().orElseThrow().last()).isEqualTo(SourcePosition.ORIGIN);
    }

    @Test
    void shouldNameTheDiskWhenItIsFull() {
        // given
        ScriptedSubmitter submitter = new ScriptedSubmitter(log);
        submitter.refuse(SubmitFailed.Reason.DISK_FULL);

        // when
        CompletableFuture<AppendOutcome> outcome =
                new RaftReplicatedLog("main", submitter, log, log.leadership().term()).append(batch(true));

        // then
        assertThatThrownBy(outcome::join)
                .cause()
                .isInstanceOfSatisfying(
                        RetryLater.class,
                        retryLater -> assertThat(retryLater.code()).isEqualTo("disk_full"));
    }

    private static void assertSubmitFailed(CompletableFuture<?> outcome) {
        assertThatThrownBy(outcome::join).cause().isInstanceOf(SubmitFailed.class);
    }
}
