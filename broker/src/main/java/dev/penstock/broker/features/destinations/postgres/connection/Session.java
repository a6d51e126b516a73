package dev.penstock.broker.features.destinations.postgres.connection;

import dev.penstock.broker.features.destinations.postgres.connection.PostgresSettings.Option;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to the destination. Each transaction makes its own settings, so the connection may lead through a pooler.
 * Only the sink's thread uses it.
 */
public final class Session {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    /** Values are read in the forms in which the replicator has them written. A commit must survive a crash. */
    private static final String FIXED_SETTINGS = """
            set transaction isolation level read committed;
            set local timezone = 'UTC'; set local datestyle = 'ISO, MDY'; set local intervalstyle = 'postgres';
            set local lc_monetary = 'C'; set local extra_float_digits = 3; set local xmloption = content;
            set local array_nulls = on; set local jit = off; set local client_min_messages = error;
            set constraints all deferred;
            select pg_catalog.set_config('synchronous_commit', 'on', true)
              where pg_catalog.current_setting('synchronous_commit') = 'off';
            """;

    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    public interface Work {
        void run() throws SQLException, NotWritten;
    }

    private final boolean skipsTriggers;
    private final Connection connection;
    private final String settings;

    public Session(PostgresSettings of) throws NotWritten, SQLException {
        long millis = of.timeoutMillis();
        this.skipsTriggers = of.has(Option.SKIP_TRIGGERS);
        this.settings = FIXED_SETTINGS
                + "set local statement_timeout = " + millis / 2
                + "; set local lock_timeout = " + millis / 4
                + "; set local idle_in_transaction_session_timeout = " + millis
                + (skipsTriggers ? "; set local session_replication_role = replica" : "");
        this.connection = Connections.open(of.server(), millis);
        connection.setAutoCommit(false);
    }

    /** Begins a transaction, after it has rolled back one that failed. */
    public void begin() throws SQLException {
        connection.rollback();
        execute(settings);
    }

    public boolean skipsTriggers() {
        return skipsTriggers;
    }

    /** Returns whether the role may write without triggers. Providers allow that in ways of their own, so only a trial tells. */
    public boolean maySkipTriggers() throws SQLException, NotWritten {
        return skipsTriggers
                || attempt(
                                () -> execute(
                                        "set local session_replication_role = replica; set local session_replication_role = default"),
                                SqlFailures.NO_PRIVILEGE)
                        .isEmpty();
    }

    /** Does the work within a savepoint. If it fails with one of these SQLSTATEs or their classes, it is undone and the failure is returned. */
    public Optional<SQLException> attempt(Work work, String... expected) throws SQLException, NotWritten {
        execute("savepoint attempt");
        try {
            work.run();
        } catch (SQLException e) {
            if (Arrays.stream(expected).noneMatch(SqlFailures.state(e)::startsWith)) {
                throw e;
            }
            execute("rollback to attempt; release attempt");
            return Optional.of(e);
        }
        execute("release attempt");
        return Optional.empty();
    }

    /** Runs the checks that would otherwise wait until the commit. */
    public void checkDeferred() throws SQLException {
        execute("set constraints all immediate; set constraints all deferred");
    }

    public void commit() throws SQLException {
        connection.commit();
    }

    public void rollback() throws SQLException {
        connection.rollback();
    }

    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the number of rows that the statement has changed. */
    public int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    public <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            List<T> all = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    all.add(reader.read(row));
                }
            }
            return all;
        }
    }

    /** Begins a {@code COPY … FROM STDIN}. */
    public CopyRows copy(String sql) throws SQLException {
        return new CopyRows(connection.unwrap(PGConnection.class).getCopyAPI().copyIn(sql));
    }

    public boolean hasRows(String sql, Object... parameters) throws SQLException {
        return !query(sql, row -> true, parameters).isEmpty();
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("Cannot close a connection to a destination", ForeignText.forLog(e));
        }
    }

    /** Returns whether policies decide which rows of a table the role sees. */
    public boolean hasRowSecurity(TableName table) throws SQLException {
        return hasRows("select where pg_catalog.row_security_active(pg_catalog.to_regclass(?))", table.sql());
    }
}
