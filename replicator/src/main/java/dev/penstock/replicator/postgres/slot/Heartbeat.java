package dev.penstock.replicator.postgres.slot;

import dev.penstock.replicator.pgoutput.PgOutputDecoder;
import dev.penstock.replicator.postgres.connection.CopyOutput;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.TcpSocket;
import dev.penstock.storage.model.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends the status updates of a stream, and repeats the last one while the source's thread is busy, because Postgres ends a stream that
 * reports nothing for {@code wal_sender_timeout}. It does so only as long as the source makes progress, which means that it reports, asks
 * for the next message, or reads more of a large one. A repetition confirms nothing new. Thread-safe.
 */
final class Heartbeat {

    /** Standby status update: 'r', written, flushed, applied, clock, reply requested. */
    private static final int STATUS_LENGTH = 1 + 4 * Long.BYTES + 1;

    private static final int BEATS_PER_TIMEOUT = 5;

    /** With the timeout that follows the last beat, the queries and the rendering for one message may take a minute by default. */
    private static final int BEATS_WITHOUT_PROGRESS = 3 * BEATS_PER_TIMEOUT;

    private final CopyOutput output;
    private final TcpSocket socket;
    private final AtomicLong polls = new AtomicLong();

    /** The server ignores 0/0. */
    private Lsn written = Lsn.ZERO;

    private Lsn flushed = Lsn.ZERO;
    private boolean reported;
    private long progressAtLastBeat;
    private long beatsWithoutProgress;

    private Heartbeat(CopyOutput output, TcpSocket socket) {
        this.output = output;
        this.socket = socket;
    }

    /** The heartbeat ends with the replication connection. */
    static Heartbeat start(PgSettings settings, Connection replication) throws SQLException {
        TcpSocket stream = TcpSocket.of(replication);
        Heartbeat heartbeat = new Heartbeat(new CopyOutput(replication), stream);
        stream.repeat(
                "penstock-heartbeat-" + settings.slot(),
                settings.walSenderTimeoutMillis() / BEATS_PER_TIMEOUT,
                heartbeat::beat);
        return heartbeat;
    }

    void polled() {
        polls.incrementAndGet();
    }

    synchronized void report(Lsn written, Lsn flushed, boolean ping) throws IOException {
        this.written = written;
        this.flushed = flushed;
        reported = true;
        send(ping);
    }

    private synchronized void beat() throws IOException {
        long progress = polls.get() + socket.receivedBytes();
        beatsWithoutProgress = reported || progress != progressAtLastBeat ? 0 : beatsWithoutProgress + 1;
        progressAtLastBeat = progress;
        if (!reported && beatsWithoutProgress <= BEATS_WITHOUT_PROGRESS) {
            send(false);
        }
        reported = false;
    }

    private void send(boolean ping) throws IOException {
        output.send(ByteBuffer.allocate(STATUS_LENGTH)
                .put((byte) 'r')
                .putLong(written.value())
                .putLong(flushed.value())
                .putLong(flushed.value())
                .putLong(PgOutputDecoder.postgresMicros(System.currentTimeMillis() * 1000))
                .put((byte) (ping ? 1 : 0))
                .array());
    }
}
