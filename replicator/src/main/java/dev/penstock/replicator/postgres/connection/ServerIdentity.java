package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.storage.model.Lsn;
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

    public static ServerFacts identify(PgSettings settings, Connection replication) throws SourceFault {
        return identify(settings, replication, isStandby(settings, replication));
    }

    public static ServerFacts identify(PgSettings settings, Connection replication, boolean standby)
            throws SourceFault {
        try (Statement statement = replication.createStatement();
                ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
            row.next();
            return new ServerFacts(
                    row.getString("dbname"),
                    replication.getMetaData().getDatabaseMajorVersion(),
                    row.getString("systemid"),
                    row.getInt("timeline"),
                    Lsn.parse(row.getString("xlogpos")),
                    standby);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "identifying the server");
        }
    }

    public static boolean isStandby(PgSettings settings, Connection connection) throws SourceFault {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_catalog.pg_is_in_recovery()")) {
            row.next();
            return row.getBoolean(1);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "asking whether the server is a standby");
        }
    }
}
