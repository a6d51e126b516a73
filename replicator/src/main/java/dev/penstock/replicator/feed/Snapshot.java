package dev.penstock.replicator.feed;

import java.util.HashSet;
import java.util.Set;

/**
 * Result of {@code pg_current_snapshot()}: the transactions that a query sees. It decides whether a change precedes a
 * read. LSNs cannot: the slot may send a commit before other sessions see it.
 *
 * @param xmin all lower transactions are over
 * @param xmax no transaction from here on is visible
 * @param running unfinished transactions in between
 */
public record Snapshot(long xmin, long xmax, Set<Long> running) {

    private static final long XIDS = 1L << 32;

    public Snapshot {
        running = Set.copyOf(running);
    }

    /** Parses {@code xmin:xmax:xip,xip,…}. */
    public static Snapshot parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("expected a snapshot as xmin:xmax:xip_list, but got '" + text + "'");
        }
        Set<Long> running = new HashSet<>();
        for (String xid : parts[2].split(",", -1)) {
            if (!xid.isEmpty()) {
                running.add(Long.parseLong(xid));
            }
        }
        return new Snapshot(Long.parseLong(parts[0]), Long.parseLong(parts[1]), running);
    }

    /** @param xid transaction id of 32 bits, as in the stream */
    public boolean sees(int xid) {
        long full = full(xid);
        return full < xmax && !running.contains(full);
    }

    /** Returns whether the transaction that wrote a visible row got its id after another one. A frozen row can have any id. */
    public boolean beganAfter(int writer, int other) {
        return full(writer) > full(other) && full(writer) < xmax;
    }

    /** Transaction id with these 32 bits nearest to {@code xmax}: they repeat after four billion transactions. */
    long full(int xid) {
        long sameRound = (xmax & -XIDS) | (xid & (XIDS - 1));
        if (sameRound - xmax > XIDS / 2) {
            return sameRound - XIDS;
        }
        return xmax - sameRound > XIDS / 2 ? sameRound + XIDS : sameRound;
    }
}
