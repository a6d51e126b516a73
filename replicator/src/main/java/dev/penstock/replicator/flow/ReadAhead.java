package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A feed whose reader can look at the messages that follow the present one. It gives them, and a fault among them, in their order later. As long
 * as nobody looks ahead, it holds nothing. One thread.
 */
final class ReadAhead implements ChangeFeed {

    /** The limit of the memory for held messages, which is enough for some 60,000 small changes. */
    private static final long MAX_BYTES = 16 << 20;

    /** What a decoded message takes beside its bytes and its columns. */
    private static final int MESSAGE_BYTES = 200;

    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    /** @param lsn what a keepalive or the warning about a publication names */
    private record Held(
            Arrival arrival, @Nullable PgOutputMessage message, long bytes, long sendMicros, Lsn lsn, boolean asks) {}

    private final ChangeFeed feed;
    private final Queue<Held> held = new ArrayDeque<>();
    private long heldBytes;

    /** Null while the feed itself has the present message. */
    private @Nullable Held present;

    /** Each of these follows the held messages, and nothing is read behind it. */
    private @Nullable SourceFault fault;

    private boolean isMalformed;

    ReadAhead(ChangeFeed feed) {
        this.feed = feed;
    }

    /** Returns the first of the following messages that have arrived. The feed's accessors are void until the next poll. */
    List<PgOutputMessage> next(int count) {
        boolean hasMore = true;
        while (hasMore && held.size() < count) {
            hasMore = take() != null;
        }
        return held.stream()
                .limit(count)
                .map(Held::message)
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Reads on until these transactions have arrived as a whole, or the stream has reached an LSN, as far as the memory and the time allow.
     *
     * @param xid the transaction of the present message
     * @return all following messages
     */
    List<PgOutputMessage> through(Set<Integer> xids, Lsn lsn, int xid, long nanos) {
        Progress progress = new Progress(xids, lsn, xid);
        held.forEach(progress::pass);
        long begunNanos = System.nanoTime();
        while (!progress.isThrough() && hasRoom() && System.nanoTime() - begunNanos < nanos) {
            Held next = take();
            if (next == null) {
                LockSupport.parkNanos(PAUSE_NANOS);
            } else {
                progress.pass(next);
            }
        }
        return next(held.size());
    }

    private static final class Progress {
        private final Set<Integer> awaited;
        private final Lsn end;
        private int xid;

        Progress(Set<Integer> awaited, Lsn end, int xid) {
            this.awaited = new HashSet<>(awaited);
            this.end = end;
            this.xid = xid;
        }

        void pass(Held one) {
            Lsn reached = one.arrival == Arrival.KEEPALIVE ? one.lsn : Lsn.ZERO;
            if (one.message instanceof PgOutputMessage.Begin begin) {
                xid = begin.xid();
            } else if (one.message instanceof PgOutputMessage.Commit commit) {
                awaited.remove(xid);
                reached = commit.endLsn();
            }
            if (!end.isAfter(reached)) {
                awaited.clear();
            }
        }

        boolean isThrough() {
            return awaited.isEmpty();
        }
    }

    private boolean hasRoom() {
        return heldBytes < MAX_BYTES && fault == null && !isMalformed;
    }

    /** Holds one more message, if one has arrived. */
    private @Nullable Held take() {
        try {
            Arrival arrival = hasRoom() ? feed.poll() : Arrival.NOTHING;
            Held next = switch (arrival) {
                case NOTHING -> null;
                case KEEPALIVE -> new Held(arrival, null, MESSAGE_BYTES, 0, feed.walEnd(), feed.replyRequested());
                case UNPUBLISHED -> new Held(arrival, null, MESSAGE_BYTES, 0, feed.unpublishedAt(), false);
                case DATA, OVERSIZED -> data(arrival);
            };
            if (next != null) {
                held.add(next);
                heldBytes += next.bytes;
            }
            return next;
        } catch (SourceFault e) {
            fault = e;
        } catch (MalformedMessageException e) {
            isMalformed = true;
        }
        return null;
    }

    private Held data(Arrival arrival) throws MalformedMessageException {
        PgOutputMessage message = feed.message(arrival == Arrival.OVERSIZED);
        long bytes = arrival == Arrival.OVERSIZED ? MAX_BYTES : feed.bytes().length;
        int columns = message instanceof PgOutputMessage.RowChange change ? change.columnCount() : 0;
        return new Held(arrival, message, MESSAGE_BYTES + bytes + 16L * columns, feed.sendMicros(), Lsn.ZERO, false);
    }

    @Override
    public Arrival poll() throws SourceFault {
        present = held.poll();
        if (present != null) {
            heldBytes -= present.bytes;
            return present.arrival;
        }
        if (fault != null) {
            throw fault;
        }
        // The feed still has the malformed message, which fails again.
        return isMalformed ? Arrival.DATA : feed.poll();
    }

    @Override
    public PgOutputMessage message(boolean isOversized) throws MalformedMessageException {
        return present == null ? feed.message(isOversized) : Objects.requireNonNull(present.message);
    }

    @Override
    public long sendMicros() {
        return present == null ? feed.sendMicros() : present.sendMicros;
    }

    @Override
    public Lsn walEnd() {
        return present == null ? feed.walEnd() : present.lsn;
    }

    @Override
    public Lsn unpublishedAt() {
        return present == null ? feed.unpublishedAt() : present.lsn;
    }

    @Override
    public boolean replyRequested() {
        return present == null ? feed.replyRequested() : present.asks;
    }

    @Override
    public byte[] bytes() {
        return feed.bytes();
    }

    @Override
    public int start() {
        return feed.start();
    }

    @Override
    public int end() {
        return feed.end();
    }

    @Override
    public void onArrival(Runnable arrived) {
        feed.onArrival(arrived);
    }

    @Override
    public void sendStatus(Lsn written, Lsn flushed, boolean ping) throws SourceFault {
        feed.sendStatus(written, flushed, ping);
    }
}
