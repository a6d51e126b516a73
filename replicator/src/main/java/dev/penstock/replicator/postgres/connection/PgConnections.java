package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import javax.net.ssl.SSLSocket;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.core.PGStream;

/**
 * Opens connections to a source, with fixed settings for everything that changes their results. Changes no setting
 * before the session is known to be direct: a pooler would pass it on to the application with these settings.
 */
public final class PgConnections {

    /** Setting that only a session has which was opened with this start-up packet. */
    private static final String MARK = "penstock.session";

    private static final String WHOSE_SESSION =
            "select coalesce(pg_catalog.current_setting('" + MARK + "', true), ''), pg_catalog.pg_backend_pid()";

    /** Time limit of a TCP connection, and of a login. */
    private static final int CONNECT_SECONDS = 10;

    /** Time limit of a catalog query, after which the server counts as lost. */
    private static final int ADMIN_SOCKET_SECONDS = 15;

    /** Above the time limit of a statement. */
    private static final int ROWS_SOCKET_SECONDS = 75;

    /** Time limit of a connection that emits messages, and of their commit. */
    private static final int EMIT_CONNECT_SECONDS = 3;

    private static final int EMIT_SOCKET_SECONDS = 4;

    /** A leader that is cut off from its source waits this long before it hands over. */
    private static final int TRIAL_SECONDS = 4;

    /**
     * Settings for rendered values, so that every node writes the same bytes for a change. Set after connecting,
     * because the driver's own TimeZone (that of the JVM) overrides start-up options.
     */
    private static final String PIN_RENDERING =
            "SET TimeZone='UTC'; SET DateStyle='ISO, MDY'; SET IntervalStyle='postgres';"
                    + " SET bytea_output='hex'; SET extra_float_digits=3; SET lc_monetary='C'; SET xmlbinary='base64';"
                    + " SET quote_all_identifiers=off; SET search_path=''";

    /** The only sign that a server from 18 on leaves changes out. A role may have silenced it, or want every detail. */
    private static final String WARNINGS = "SET client_min_messages='warning'";

    private static final String NO_TIME_LIMITS =
            "SET statement_timeout=0; SET lock_timeout=0; SET idle_in_transaction_session_timeout=0";

    /**
     * Exists from 17 on. It would cut off transactions that take longer to decode, which would be sent again, for ever.
     */
    private static final String NO_TRANSACTION_LIMIT = "SELECT set_config('transaction_timeout', '0', false)"
            + " WHERE current_setting('transaction_timeout', true) IS NOT NULL";

    /**
     * For databases without an encoding, which contain any bytes. A conversion to UTF-8 only checks them, and fails: an
     * invalid value would end the stream for ever. Unconverted, they are rendered with replacement characters.
     */
    private static final String BYTES_AS_THEY_ARE = "SELECT set_config('client_encoding', 'SQL_ASCII', false)"
            + " WHERE current_setting('server_encoding') = 'SQL_ASCII'";

    private PgConnections() {}

    public static Connection admin(PgSettings settings) throws SourceFault {
        Properties properties = properties(settings);
        PGProperty.SOCKET_TIMEOUT.set(properties, ADMIN_SOCKET_SECONDS);
        return open(
                settings,
                properties,
                "connecting",
                "SET statement_timeout='10s'; SET search_path='';"
                        // Some catalog queries precede most transactions, and take longer to plan than to run.
                        + " SET plan_cache_mode=force_generic_plan; SET jit=off;"
                        // Table versions have names of types and the text of defaults.
                        + " SET TimeZone='UTC'; SET IntervalStyle='postgres'; SET bytea_output='hex';"
                        + " SET extra_float_digits=3; SET quote_all_identifiers=off; SET standard_conforming_strings=on");
    }

