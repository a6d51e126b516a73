package dev.penstock.replicator.postgres.connection;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.core.PGStream;
import org.postgresql.core.QueryExecutorBase;
import org.postgresql.core.VisibleBufferedInputStream;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.PSQLState;

/**
 * Checks the size of the next message of a copy stream before the driver reads it. The driver allocates the stated
 * length and has no limit for copy data: one value of 120 MB would end a node, and then the next leader. One thread,
 * that of the connection.
 *
 * <p>The driver exposes neither its stream nor its buffer, so this class reads both from its fields; they are above TLS
 * and GSS, unlike a socket factory. If a newer driver lacks these fields, no stream is opened.
 */
public final class PendingFrame {

    /**
     * Limit of a message that is held in memory: far above the source of one event (16 MiB), since an update with its whole old row has every
     * value twice and nested arrays double their escapes; far below a node's heap.
     */
    public static final int MAX_BYTES = 64 << 20;

    /** Type and length, which includes itself. */
    private static final int HEADER = 1 + Integer.BYTES;

    private static final int PART_BYTES = 64 << 10;

    private final PGStream stream;
    private final VisibleBufferedInputStream input;

    /** What has arrived at the socket, and is not decrypted yet. */
    private final InputStream wire;

    private PendingFrame(PGStream stream) throws IOException {
        this.stream = stream;
        this.input = field(PGStream.class, stream, "pgInput", VisibleBufferedInputStream.class);
        this.wire = TcpSockets.beneath(stream).orElseThrow(EOFException::new).getInputStream();
        // Otherwise the driver does not look again for a second after it has found nothing.
        stream.setMinStreamAvailableCheckDelay(0);
    }

    public static PendingFrame of(Connection connection) throws SQLException {
        try {
            return new PendingFrame(streamOf(connection));
        } catch (IOException e) {
            throw new SQLException("the connection is closed", PSQLState.CONNECTION_FAILURE.getState(), e);
        }
    }

    static PGStream streamOf(Connection connection) throws SQLException {
        Object executor = connection.unwrap(PgConnection.class).getQueryExecutor();
        return field(QueryExecutorBase.class, executor, "pgStream", PGStream.class);
    }

    private static <T> T field(Class<?> owner, Object object, String name, Class<T> type) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            T value = type.cast(field.get(object));
            if (value != null) {
                return value;
            }
            throw new IllegalStateException("expected the driver's " + name + " to be set");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "expected the driver's " + owner.getSimpleName() + " to have a field " + name
                            + ": this version of it is unknown",
                    e);
        }
    }

    /** Waits without a limit until a message has begun to arrive. */
    public void awaitBegin() throws IOException {
        while (true) {
            try {
                if (input.ensureBytes(1)) {
                    return;
                }
                throw new EOFException("the server closed the connection");
            } catch (SocketTimeoutException e) {
                // Between messages there is no deadline.
            }
        }
    }

    /** True if a message has begun to arrive. Waits about a millisecond if a TLS record is incomplete or holds no data. */
    public boolean hasBegun() throws IOException {
        return input.available() > 0 || (wire.available() > 0 && stream.hasMessagePending());
    }

    /**
     * Size of the next copy data if it is above the limit; else 0. Called once it has begun to arrive. A preceding
     * notice would hide it: servers hardly send any here, and the next read finds it.
     */
    public int oversizedLength() throws IOException {
        int length = nextLength();
        return length > MAX_BYTES ? length : 0;
    }

    /** Waits for the next message, and returns its size if it is copy data, or else 0. */
    public int nextLength() throws IOException {
        if (!input.ensureBytes(HEADER)) {
            return 0; // the stream ended: the driver reports it
        }
        ByteBuffer header = ByteBuffer.wrap(input.getBuffer(), input.getIndex(), HEADER);
        if (header.get() != 'd') {
            return 0;
        }
        return header.getInt() - Integer.BYTES;
    }

    /** Returns the content of the next copy data, which has this length. The caller must read all of it. */
    public InputStream content(int length) throws IOException {
        stream.skip(HEADER);
        return new BufferedInputStream(new Content(length), PART_BYTES);
    }

    private final class Content extends InputStream {

        private final byte[] skipped = new byte[PART_BYTES];
        private int left;

        Content(int length) {
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            return read(skipped, 0, 1) < 0 ? -1 : skipped[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int count = Math.min(Math.min(length, PART_BYTES), left);
            stream.receive(into, from, count);
            left -= count;
            return count;
        }

        @Override
        public long skip(long count) throws IOException {
            return Math.max(0, read(skipped, 0, (int) Math.min(count, PART_BYTES)));
        }
    }
}
