package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/**
 * Finds out whether a slot holds changes from before its publication existed, without moving the slot. Up to Postgres 17
 * such a slot cannot be read, and from 18 on these changes are left out. Blocks for the time limit of a statement at most.
 */
public final class UnpublishedChanges {

    private static final String PUBLICATION_IS_OLDER = """
            select 1 from pg_catalog.pg_publication p, pg_catalog.pg_replication_slots s
            where p.pubname = ? and s.slot_name = ? and pg_catalog.age(p.xmin) > pg_catalog.age(s.catalog_xmin)
            """;

    /**
     * The first change of a row decides. The limit is higher because version 14 also sends empty transactions. It reads a temporary
     * copy, because a slot that was read counts as somebody's.
     */
    private static final String PEEK = """
            select count(*) from pg_catalog.pg_logical_slot_peek_binary_changes(
              (select slot_name from pg_catalog.pg_copy_logical_replication_slot(
                cast(? as name), cast('penstock_peek_' || pg_catalog.pg_backend_pid() as name), true)),
              null, 1000, 'proto_version', '1', 'publication_names', ?)
            """;

    private static final String UNDEFINED_OBJECT = "42704";

    private UnpublishedChanges() {}

    /** Also false if no slot is free for the copy, or it is too far behind to tell. Its reader then records a gap at such a change. */
    public static boolean exist(PgSettings settings) throws SourceFault {
        Connection admin = PgConnections.admin(settings);
        try {
            return !isPublicationOlder(settings, admin) && isWarnedOf(settings, admin);
        } catch (SQLException e) {
            return UNDEFINED_OBJECT.equals(e.getSQLState()) && SqlFaults.isOfPublication(e, settings);
        } finally {
            PgConnections.abort(admin);
        }
    }

    private static boolean isPublicationOlder(PgSettings settings, Connection admin) throws SQLException {
        try (PreparedStatement statement = admin.prepareStatement(PUBLICATION_IS_OLDER)) {
            statement.setString(1, settings.publication());
            statement.setString(2, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                return row.next();
            }
        }
    }

    private static boolean isWarnedOf(PgSettings settings, Connection admin) throws SQLException {
        try (Statement setting = admin.createStatement();
                PreparedStatement peek = admin.prepareStatement(PEEK)) {
            setting.execute("SET client_min_messages='warning'");
            peek.setString(1, settings.slot());
            peek.setString(2, SqlFaults.quoted(settings.publication()));
            peek.execute();
            SQLWarning warning = peek.getWarnings();
            return warning != null && SqlFaults.isOfPublication(warning, settings);
        }
    }
}
