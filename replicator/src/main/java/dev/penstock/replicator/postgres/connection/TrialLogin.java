package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.storage.model.Failure;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** One login that only shows whether it works. Stateless; it blocks. */
public final class TrialLogin {

    /** The code of a fault after which the server may count a wrong password against the role. */
    public static final String PASSWORD_REFUSED = "password_refused";

    /** Some networks pass the small packets of a login, and lose those that rows fill. This is more than a jumbo frame. */
    private static final String ECHO = "select '" + "x".repeat(10_000) + "'";

    private TrialLogin() {}

    /** Returns nothing if the server has no free connection, because that says nothing about this node. */
    public static Optional<ServerFacts> attempt(PgSettings settings) throws SourceFault {
        try {
            return Optional.of(identify(settings));
        } catch (SourceFault fault) {
            if (!isFull(fault)) {
                throw shortened(fault, settings);
            }
        }
        // The leader may hold the last WAL sender, and an ordinary connection still tests the way and the password.
        try {
            close(PgConnections.trial(settings, false));
        } catch (SourceFault fault) {
            if (!isFull(fault)) {
                throw shortened(fault, settings);
            }
        }
        return Optional.empty();
    }

    private static ServerFacts identify(PgSettings settings) throws SourceFault {
        Connection connection = PgConnections.trial(settings, true);
        try (Statement statement = connection.createStatement()) {
            statement.execute(ECHO);
            return ServerIdentity.identify(settings, connection);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "exchanging 10 kB with it");
        } finally {
            close(connection);
        }
    }

    /** The server would log a connection that ends without a word. */
    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            PgConnections.abort(connection);
        }
    }

    private static boolean isFull(SourceFault fault) {
        return fault.code().equals("too_many_connections");
    }

    /**
     * The usual advice for a refused password is to change the role, which would be wrong while other nodes log in. LDAP and PAM refuse
     * a password with the SQLSTATE of {@code pg_hba.conf}, so only a refusal that names this file is known not to count against the role.
     */
    private static SourceFault shortened(SourceFault fault, PgSettings settings) {
        if (!fault.code().equals("authentication_failed")
                || !(fault.getCause() instanceof SQLException error)
                || String.valueOf(error.getMessage()).contains("pg_hba.conf")) {
            return fault;
        }
        Failure reason = "28P01".equals(error.getSQLState()) && fault.failure().code() != Failure.Code.IAM_TOKEN_REFUSED
                ? Failure.of("Postgres refused the password that it has for role '" + settings.user() + "'")
                : fault.failure();
        return new SourceFault.Retry(PASSWORD_REFUSED, reason, error);
    }
}
