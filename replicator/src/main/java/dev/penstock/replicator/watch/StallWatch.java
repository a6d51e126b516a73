package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.SourceProbe.WalSender;
import dev.penstock.storage.model.Lsn;
import java.util.concurrent.TimeUnit;

/**
 * Detects a stalled stream: the server writes WAL, and no changes arrive although the connection is open. One thread.
 */
public final class StallWatch {

    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** Possible page header between the end of the last record and what Postgres reports as the end of its WAL. */
    private static final long HEADER_BYTES = 64;

    /** Earlier end of the WAL, which the stream has to reach. */
    private Lsn awaited = Lsn.ZERO;

    private long sinceNanos;

    /**
     * @param walEnd end of the server's WAL
     * @param reached LSN up to which the server has sent all changes
     * @param moving true if changes arrived since the last call, or could not be accepted
     */
    public boolean isStalled(Lsn walEnd, Lsn reached, boolean moving, long nowNanos) {
        if (moving || !isBehind(awaited, reached)) {
            awaited = walEnd;
            sinceNanos = nowNanos;
        }
        return isBehind(awaited, reached) && nowNanos - sinceNanos >= PATIENCE_NANOS;
    }

    public static boolean isBehind(Lsn end, Lsn reached) {
        return end.isAfter(reached) && end.minus(reached) > HEADER_BYTES;
    }

    /** Cause and remedy in one sentence. */
    public static String cause(WalSender sender) {
        String nothing = "Postgres writes WAL, and no change arrives: ";
        if (!sender.missingStandbys().isEmpty()) {
            return nothing
                    + "it holds all of them back until the standbys named in synchronized_standby_slots have them, and"
                    + " no standby reads slot " + String.join(", ", sender.missingStandbys())
                    + ": start that standby, or take the slot out: ALTER SYSTEM SET synchronized_standby_slots = '…';"
                    + " SELECT pg_reload_conf()";
        }
        if (sender.pid() == 0) {
            return nothing + "none of its processes sends them; the connection is opened again soon";
        }
        String process = "its process " + sender.pid();
        if (sender.waitsFor().endsWith("/WaitForStandbyConfirmation")) {
            return nothing + process
                    + " waits for the standbys named in synchronized_standby_slots, which are behind: see"
                    + " SELECT application_name, state, replay_lsn FROM pg_stat_replication";
        }
        return nothing
                + process
                + (sender.works()
                        ? " is decoding, a large transaction or a table that is rewritten for example: they come when it is"
                                + " done"
                        : " waits for " + sender.waitsFor());
    }
}
