package dev.penstock.replicator.toast;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.penstock.replicator.feed.ChangeFeed.Arrival;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputDecoder;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.model.Lsn;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A queue of the stream's messages. Its first and its last ones are in memory, and those between them in a temporary file without a name,
 * which is used as a ring. If the file cannot be written, the queue is merely shorter. One thread.
 */
final class HeldMessages implements AutoCloseable {

    /** The limit of the memory for the first messages, which is enough for some 60,000 small changes. */
    private static final long MAX_BYTES = 16 << 20;

    private static final long CHUNK_BYTES = 1 << 20;
    private static final List<Arrival> ARRIVALS = List.of(Arrival.values());

    /** What a decoded message takes beside its bytes and its columns. */
    private static final int MESSAGE_BYTES = 200;

    /** The arrival, the time, the LSN, the request for a reply, and the length. */
    private static final int HEADER_BYTES = 1 + 8 + 8 + 1 + 4;

    /**
     * @param place counts the arrivals of a connection
     * @param raw the bytes of a message that is not oversized
     * @param lsn what a keepalive or the warning about a publication names
     */
    record Held(
            long place,
            Arrival arrival,
            @Nullable PgOutputMessage message,
            ByteBuffer raw,
            long sendMicros,
            Lsn lsn,
            boolean asks) {

        long bytes() {
            int columns = message instanceof PgOutputMessage.RowChange change ? change.columnCount() : 0;
            return MESSAGE_BYTES + (arrival == Arrival.OVERSIZED ? MAX_BYTES : raw.capacity()) + 16L * columns;
        }
    }

    /** Returns false when it has enough. */
    interface Reader {
        boolean read(Held message) throws SourceFault;
    }

    private record Chunk(long offset, int bytes, long firstPlace, int count) {}

    private final long fileBytes;
    private final Deque<Held> head = new ArrayDeque<>();
    private final Queue<Chunk> chunks = new ArrayDeque<>();
    private final List<Held> tail = new ArrayList<>();
    private long headBytes;
    private long tailBytes;
    private @Nullable FileChannel file;
    private long fileEnd;
    private boolean isUnwritable;

    HeldMessages(long fileBytes) {
        this.fileBytes = fileBytes;
    }

    /** Returns whether the next message would be among the {@link #first}. */
    boolean hasRoomInMemory() {
        return headBytes < MAX_BYTES && chunks.isEmpty() && tail.isEmpty();
    }

    /** Makes room for another message if it can. */
    boolean makeRoom() {
        return tailBytes < CHUNK_BYTES || writeTail();
    }

    void add(Held one) {
        if (hasRoomInMemory()) {
            addToHead(one);
        } else {
            tail.add(one);
            tailBytes += one.bytes();
        }
    }

    private void addToHead(Held one) {
        head.add(one);
        headBytes += one.bytes();
    }

    /** Returns the messages at the start that are in memory. */
    Collection<Held> first() {
        return head;
    }

    @Nullable
    Held poll() throws SourceFault {
        Held next = head.poll();
        if (next != null) {
            headBytes -= next.bytes();
            refill();
        }
        return next;
    }

    private void refill() throws SourceFault {
        while (headBytes < MAX_BYTES && !chunks.isEmpty()) {
            read(chunks.remove()).forEach(this::addToHead);
        }
        if (headBytes < MAX_BYTES && chunks.isEmpty()) {
            tail.forEach(this::addToHead);
            clearTail();
            close();
        }
    }

    /** Shows the messages from a place on, until the reader returns false. Returns false in that case. */
    boolean showFrom(long place, Reader reader) throws SourceFault {
        List<Held> ofHead =
                head.reversed().stream().takeWhile(one -> one.place >= place).toList();
        if (!show(ofHead.reversed(), place, reader)) {
            return false;
        }
        for (Chunk chunk : chunks) {
            if (chunk.firstPlace + chunk.count > place && !show(read(chunk), place, reader)) {
                return false;
            }
        }
        return show(tail, place, reader);
    }

    private static boolean show(Collection<Held> messages, long place, Reader reader) throws SourceFault {
        for (Held one : messages) {
            if (one.place >= place && !reader.read(one)) {
                return false;
            }
        }
        return true;
    }

    private boolean writeTail() {
        // An oversized message has no bytes, so it stays in memory. It fills a chunk alone, so it is the last one.
        if (isUnwritable || tail.getLast().arrival == Arrival.OVERSIZED) {
            return false;
        }
        int bytes = tail.stream()
                .mapToInt(one -> HEADER_BYTES + one.raw.remaining())
                .sum();
        long offset = freeOffset(bytes);
        if (offset < 0) {
            return false;
        }
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (Held one : tail) {
            out.put((byte) ARRIVALS.indexOf(one.arrival))
                    .putLong(one.sendMicros)
                    .putLong(one.lsn.value());
            out.put((byte) (one.asks ? 1 : 0)).putInt(one.raw.remaining()).put(one.raw.duplicate());
        }
        try {
            if (file == null) {
                file = FileChannel.open(Files.createTempFile("penstock-stream", ""), READ, WRITE, DELETE_ON_CLOSE);
            }
            out.flip();
            while (out.hasRemaining()) {
                file.write(out, offset + out.position());
            }
        } catch (IOException full) {
            isUnwritable = true;
            return false;
        }
        chunks.add(new Chunk(offset, bytes, tail.getFirst().place, tail.size()));
        fileEnd = offset + bytes;
        clearTail();
        return true;
    }

    /** Returns -1 if the ring is full. */
    private long freeOffset(int bytes) {
        if (chunks.isEmpty()) {
            return 0;
        }
        long start = chunks.element().offset;
        if (fileEnd <= start) {
            return fileEnd + bytes <= start ? fileEnd : -1;
        }
        if (fileEnd + bytes <= fileBytes) {
            return fileEnd;
        }
        return bytes <= start ? 0 : -1;
    }

    private void clearTail() {
        tail.clear();
        tailBytes = 0;
    }

    private List<Held> read(Chunk chunk) throws SourceFault {
        try {
            ByteBuffer in = ByteBuffer.allocate(chunk.bytes);
            while (in.hasRemaining()) {
                if (Objects.requireNonNull(file).read(in, chunk.offset + in.position()) < 0) {
                    throw new EOFException();
                }
            }
            in.flip();
            List<Held> messages = new ArrayList<>(chunk.count);
            while (in.hasRemaining()) {
                messages.add(decoded(chunk.firstPlace + messages.size(), in));
            }
            return messages;
        } catch (IOException | MalformedMessageException e) {
            throw new SourceFault.Retry("connection_lost", "the temporary file with the stream cannot be read", e);
        }
    }

    private static Held decoded(long place, ByteBuffer in) throws MalformedMessageException {
        Arrival arrival = ARRIVALS.get(in.get());
        long sendMicros = in.getLong();
        Lsn lsn = new Lsn(in.getLong());
        boolean asks = in.get() != 0;
        byte[] raw = new byte[in.getInt()];
        in.get(raw);
        PgOutputMessage message = arrival == Arrival.DATA ? PgOutputDecoder.decode(raw, 0, raw.length) : null;
        return new Held(place, arrival, message, ByteBuffer.wrap(raw), sendMicros, lsn, asks);
    }

    /** Frees the file. */
    @Override
    public void close() {
        isUnwritable = false;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException ignored) {
            // Nothing in it is needed any more.
        }
        file = null;
    }
}