    /** Connection for rows of tables, written as the stream writes them. */
    public static Connection rows(PgSettings settings) throws SourceFault {
        Properties properties = properties(settings);
        PGProperty.PREFER_QUERY_MODE.set(properties, "extended");
        // The catalog queries are the same for each table, and take longer to plan than to run.
        PGProperty.PREPARE_THRESHOLD.set(properties, 1);
        PGProperty.SOCKET_TIMEOUT.set(properties, ROWS_SOCKET_SECONDS);
        return open(
                settings,
                properties,
                "opening a connection for rows",
                PIN_RENDERING
                        + "; SET plan_cache_mode=force_generic_plan; SET statement_timeout='60s';"
                        // Backfills of other tables wait during that time.
                        + " SET lock_timeout='200ms'; SET jit=off;"
                        + " SET idle_in_transaction_session_timeout='60s'; SET default_transaction_isolation='repeatable read';"
                        // Otherwise rows hidden by a policy would silently be missing.
                        + " SET row_security=off;"
                        // Statements contain the last row's key.
                        + " SET standard_conforming_strings=on");
    }

    /** Connection that emits messages. Requests wait for it, so everything must end within seconds. */
    public static Connection emitting(PgSettings settings) throws SourceFault {
        Properties properties = properties(settings);
        connectWithin(properties, EMIT_CONNECT_SECONDS, settings);
        PGProperty.SOCKET_TIMEOUT.set(properties, EMIT_SOCKET_SECONDS);
        PGProperty.PREPARE_THRESHOLD.set(properties, 1);
        return open(
                settings,
                properties,
                "connecting",
                "SET statement_timeout='3s'; SET search_path='';"
                        // A plan for the values at hand would copy all messages.
                        + " SET plan_cache_mode=force_generic_plan;"
                        // A message reported as sent must survive a crash of the server.
                        + " SELECT set_config('synchronous_commit', 'on', false)"
                        + " WHERE current_setting('synchronous_commit') = 'off'");
    }

    public static Connection replication(PgSettings settings) throws SourceFault {
        Properties properties = properties(settings);
        PGProperty.REPLICATION.set(properties, "database");
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        PGProperty.ALLOW_ENCODING_CHANGES.set(properties, true);
        return open(
                settings,
                properties,
                "opening a replication connection",
                PIN_RENDERING + "; " + WARNINGS + "; " + NO_TIME_LIMITS + "; SET wal_sender_timeout='"
                        + settings.walSenderTimeoutMillis() + "ms'; " + BYTES_AS_THEY_ARE);
    }

    /** Connection of a {@link TrialLogin}. Each wait is limited and not the whole login, which takes long from afar or on a busy node. */
    static Connection trial(PgSettings settings, boolean replicates) throws SourceFault {
        Properties properties = properties(settings);
        connectWithin(properties, TRIAL_SECONDS, settings);
        PGProperty.LOGIN_TIMEOUT.set(properties, 0);
        PGProperty.SOCKET_TIMEOUT.set(properties, TRIAL_SECONDS);
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        if (replicates) {
            PGProperty.REPLICATION.set(properties, "database");
        }
        return open(settings, properties, "logging in", "SET search_path=''");
    }

    private static Connection open(PgSettings settings, Properties properties, String doing, String setUp)
            throws SourceFault {
        String mark = UUID.randomUUID().toString().replace("-", "");
        // The driver takes a server with read-only transactions, possibly the role's default, for a standby.
        PGProperty.OPTIONS.set(properties, "-c " + MARK + "=" + mark + " -c default_transaction_read_only=off");
        Connection connection = null;
        try {
            connection = new Driver().connect(settings.jdbcUrl(), properties);
            if (connection == null) {
                throw new SourceFault.Retry(
                        "unreachable",
                        "expected a URL such as jdbc:postgresql://host:5432/database, but got " + settings.jdbcUrl());
            }
            try (Statement statement = connection.createStatement()) {
                if (!isDirect(connection, statement, mark)) {
                    abort(connection);
                    throw SqlFaults.pooler(settings, Failure.of("it shares its sessions among clients"));
                }
                statement.execute(setUp + "; SET idle_session_timeout=" + SessionLease.millis(settings) + "; "
                        + NO_TRANSACTION_LIMIT);
            }
            // A replication connection is idle only for moments, before its stream begins.
            if (!PGProperty.REPLICATION.isPresent(properties)) {
                SessionLease.keep(connection, settings);
            }
            return connection;
        } catch (SQLException e) {
            if (connection != null) {
                abort(connection);
            }
            throw SqlFaults.of(e, settings, doing);
        }
    }

