package dev.penstock.broker.features.destinations.postgres.connection;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyIn;

/** Sends rows in the text format of COPY. Its buffer is small, so that Postgres stores some rows while the next are made. For one thread. */
public final class CopyRows {

    private final CopyIn copy;
    private final byte[] buffer = new byte[8 << 10];
    private int length;

    CopyRows(CopyIn copy) {
        this.copy = copy;
    }

    /** @param value Postgres' text in UTF-8, or null for NULL */
    public void field(byte @Nullable [] value, boolean endsRow) throws SQLException {
        if (value == null) {
            write('\\');
            write('N');
        } else {
            for (byte b : value) {
                if (b == '\\' || b == '\t' || b == '\n' || b == '\r') {
                    write('\\');
                    write("\\tnr".charAt("\\\t\n\r".indexOf(b)));
                } else {
                    write(b);
                }
            }
        }
        write(endsRow ? '\n' : '\t');
    }

    private void write(int b) throws SQLException {
        if (length == buffer.length) {
            copy.writeToCopy(buffer, 0, length);
            copy.flushCopy();
            length = 0;
        }
        buffer[length++] = (byte) b;
    }

    /** Sends whole lines, and ends the copy. */
    public void all(List<byte[]> lines) throws SQLException {
        for (byte[] line : lines) {
            copy.writeToCopy(line, 0, line.length);
        }
        copy.endCopy();
    }

    public void end() throws SQLException {
        copy.writeToCopy(buffer, 0, length);
        copy.endCopy();
    }
}
