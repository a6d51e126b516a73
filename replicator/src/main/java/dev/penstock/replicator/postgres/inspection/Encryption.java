package dev.penstock.replicator.postgres.inspection;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.net.ssl.SSLSocket;
import org.postgresql.core.PGStream;
import org.postgresql.core.QueryExecutorBase;
import org.postgresql.jdbc.PgConnection;

/** Looks at our end of a connection, because behind a proxy {@code pg_stat_ssl} describes the connection of that proxy. Stateless. */
final class Encryption {

    private Encryption() {}

    /** Returns the protocol, such as TLSv1.3, or an empty text if the connection is not encrypted. */
    static String of(Connection connection) throws SQLException {
        PGStream stream = stream(connection);
        if (stream.getSocket() instanceof SSLSocket socket) {
            return socket.getSession().getProtocol();
        }
        return stream.isGssEncrypted() ? "GSSAPI" : "";
    }

    /** The driver has no method that returns its stream or its socket. */
    private static PGStream stream(Connection connection) throws SQLException {
        try {
            Field field = QueryExecutorBase.class.getDeclaredField("pgStream");
            field.setAccessible(true);
            return (PGStream) Objects.requireNonNull(
                    field.get(connection.unwrap(PgConnection.class).getQueryExecutor()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "expected the driver to have a field pgStream: this version of it is unknown", e);
        }
    }
}
