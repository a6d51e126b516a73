package dev.penstock.replicator.gaps;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.storage.model.Failure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Confirms an apparent gap. A gap stops the source until an operator acts, so it takes two consecutive connections to
 * the primary: during a fail-over an address may lead to other servers for a while. One thread.
 */
public final class GapProof {

    /** Code of the gap at the last connection; empty if it had none. */
    private String suspected = "";

    /**
     * @param server server with the gap; null if it was not identified
     * @param knownTimeline last timeline in the log
     * @param streamed true for a gap found in the stream: the server has received a confirmation since, and may not
     *     show the gap again
     * @param accepted true if an operator waits to accept the gap
     * @return reason to check again; empty if the gap is proven
     */
    public Optional<SourceFault> doubt(
            SourceFault.Gap gap, @Nullable ServerFacts server, int knownTimeline, boolean streamed, boolean accepted) {
        if (server != null && server.standby()) {
            return Optional.of(new SourceFault.Retry(
                    "standby",
                    Failure.of("the server is a standby, and proves nothing by what it lacks")
                            .citing(gap.failure())
                            .then(": the source goes on when its URL leads to the primary")));
        }
        if (accepted) {
            return Optional.empty();
        }
        if (server != null && server.timeline() < knownTimeline) {
            return Optional.of(new SourceFault.Retry(
                    "former_primary",
                    Failure.of("the server is on timeline " + server.timeline()
                                    + ", and the log has changes of timeline " + knownTimeline
                                    + ": it was the primary before a fail-over, or is an older copy")
                            .citing(gap.failure())
                            .then(". Lead the URL to the primary; if this is the one from now on, accept"
                                    + " the gap")));
        }
        if (!streamed && !gap.code().equals(suspected)) {
            suspected = gap.code();
            return Optional.of(gap);
        }
        return Optional.empty();
    }

    /** Forgets the suspicion after a good connection. */
    public void clear() {
        suspected = "";
    }
}
