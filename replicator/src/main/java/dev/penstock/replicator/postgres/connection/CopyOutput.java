package dev.penstock.replicator.postgres.connection;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.core.PGStream;

/**
 * Writes to a copy stream while another thread reads from it. The driver cannot do that, because it holds its lock until a message has
 * arrived whole. Nothing else may write to the connection. One thread at a time.
 */
public final class CopyOutput {

    private final PGStream stream;

    public CopyOutput(Connection connection) throws SQLException {
        this.stream = PendingFrame.streamOf(connection);
    }

    public void send(byte[] data) throws IOException {
        stream.sendChar('d');
        stream.sendInteger4(Integer.BYTES + data.length);
        stream.send(data);
        stream.flush();
    }
}
