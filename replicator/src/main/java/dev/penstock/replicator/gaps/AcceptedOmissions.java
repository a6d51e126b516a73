package dev.penstock.replicator.gaps;

import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;

/**
 * Decides whether an operator has accepted the changes that Postgres 18 leaves out for lack of a publication. The slot
 * is kept when a gap is accepted, so the server warns of the same changes again. Any other warning is a new gap.
 *
 * @param opened state of the source when the connection was opened
 * @param walEnd end of the server's WAL at that time
 */
public record AcceptedOmissions(SourceState opened, Lsn walEnd) {

    /**
     * @param stored position of the log's last event
     * @param durable the log's bound
     * @param read LSN of the change that the server warned of
     */
    public boolean cover(SourcePosition stored, Lsn durable, Lsn read) {
        boolean justAccepted = opened.epoch() > 1 && opened.bound().equals(opened.consistentPoint());
        // Only a whole transaction counts, because a part would be sent again after each acceptance.
        boolean continued = stored.epoch() == opened.epoch() && durable.isAfter(opened.bound());
        return justAccepted && !continued && walEnd.isAfter(read);
    }
}