    /**
     * True for a direct connection. Poolers drop unknown start-up settings, and report process ids of their own.
     * Neither alone is a proof: a proxy with a session per connection may do either.
     */
    private static boolean isDirect(Connection connection, Statement statement, String mark) throws SQLException {
        try (ResultSet row = statement.executeQuery(WHOSE_SESSION)) {
            row.next();
            return row.getString(1).equals(mark)
                    || row.getInt(2) == connection.unwrap(PGConnection.class).getBackendPID();
        }
    }

    /**
     * Returns the protocol, such as TLSv1.3, or an empty text if the connection is not encrypted. It looks at our end, because behind a proxy
     * {@code pg_stat_ssl} describes the connection of that proxy.
     */
    public static String encryption(Connection connection) throws SQLException {
        PGStream stream = PendingFrame.streamOf(connection);
        if (stream.getSocket() instanceof SSLSocket socket) {
            return socket.getSession().getProtocol();
        }
        return stream.isGssEncrypted() ? "GSSAPI" : "";
    }

    /** Closes the socket without notice to the server. From any thread. */
    public static void abort(Connection connection) {
        try {
            Optional<TcpSocket> socket = TcpSockets.beneath(PendingFrame.streamOf(connection));
            if (socket.isPresent()) {
                socket.get().close();
            }
            connection.abort(Runnable::run);
        } catch (SQLException | IOException e) {
            // It is closed already.
            org.slf4j.LoggerFactory.getLogger(PgConnections.class).debug("a connection could not be aborted", e);
        }
    }

    private static Properties properties(PgSettings settings) throws SourceFault {
        Properties properties = new Properties();
        PGProperty.USER.set(properties, settings.user());
        PGProperty.PASSWORD.set(properties, password(settings));
        PGProperty.APPLICATION_NAME.set(properties, settings.applicationName());
        connectWithin(properties, CONNECT_SECONDS, settings);
        PGProperty.TARGET_SERVER_TYPE.set(properties, settings.serverType());
        // By default the driver skips a former standby for 10 s, though it may have been promoted.
        PGProperty.HOST_RECHECK_SECONDS.set(properties, 0);
        PGProperty.SOCKET_FACTORY.set(properties, TcpSockets.class.getName());
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        PGProperty.SOCKET_TIMEOUT.set(properties, 0);
        // Otherwise the driver omits "replication" from the start-up packet, and sends its own settings by SET.
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "14");
        return properties;
    }

    /** Divides the time among several hosts, so that a silent one leaves time for the others. */
    private static void connectWithin(Properties properties, int seconds, PgSettings settings) {
        int hosts = settings.jdbcUrl().replaceFirst("\\?.*", "").split(",", -1).length;
        PGProperty.CONNECT_TIMEOUT.set(properties, Math.max(1, seconds / hosts));
        PGProperty.LOGIN_TIMEOUT.set(properties, seconds);
    }

    /** Reads the password, perhaps from a file that is missing. */
    private static String password(PgSettings settings) throws SourceFault {
        try {
            return settings.password().get();
        } catch (ClusterPaused e) {
            throw new SourceFault.Retry("cluster_paused", ClusterPaused.MESSAGE, e);
        } catch (RuntimeException e) {
            throw new SourceFault.Retry(
                    "password_unreadable",
                    "the password of role '" + settings.user() + "' cannot be read: " + e.getMessage(),
                    e);
        }
    }
}
