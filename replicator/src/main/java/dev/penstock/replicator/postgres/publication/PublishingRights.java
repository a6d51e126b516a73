package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/**
 * Finds out whether a role may publish more than single tables. Postgres reserves that for superusers, but providers allow it to other
 * roles, and no catalog says so. So the statement is tried and rolled back. It names no table and a publication of its own, and therefore
 * locks neither a table nor a publication of the user. One thread, outside a transaction.
 */
final class PublishingRights {

    private static final String QUERY_CANCELED = "57014";

    private final Connection admin;
    private final String trial =
            "PUBLICATION penstock_trial_" + UUID.randomUUID().toString().replace("-", "");

    PublishingRights(Connection admin) {
        this.admin = admin;
    }

    boolean allowAllTables() throws SQLException {
        return allow("CREATE " + trial + " FOR ALL TABLES");
    }

    /** @param isAdded true for a publication that exists; Neon allows a schema only in a new one */
    boolean allowSchema(String schema, boolean isAdded) throws SQLException {
        return allow("CREATE " + trial + (isAdded ? "; ALTER " + trial + " ADD" : " FOR") + " TABLES IN SCHEMA "
                + SqlText.identifier(schema));
    }

    private boolean allow(String sql) throws SQLException {
        if (Queries.list(admin, "show is_superuser", row -> row.getString(1)).contains("on")) {
            return true;
        }
        admin.setAutoCommit(false);
        try (Statement statement = admin.createStatement()) {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            // A standby or an event trigger refuses with a code of its own, but a timeout is no answer.
            if (QUERY_CANCELED.equals(e.getSQLState()) || SqlFaults.LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
            return false;
        } finally {
            admin.rollback();
            admin.setAutoCommit(true);
        }
    }
}
