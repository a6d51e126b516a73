package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs the doctor's safe fixes, each statement in a transaction of its own. One thread. */
public final class FixRunner implements AutoCloseable {

    private final PgSettings settings;
    private final Connection admin;

    private FixRunner(PgSettings settings, Connection admin) {
        this.settings = settings;
        this.admin = admin;
    }

    public static FixRunner open(PgSettings settings) throws SourceFault {
        return new FixRunner(settings, PgConnections.admin(settings));
    }

    public void run(String sql) throws SourceFault {
        try (Statement statement = admin.createStatement()) {
            // A longer wait for a table's lock would block all later sessions too.
            statement.execute("SET lock_timeout = '2s'");
            statement.execute(sql);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "running " + sql);
        }
    }

    @Override
    public void close() {
        PgConnections.abort(admin);
    }
}
