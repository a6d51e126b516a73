package dev.penstock.broker.features.members;

import dev.penstock.base.ports.Refused;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Gives the leadership to the member that an operator has named. Blocks the calling thread.
 *
 * @param rules asks the members how they are, and throws {@link Refused} if this node does not lead
 * @param handOver hands the leadership to one of these nodes
 * @param leader the node that this one knows as the leader
 */
record LeaderTransfer(
        String nodeId,
        Supplier<ChangeRules> rules,
        Consumer<Set<String>> handOver,
        Supplier<Optional<String>> leader,
        Poller poller) {

    /** A member that has just come back, or that is slow to answer once, gets a few seconds to be in step. */
    void to(String id) {
        ChangeRules seen = poller.until(
                ChangeSteps.SETTLE_MILLIS,
                rules,
                now -> id.equals(nodeId)
                        || now.find(id).isEmpty()
                        || now.inStep().contains(id));
        if (!id.equals(nodeId)) {
            seen.checkTransfer(id);
            handOver.accept(Set.of(id));
            poller.until(ChangeSteps.SETTLE_MILLIS, leader, Optional.of(id)::equals);
        }
    }
}
