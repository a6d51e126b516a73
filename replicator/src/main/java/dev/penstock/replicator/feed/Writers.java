package dev.penstock.replicator.feed;

import java.util.List;

/**
 * The transactions that have written to some tables and are not visible yet. They may be open, prepared, or committed and waiting for a standby.
 *
 * @param xids the oldest first
 * @param areStreamed whether the slot is known to send all their changes, and no commit waits for a standby
 * @param catalog a digest of the tables and of their publication, from just before the transactions were listed
 */
public record Writers(List<Integer> xids, boolean areStreamed, String catalog) {
    public Writers {
        xids = List.copyOf(xids);
    }
}
