package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.SourceFault;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Identifies the server to which a URL leads, whatever host name and role the URL has.
 *
 * @param systemId system identifier, which a primary shares with its standbys and its copies
 * @param startedAt start of the server, which tells these apart
 */
public record ServerIdentity(String systemId, String startedAt) {

    private static final String IDENTITY = """
            select cast(system_identifier as text), cast(extract(epoch from pg_catalog.pg_postmaster_start_time()) as text)
            from pg_catalog.pg_control_system()
            """;

    /** Blocks while it connects. */
    public static ServerIdentity of(PgSettings settings) throws SourceFault {
        Connection admin = PgConnections.admin(settings);
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery(IDENTITY)) {
            row.next();
            return new ServerIdentity(row.getString(1), row.getString(2));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "identifying the server");
        } finally {
            PgConnections.abort(admin);
        }
    }

    /** A slot belongs to one server. */
    public boolean sharesSlotsWith(ServerIdentity other) {
        return equals(other);
    }

    /** A standby has the publications of its primary. */
    public boolean sharesPublicationsWith(ServerIdentity other) {
        return systemId.equals(other.systemId);
    }
}
