package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.SourceProbe.Health;
import dev.penstock.storage.model.Lsn;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells when later changes wait for a large transaction, because Postgres sends one after the other. Pure; one thread. */
public final class LargeTransactionWatch {

    /** A smaller transaction is read in less than a second. */
    static final long LARGE_CHANGES = 50_000;

    /** The count is rounded down to this, so that the text is not formatted for each change. */
    private static final long COUNTED_CHANGES = 10_000;

    private static final String WAITS = "; later changes of all tables wait for it, which smaller transactions avoid";

    private long begunNanos;
    private String reading = "";
    private HealthWatch.@Nullable Seen last;

    /** The end of the WAL at the last look, if Postgres had written changes to its disk since the look before. */
    private Lsn spilledBefore = Lsn.ZERO;

    public void begin(long nowNanos) {
        begunNanos = nowNanos;
    }

    /** @param changes how many of the transaction have arrived */
    public void arrived(int xid, long changes, long nowNanos) {
        if (changes >= LARGE_CHANGES && changes % COUNTED_CHANGES == 0) {
            reading = String.format(
                    Locale.ROOT,
                    "the source is working through a large transaction (xid %s, %,d changes in %d s so far)%s",
                    Integer.toUnsignedString(xid),
                    changes,
                    TimeUnit.NANOSECONDS.toSeconds(nowNanos - begunNanos),
                    WAITS);
        }
    }

    public void commit() {
        if (!reading.isEmpty()) {
            spilledBefore = Lsn.ZERO;
            reading = "";
        }
    }

    /**
     * Returns a sentence for operators, or an empty text.
     *
     * @param reached LSN up to which the server has sent all changes
     */
    public String note(HealthWatch.@Nullable Seen seen, Lsn reached) {
        if (seen != null && (last == null || last.askedNanos() != seen.askedNanos())) {
            Health now = seen.health();
            boolean spills = last != null
                    && now.sender().works()
                    && now.sender().spilledBytes() > last.health().sender().spilledBytes();
            spilledBefore = spills ? now.walEnd() : Lsn.ZERO;
            last = seen;
        }
        return reading.isEmpty() && spilledBefore.isAfter(reached)
                ? "Postgres is decoding a large transaction on its disk" + WAITS
                : reading;
    }
}
