package dev.penstock.raft.propose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.raft.propose.ProposedEntry.Lane;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Some replies are ignored. */
@SuppressWarnings("FutureReturnValueIgnored")
class ProposerTest extends OnControlledLog {

    @Test
    void shouldGatherEverythingThatArrivesWhileALeaseEntryIsOnItsWay() throws Exception {
        // given
        lead(3);
        CompletableFuture<SubmitResult> first = mark();
        Handed one = next();
        // when
        List<CompletableFuture<SubmitResult>> meanwhile = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            meanwhile.add(proposer.submit(List.of(new Command.Mark(), new Command.Mark())));
        }
        assertThat(handed).isEmpty();
        apply(one);
        Handed two = next();
        apply(two);
        // then
        assertThat(first.get().index()).isEqualTo(1);
        assertThat(two.commands()).isEqualTo(100);
        assertThat(two.term()).isEqualTo(3);
        for (int i = 0; i < 50; i++) {
            assertThat(meanwhile.get(i).get().replies())
                    .containsExactly(new Reply.Appended(2, 2L * i), new Reply.Appended(2, 2L * i + 1));
        }
    }

    @Test
    void shouldStampAtTheMomentOfHandingOver() throws Exception {
        // given
        lead(3);
        mark();
        Handed one = next();
        mark();
        // when: the second waits, enqueued long before it is handed over
        nanos.addAndGet(5_000_000_000L);
        apply(one);
        // then
        assertThat(one.stampMillis()).isEqualTo(1_000);
        assertThat(next().stampMillis()).isEqualTo(6_000);
    }

    @Test
    void shouldPipelineAppendsInOrderAndLetALeaseEntryPassWhatIsNotHandedOver() throws Exception {
        // given
        lead(3);
        for (int i = 0; i < 6; i++) {
            append(1, 1024 * KIB);
        }
        List<Handed> appends = new ArrayList<>();
        appends.add(next());
        appends.add(next());
        await().until(() -> handed.isEmpty());
        // when: the window is full
        CompletableFuture<SubmitResult> lease = mark();
        Handed passing = next();
        // then
        assertThat(passing.entry().lane).isEqualTo(Lane.LEASE);
        apply(passing);
        assertThat(lease).isCompleted();
        assertThat(appends).allMatch(h -> h.entry().lane == Lane.APPEND);
    }

    @Test
    void shouldKeepTheCommandsOfAnAppendInOneEntry() throws Exception {
        lead(3);

        CompletableFuture<SubmitResult> both =
                proposer.append(List.of(CountingMachine.append(1, 1, 10), CountingMachine.append(1, 1, 2048 * KIB)), 3);
        Handed entry = next();
        apply(entry);

        assertThat(entry.commands()).isEqualTo(2);
        assertThat(both.join().replies()).hasSize(2);
    }

    /** Stepped by the test: the bytes in flight must not depend on when the proposer's thread gets a core. */
    @Test
    void shouldNarrowTheWindowWhileLeaseCommandsAreAbout() {
        // given: each append takes 40 ms, more than the target of 15
        try (Proposer byHand = newProposer()) {
            byHand.lead(3, ClusterClock.startingAt(1_000, nanos::get));
            for (int i = 0; i < 40; i++) {
                assertThat(byHand.append(CountingMachine.append(1, 1, 128 * KIB)))
                        .isNotCompletedExceptionally();
            }
            byHand.submit(List.of(new Command.Mark()));
            int seen = 0;
            long most = 0;
            while (seen < 35) {
                while (byHand.step()) {
                    // hands over all that may go
                }
                if (seen > 15) {
                    most = Math.max(most, byHand.appendBytesInFlight());
                }
                Handed entry = handed.remove();
                seen += entry.commands();
                nanos.addAndGet(40_000_000);
                apply(entry);
            }
            // then: one entry at a time
            assertThat(most).isPositive().isLessThanOrEqualTo(1024 * KIB);
        }
    }

    @Test
    void shouldLetSourcesTakeTurns() throws Exception {
        // given: the first source has filled the queue before the second comes
        lead(3);
        List<CompletableFuture<SubmitResult>> first = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            first.add(append(1, 1024 * KIB));
        }
        Handed one = next();
        Handed two = next();
        CompletableFuture<SubmitResult> second = append(2, KIB);
        // when
        apply(one);
        apply(two);
        apply(next());
        apply(next());
        // then
        assertThat(second).succeedsWithin(Duration.ofSeconds(40));
        assertThat(first.get(6)).isNotDone();
    }

    @Test
    void shouldRefuseWhatIsTooLargeOrTooMuchAndSayThatNothingWasApplied() throws Exception {
        // given
        lead(3);
        // then
        assertThat(failure(append(1, 5000 * KIB)).reason()).isEqualTo(SubmitFailed.Reason.TOO_LARGE);
        // when
        CompletableFuture<SubmitResult> last = append(1, 1024 * KIB);
        for (int i = 0; i < 14 && !last.isCompletedExceptionally(); i++) {
            last = append(1, 1024 * KIB);
        }
        // then
        SubmitFailed refused = failure(last);
        assertThat(refused.reason()).isEqualTo(SubmitFailed.Reason.OVERLOADED);
        assertThat(refused.outcomeUnknown()).isFalse();
    }

    @Test
    void shouldSendOneLargeAppendAlone() throws Exception {
        // given
        lead(3);
        append(1, KIB);
        append(1, 3000 * KIB);
        append(1, KIB);
        // when
        List<Integer> sizes = new ArrayList<>();
        for (int commands = 0; commands < 3; ) {
            Handed entry = next();
            commands += entry.commands();
            if (entry.entry().bytes >= 3000 * KIB) {
                assertThat(entry.commands()).isEqualTo(1);
            }
            sizes.add(entry.entry().bytes);
            apply(entry);
        }
        // then
        assertThat(sizes).contains(3000 * KIB);
    }

    @Test
    void shouldTellUnknownOnlyOfWhatWasHandedOverWhenLeadershipIsLost() throws Exception {
        // given
        lead(3);
        CompletableFuture<SubmitResult> onItsWay = mark();
        Handed entry = next();
        CompletableFuture<SubmitResult> waiting = mark();
        // when
        proposer.follow();
        entry.end().completeExceptionally(new IllegalStateException("not leader"));
        // then
        assertThat(failure(onItsWay).outcomeUnknown()).isTrue();
        assertThat(failure(waiting).reason()).isEqualTo(SubmitFailed.Reason.NOT_LEADER);
        assertThat(failure(mark()).reason()).isEqualTo(SubmitFailed.Reason.NOT_LEADER);
    }

    @Test
    void shouldNotLetAnEntryOfAnEarlierTermHoldUpTheNext() throws Exception {
        // given
        lead(3);
        mark();
        Handed lost = next();
        proposer.follow();
        // when: leader again, and Ratis has not yet reported how the old entry ended
        lead(4);
        mark();
        Handed fresh = next();
        // then
        assertThat(fresh.term()).isEqualTo(4);
        CompletableFuture<SubmitResult> after = mark();
        lost.end().completeExceptionally(new IllegalStateException("not leader"));
        assertThat(handed).isEmpty();
        apply(fresh);
        apply(next());
        assertThat(after).succeedsWithin(Duration.ofSeconds(40));
    }

    @Test
    void shouldNotEndTheNextTermOnOldNews() throws Exception {
        // given
        lead(3);
        proposer.follow();
        lead(4);
        // when
        proposer.follow(3);
        // then
        mark();
        assertThat(next().term()).isEqualTo(4);
    }

    @Test
    void shouldRefuseAPlanOfAnotherTerm() throws Exception {
        lead(4);
        assertThat(failure(proposer.submit(List.of(new Command.Mark()), 3)).reason())
                .isEqualTo(SubmitFailed.Reason.NOT_LEADER);
        proposer.submit(List.of(new Command.Mark()), 4);
        assertThat(next().term()).isEqualTo(4);
    }

    @Test
    void shouldEndEveryWaitAtTheDeadline() throws Exception {
        // given
        lead(3);
        CompletableFuture<SubmitResult> onItsWay = mark();
        Handed entry = next();
        CompletableFuture<SubmitResult> waiting = mark();
        // when
        nanos.addAndGet(10_001_000_000L);
        proposer.expire();
        // then
        assertThat(failure(onItsWay).outcomeUnknown()).isTrue();
        assertThat(failure(waiting).outcomeUnknown()).isFalse();
        // and the entry may still be applied: no caller is completed twice
        apply(entry);
        assertThat(failure(onItsWay).outcomeUnknown()).isTrue();
    }

    @Test
    void shouldTellUnknownWhenTheLogThrows() throws Exception {
        // given
        Proposer broken = new Proposer(
                LIMITS,
                CountingMachine.CODEC,
                features,
                (entry, content) -> {
                    throw new IllegalStateException("closed");
                },
                nanos::get,
                () -> 7,
                Runnable::run,
                disk,
                this::halt);
        try (broken) {
            broken.start();
            broken.lead(1, ClusterClock.startingAt(0, nanos::get));
            // then
            assertThat(failure(broken.submit(List.of(new Command.Mark()))).outcomeUnknown())
                    .isTrue();
        }
    }

    /** A member of the version before would stop for good at the first such command. */
    @Test
    void shouldKeepACommandOutOfTheLogUntilAllMembersKnowIt() throws Exception {
        // given
        features.explainBy(() -> "n3 runs an older version");
        Proposer upgraded = new Proposer(
                LIMITS, new NewerCodec(), features, this::hand, nanos::get, () -> 7, Runnable::run, disk, this::halt);
        try (upgraded) {
            upgraded.start();
            assertThat(failure(upgraded.submit(List.of(new Command.Sweep(1)))).reason())
                    .as("who does not lead cannot know")
                    .isEqualTo(SubmitFailed.Reason.NOT_LEADER);
            upgraded.lead(1, ClusterClock.startingAt(0, nanos::get));
            // when
            SubmitFailed refused = failure(upgraded.submit(List.of(new Command.Mark(), new Command.Sweep(1))));
            upgraded.submit(List.of(new Command.Mark()));
            // then
            assertThat(refused.reason()).isEqualTo(SubmitFailed.Reason.NOT_UPGRADED);
            assertThat(refused.outcomeUnknown()).isFalse();
            assertThat(refused).hasMessageContaining("feature level 2").hasMessageContaining("n3 runs an older");
            Handed marked = next();
            assertThat(marked.commands()).isOne();
            apply(marked);
            // when
            replicatedLevel.set(2);
            upgraded.submit(List.of(new Command.Mark(), new Command.Sweep(1)));
            // then
            assertThat(next().commands()).isEqualTo(2);
        }
    }

    /** Its thread is gone: the node would lead on and propose nothing. */
    @Test
    void shouldEndTheProcessWhenItsThreadFails() throws Exception {
        // given
        Proposer broken = new Proposer(
                LIMITS,
                CountingMachine.CODEC,
                features,
                this::hand,
                () -> {
                    if (Thread.currentThread().getName().equals("penstock-proposer")) {
                        throw new IllegalStateException("a broken invariant");
                    }
                    return 0;
                },
                () -> 7,
                Runnable::run,
                disk,
                this::halt);
        try (broken) {
            broken.start();
            broken.lead(1, ClusterClock.startingAt(0, nanos::get));
            // when
            broken.submit(List.of(new Command.Mark()));
            // then
            assertThat(halts.poll(40, TimeUnit.SECONDS)).contains("the proposer failed", "a broken invariant");
        }
    }

    /** The loss of the earlier term was not reported: queued commands must not get the new term's stamp. */
    @Test
    void shouldRefuseWhatWaitsFromAnEarlierTerm() throws Exception {
        // given
        lead(3);
        mark();
        next();
        CompletableFuture<SubmitResult> waiting = proposer.submit(List.of(new Command.Mark()), 3);
        // when
        lead(4);
        // then
        assertThat(failure(waiting).reason()).isEqualTo(SubmitFailed.Reason.NOT_LEADER);
    }

    @Test
    void shouldRefuseAnAppendOfAnotherTerm() throws Exception {
        lead(4);
        assertThat(failure(proposer.append(CountingMachine.append(1, 1, 100), 3))
                        .reason())
                .isEqualTo(SubmitFailed.Reason.NOT_LEADER);
        proposer.append(CountingMachine.append(1, 1, 100), 4);
        assertThat(next().term()).isEqualTo(4);
    }

    @Test
    void shouldTakeNoEventsOnAFullDiskButLeasesAndBounds() throws Exception {
        // given
        lead(3);
        freeBytes.set(99);
        disk.look();
        // then
        assertThat(failure(append(1, 100)).reason()).isEqualTo(SubmitFailed.Reason.DISK_FULL);
        CompletableFuture<SubmitResult> lease = mark();
        apply(next());
        assertThat(lease).succeedsWithin(Duration.ofSeconds(40));
        CompletableFuture<SubmitResult> watch = proposer.append(new Command.Mark());
        apply(next());
        assertThat(watch).succeedsWithin(Duration.ofSeconds(40));

        // and when there is space again
        freeBytes.set(1_000);
        disk.look();
        CompletableFuture<SubmitResult> event = append(1, 100);
        apply(next());
        assertThat(event).succeedsWithin(Duration.ofSeconds(40));
    }
}
