package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.storage.model.Lsn;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A feed whose reader can look at the messages that follow the present one. It gives them, and a fault among them, in their order later. As long
 * as nobody looks ahead, it holds nothing. One thread.
 */
public final class ReadAhead implements ChangeFeed, AutoCloseable {

    private static final long FILE_BYTES = 512 << 20;
    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    private final ChangeFeed feed;
    private final HeldMessages held = new HeldMessages(FILE_BYTES);

    /** The number of arrivals that the feed has given. */
    private long arrivals;

    private Lsn written = Lsn.ZERO;
    private Lsn flushed = Lsn.ZERO;

    /** The place of the present message. */
    private long place;

    /** Null while the feed itself has the present message. */
    private @Nullable Held present;

    /** Each of these follows the held messages, and nothing is read behind it. */
    private @Nullable SourceFault fault;

    private boolean isMalformed;

    private Consumer<PgOutputMessage.RowChange> observer = _ -> {};

    public ReadAhead(ChangeFeed feed) {
        this.feed = feed;
    }

    /** Sets who is shown each change of a row when it is the present message. */
    void onChange(Consumer<PgOutputMessage.RowChange> observer) {
        this.observer = observer;
    }

    long place() {
        return place;
    }

    /** Holds the messages that have arrived, up to this many. The feed's accessors are void until the next poll. */
    void holdArrived(int count) {
        boolean hasMore = true;
        while (hasMore && held.first().size() < count) {
            hasMore = held.hasRoomInMemory() && take() != null;
        }
    }

    /** Returns a view of the first of the following messages that have arrived. It is valid until the next call of this feed. */
    Iterable<Held> next(int count) {
        holdArrived(count);
        return () -> held.first().stream().limit(count).iterator();
    }

    /**
     * Shows the following messages from a place on, and those that arrive within a time, as long as the reader returns true.
     *
     * @return true if the time is over, and false if the reader has enough or no more can be held
     */
    boolean show(long from, HeldMessages.Reader reader, long nanos) throws SourceFault {
        if (from <= arrivals && !held.showFrom(from, reader)) {
            return false;
        }
        long begunNanos = System.nanoTime();
        while (System.nanoTime() - begunNanos < nanos) {
            if (hasEnded() || !held.makeRoom()) {
                return false;
            }
            Held next = take();
            if (next == null) {
                LockSupport.parkNanos(PAUSE_NANOS);
            } else if (!reader.read(next)) {
                return false;
            }
        }
        return true;
    }

    /** Repeats the last status, so that the server says how far it is. */
    void ping() throws SourceFault {
        feed.sendStatus(written, flushed, true);
    }

    private boolean hasEnded() {
        return fault != null || isMalformed;
    }

    /** Holds one more message, if one has arrived. */
    private @Nullable Held take() {
        try {
            Arrival arrival = hasEnded() ? Arrival.NOTHING : feed.poll();
            long at = arrivals + 1;
            Held next = switch (arrival) {
                case NOTHING -> null;
                case KEEPALIVE -> new Held(at, arrival, null, NO_BYTES, 0, feed.walEnd(), feed.replyRequested());
                case UNPUBLISHED -> new Held(at, arrival, null, NO_BYTES, 0, feed.unpublishedAt(), false);
                case OVERSIZED ->
                    new Held(at, arrival, feed.message(true), NO_BYTES, feed.sendMicros(), Lsn.ZERO, false);
                case DATA -> new Held(at, arrival, feed.message(false), raw(), feed.sendMicros(), Lsn.ZERO, false);
            };
            if (next != null) {
                held.add(next);
                arrivals = at;
            }
            return next;
        } catch (SourceFault e) {
            fault = e;
        } catch (MalformedMessageException e) {
            isMalformed = true;
        }
        return null;
    }

    private ByteBuffer raw() {
        return ByteBuffer.wrap(feed.bytes(), feed.start(), feed.end() - feed.start());
    }

    @Override
    public Arrival poll() throws SourceFault {
        present = held.poll();
        if (present != null) {
            place = present.place();
            return present.arrival();
        }
        if (fault != null) {
            throw fault;
        }
        // The feed still has the malformed message, which fails again.
        Arrival arrival = isMalformed ? Arrival.DATA : feed.poll();
        if (arrival != Arrival.NOTHING) {
            place = ++arrivals;
        }
        return arrival;
    }

    @Override
    public void close() {
        held.close();
    }

    @Override
    public PgOutputMessage message(boolean isOversized) throws MalformedMessageException {
        PgOutputMessage message =
                present == null ? feed.message(isOversized) : Objects.requireNonNull(present.message());
        if (message instanceof PgOutputMessage.RowChange change) {
            observer.accept(change);
        }
        return message;
    }

    @Override
    public long sendMicros() {
        return present == null ? feed.sendMicros() : present.sendMicros();
    }

    @Override
    public Lsn walEnd() {
        return present == null ? feed.walEnd() : present.lsn();
    }

    @Override
    public Lsn unpublishedAt() {
        return present == null ? feed.unpublishedAt() : present.lsn();
    }

    @Override
    public boolean replyRequested() {
        return present == null ? feed.replyRequested() : present.asks();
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
        this.written = written;
        this.flushed = flushed;
        feed.sendStatus(written, flushed, ping);
    }
}
