package dev.penstock.raft;

import static dev.penstock.storage.model.Feature.LOWEST_SERVED_LEVEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.storage.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderStartTest {
    private final List<Long> served = new ArrayList<>();
    private final List<Proposal> proposals = new ArrayList<>();
    private int level = 1;
    private boolean membersAgree = true;

    private final LeaderStart start =
            new LeaderStart(() -> level, () -> CompletableFuture.completedFuture(membersAgree), new Log(), served::add);

    private record Proposal(List<Command> commands, long term, CompletableFuture<SubmitResult> outcome) {}

    private final class Log implements CommandSubmitter {
        @Override
        public CompletableFuture<SubmitResult> submit(List<Command> commands) {
            return submit(commands, ANY_TERM);
        }

        @Override
        public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
            Proposal proposal = new Proposal(commands, plannedTerm, new CompletableFuture<>());
            proposals.add(proposal);
            return proposal.outcome();
        }

        @Override
        public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
            return submit(commands, plannedTerm);
        }
    }

    @Test
    void shouldServeAtOnceAtTheLowestLevel() {
        level = LOWEST_SERVED_LEVEL;

        start.elected(4);
        assertThat(served).containsExactly(4L);

        start.leading(4);
        assertThat(served).hasSize(1);
        assertThat(proposals).isEmpty();
    }

    @Test
    void shouldServeAfterThePreparationOfItsOwnTermHoweverThatEnds() {
        level = LOWEST_SERVED_LEVEL;
        List<CompletableFuture<?>> preparations = new ArrayList<>();
        start.prepareWith(_ -> {
            preparations.add(new CompletableFuture<>());
            return preparations.getLast();
        });

        start.elected(4);
        start.leading(4);
        start.elected(6);
        start.leading(6);
        preparations.getFirst().complete(null);
        assertThat(preparations).hasSize(2);
        assertThat(served).isEmpty();

        preparations.getLast().completeExceptionally(new IllegalStateException("no clocks"));
        assertThat(served).containsExactly(6L);
    }

    @Test
    void shouldServeOnlyWhenTheRaiseIsApplied() {
        start.elected(4);
        start.leading(4);
        start.leading(4);

        assertThat(served).isEmpty();
        assertThat(proposals).singleElement().satisfies(proposal -> {
            assertThat(proposal.commands()).containsExactly(new Command.RaiseFeatureLevel(LOWEST_SERVED_LEVEL));
            assertThat(proposal.term()).isEqualTo(4);
        });

        level = LOWEST_SERVED_LEVEL;
        start.leading(4);
        assertThat(served).containsExactly(4L);
    }

    @Test
    void shouldProposeWhenTheMembersAgreeAndAgainAfterAFailure() {
        membersAgree = false;
        start.elected(4);
        start.leading(4);
        assertThat(proposals).isEmpty();

        membersAgree = true;
        start.leading(4);
        proposals.get(0).outcome().completeExceptionally(new SubmitFailed(SubmitFailed.Reason.UNKNOWN, "no answer"));
        start.leading(4);

        assertThat(proposals).hasSize(2);
        assertThat(served).isEmpty();
    }

    @Test
    void shouldServeInNoTermThatHasEndedOrWhoseFirstEntryIsNotApplied() {
        start.elected(4);
        level = LOWEST_SERVED_LEVEL;

        start.leading(6);
        start.deposed();
        start.leading(4);

        assertThat(served).isEmpty();
    }
}
