package dev.penstock.replicator.postgres.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.TransactionState;

/**
 * Lets Postgres end a session whose connection or node was lost without notice, because it would count against the role's limit for hours.
 * Each session has an {@code idle_session_timeout}, and a quiet connection renews it with an empty statement. That runs on a thread of its
 * own, and the driver makes it wait for the statements and copies of the connection's owner.
 */
final class SessionLease {

    /** A connection is renewed after a whole interval without a response, so after a third of the lease at the latest. */
    private static final int CHECKS_PER_LEASE = 6;

    private final BaseConnection connection;
    private final TcpSocket socket;
    private long bytesAtLastCheck;

    private SessionLease(Connection connection) throws SQLException {
        this.connection = connection.unwrap(BaseConnection.class);
        this.socket = TcpSocket.of(connection);
    }

    /** An interruption that the stream survives must not end the other sessions. */
    static long millis(PgSettings settings) {
        return 2 * settings.walSenderTimeoutMillis();
    }

    /** Renews the lease until the connection is closed. */
    static void keep(Connection connection, PgSettings settings) throws SQLException {
        SessionLease lease = new SessionLease(connection);
        lease.socket.repeat("penstock-session-" + settings.slot(), millis(settings) / CHECKS_PER_LEASE, lease::check);
    }

    /** An open transaction has a limit of its own, which must not be renewed because it holds locks. */
    private void check() throws SQLException {
        // This waits for a running statement, whose response then counts.
        boolean idle = connection.getTransactionState() == TransactionState.IDLE;
        long before = bytesAtLastCheck;
        bytesAtLastCheck = socket.receivedBytes();
        if (idle && bytesAtLastCheck == before) {
            // Connection.isValid would change the timeout of the owner's reads.
            try (Statement statement = connection.createStatement()) {
                statement.unwrap(BaseStatement.class).executeWithFlags("", QueryExecutor.QUERY_SUPPRESS_BEGIN);
            }
        }
    }
}
