package dev.penstock.replicator.feed;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a snapshot of some tables can be trusted beside their stream, for backfills, copies, documents and timers. That is so if the
 * stream will still bring each change that the snapshot lacks. Two kinds of transaction break this rule, so a read waits for them:
 *
 * <ul>
 *   <li>The reader has been {@linkplain #delivered delivered} a commit that queries do not see yet, as when it waits for a standby.
 *   <li>A transaction was among the tables' {@link Writers} when the reader began. It may have been delivered earlier, or have written before
 *       its table was published, which Postgres need not send.
 * </ul>
 *
 * <p>It does no IO. Any thread may report deliveries, and one at a time reads.
 */
public final class SnapshotGate {
    /** The code of the fault of a read that has to {@linkplain #waiting wait}. */
    public static final String CLOSED = "snapshot_too_old";

    /** Beyond this many unseen commits the gate {@linkplain #restart restarts}, which finds them among the writers. */
    static final int MAX_UNSEEN = 1 << 14;

    /** Without a standby a commit is visible a moment after it is sent, so a writer that is still there after this time had not committed. */
    private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SHORTEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Snapshots have been refused because of this transaction, from one time to another. */
    public record Wait(int xid, long sinceNanos, long lastNanos) {
        public long waitedNanos() {
            return lastNanos - sinceNanos;
        }

        /** Returns the pause before the next snapshot. */
        public long restNanos() {
            return Math.min(LONGEST_REST_NANOS, SHORTEST_REST_NANOS + waitedNanos() / 2);
        }

        /** Returns that pause, or fails with {@link #CLOSED} if the read has waited longer than this. */
        public long restNanosWithin(long limitNanos) throws SourceFault {
            if (waitedNanos() > limitNanos) {
                throw new SourceFault.Retry(CLOSED, reason());
            }
            return restNanos();
        }

        public String reason() {
            return """
                    waits for transaction %1$s, which is not visible yet because it is open, prepared or waiting for a synchronous standby; \
                    SELECT * FROM pg_stat_activity WHERE backend_xid = '%1$s' shows it, or else pg_prepared_xacts""".formatted(Integer.toUnsignedString(xid));
        }
    }

    /** What is known since the last restart. */
    private static final class Period {
        /** Until the first read no delivery is kept, because that read finds the unseen ones among the writers. */
        boolean hasBegun;

        /** The first {@link #count} are the delivered transactions that no snapshot has seen. */
        int[] unseen = {};

        int count;

        /** Null until the writers have been listed. */
        @Nullable
        List<Integer> awaited;

        String catalog = "";
        OptionalLong streamedSinceNanos = OptionalLong.empty();

        void add(int xid) {
            if (count == 0 || unseen[count - 1] != xid) {
                unseen = count < unseen.length ? unseen : Arrays.copyOf(unseen, Math.min(MAX_UNSEEN, 2 * count + 16));
                unseen[count++] = xid;
            }
        }

        void seenBy(Snapshot snapshot) {
            unseen = Arrays.stream(unseen, 0, count)
                    .filter(xid -> !snapshot.sees(xid))
                    .toArray();
            count = unseen.length;
        }
    }

    private Period period = new Period();
    private Optional<Wait> waiting = Optional.empty();

    /** Returns a gate that does not wait for the present writers, for a reader that has done so and missed no event since, or that only samples rows. */
    public static SnapshotGate resumed() {
        SnapshotGate gate = new SnapshotGate();
        gate.period.hasBegun = true;
        gate.period.awaited = List.of();
        return gate;
    }

    public static boolean hasRefused(Throwable failure) {
        return failure instanceof SourceFault fault && fault.code().equals(CLOSED);
    }

    /** Makes later reads wait for the writers again, because the reader has skipped events or more rows may be published. */
    public synchronized void restart() {
        period = new Period();
    }

    /** Notes that the reader has passed a change of one of the tables. */
    public synchronized void delivered(int xid) {
        if (period.count == MAX_UNSEEN) {
            restart();
        } else if (period.hasBegun) {
            period.add(xid);
        }
    }

    /** Returns the check of a read, which itself has to make up for the changes that are delivered from now on. */
    public synchronized Check nextRead() {
        period.hasBegun = true;
        return new Check(period);
    }

    /** Is present if the last snapshot was refused. */
    public synchronized Optional<Wait> waiting() {
        return waiting;
    }

    /** Judges the snapshots that one read tries. */
    public final class Check {
        private final Period known;
        private final int[] delivered;

        private Check(Period known) {
            this.known = known;
            this.delivered = Arrays.copyOf(known.unseen, known.count);
        }

        /** Returns whether the read has to list the writers before it takes its snapshot. */
        public boolean needsWriters() {
            return known.awaited == null || !known.awaited.isEmpty();
        }

        /** Later lists only tell which of the first writers have ended, so a busy table cannot keep the gate closed. */
        public void found(Writers writers, long nowNanos) {
            List<Integer> earlier = writers.catalog().equals(known.catalog) ? known.awaited : null;
            long sinceNanos = earlier == null ? nowNanos : known.streamedSinceNanos.orElse(nowNanos);
            known.catalog = writers.catalog();
            known.streamedSinceNanos = writers.areStreamed() ? OptionalLong.of(sinceNanos) : OptionalLong.empty();
            known.awaited = writers.areStreamed() && nowNanos - sinceNanos >= COMMIT_NANOS
                    ? List.of()
                    : writers.xids().stream()
                            .filter(xid -> earlier == null || earlier.contains(xid))
                            .toList();
        }

        /** Returns false if the writers have to be listed again, because the snapshot's catalog may publish more than theirs. */
        public boolean keepsWritersFor(String catalog) {
            if (!known.catalog.isEmpty() && !known.catalog.equals(catalog)) {
                known.awaited = null;
            }
            return known.awaited != null;
        }

        /** Returns nothing if the snapshot can be trusted. */
        public Optional<Wait> judge(Snapshot snapshot, long nowNanos) {
            List<Integer> awaited = Objects.requireNonNull(known.awaited, "expected the writers before a snapshot");
            Optional<Integer> first = Stream.concat(
                            awaited.stream(),
                            Arrays.stream(delivered)
                                    .filter(xid -> !snapshot.sees(xid))
                                    .boxed())
                    .findFirst();
            synchronized (SnapshotGate.this) {
                known.seenBy(snapshot);
                waiting = first.map(xid -> new Wait(
                        xid,
                        waiting.filter(last -> last.xid == xid)
                                .map(Wait::sinceNanos)
                                .orElse(nowNanos),
                        nowNanos));
                return waiting;
            }
        }
    }
}
