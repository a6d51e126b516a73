package dev.penstock.broker.raft.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.raft.state.CountingMachine;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.ApplyResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that a listener submits for a batch that is about to be proposed. */
class GrantsBehindAppendTest extends OnControlledLog {
    private final Proposer stepped = newProposer();
    private final List<CompletableFuture<SubmitResult>> grants = new ArrayList<>();

    @BeforeEach
    void lead() {
        stepped.lead(3, ClusterClock.startingAt(1_000, nanos::get));
    }

    private void whenAppending(Runnable action) {
        stepped.onAppending(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {}

            @Override
            public void appending(Command.Append append, long term) {
                action.run();
            }
        });
    }

    /** The codec of these tests gives a size to appends only. */
    private void grant(int bytes) {
        grants.add(stepped.submit(List.of(CountingMachine.append(1, 1, bytes))));
    }

    private Handed step() {
        assertThat(stepped.step()).isTrue();
        return handed.remove();
    }

    private CompletableFuture<SubmitResult> append() {
        return stepped.append(CountingMachine.append(1, 1, 10));
    }

    @Test
    void shouldShareTheEntryOfTheAppend() {
        whenAppending(() -> grant(10));
        CompletableFuture<SubmitResult> append = append();

        apply(step());

        assertThat(append).isCompletedWithValue(new SubmitResult(1, List.of(new Reply.Appended(1, 0))));
        assertThat(grants.get(0)).isCompletedWithValue(new SubmitResult(1, List.of(new Reply.Appended(1, 1))));
        assertThat(stepped.step()).isFalse();
        assertThat(stepped.appendBytesInFlight()).isZero();
    }

    @Test
    void shouldFollowInTheNextEntryIfTheyDoNotFit() {
        whenAppending(() -> List.of(400, 400).forEach(kib -> grant(kib * KIB)));
        CompletableFuture<?> unused = append();

        assertThat(step().commands()).isEqualTo(2);
        apply(step());

        assertThat(grants.get(1)).isCompleted();
    }

    @Test
    void shouldNotGetIntoALogThatRefusedTheAppend() throws Exception {
        whenAppending(() -> List.of(400, 400).forEach(kib -> grant(kib * KIB)));
        CompletableFuture<?> unused = append();

        step().end().completeExceptionally(new IllegalStateException("refused"));

        assertThat(stepped.step()).isFalse();
        assertThat(failure(grants.get(0)).outcomeUnknown()).isTrue();
        assertThat(failure(grants.get(1)).reason()).isEqualTo(SubmitFailed.Reason.NOT_LEADER);
    }

    @Test
    void shouldLeaveThoseOfALaterTermOut() {
        whenAppending(() -> {
            stepped.lead(4, ClusterClock.startingAt(1_000, nanos::get));
            grant(10);
        });
        CompletableFuture<?> unused = append();

        Handed old = step();
        old.end().completeExceptionally(new IllegalStateException("refused"));

        assertThat(old.commands()).isOne();
        assertThat(step().term()).isEqualTo(4);
    }
}
