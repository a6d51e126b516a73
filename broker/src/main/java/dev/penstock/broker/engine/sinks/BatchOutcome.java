package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.ReadResult;
import dev.penstock.sinks.Outcome;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the outcomes of a batch mean for a sink that follows the log.
 *
 * @param written how many of the first events the destination has; after a failure these are whole transactions
 * @param failedIndex the index of the event that the outcome is about
 * @param outcome the first one that is neither accepted nor deferred, or else the first deferred one, or else the first one
 */
record BatchOutcome(int written, int failedIndex, Outcome outcome) {

    static BatchOutcome of(ReadResult readResult, List<Outcome> outcomes) {
        int accepted = 0;
        while (accepted < outcomes.size() && outcomes.get(accepted).isAccepted()) {
            accepted++;
        }
        if (accepted == outcomes.size()) {
            return new BatchOutcome(accepted, 0, outcomes.get(0));
        }
        int failedIndex = IntStream.range(accepted, outcomes.size())
                .filter(i -> !outcomes.get(i).isAccepted() && !isDeferred(outcomes.get(i)))
                .findFirst()
                .orElse(accepted);
        Outcome outcome = outcomes.get(failedIndex);
        boolean tooLargeAlone = outcome.fault() == Outcome.Fault.BATCH_SIZE
                && readResult.events().size() == 1;
        return new BatchOutcome(
                readResult.sequence().startOfTransaction(accepted),
                failedIndex,
                tooLargeAlone ? Outcome.invalid(outcome.failure()) : outcome);
    }

    private static boolean isDeferred(Outcome outcome) {
        return outcome.fault() == Outcome.Fault.EVENT && !outcome.counts();
    }

    boolean isDeferred() {
        return isDeferred(outcome);
    }

    /** Returns whether the destination works, but does not take the failed event. */
    boolean isRefusal() {
        return outcome.counts() || outcome.fault() == Outcome.Fault.NEEDS_REPAIR;
    }
}
