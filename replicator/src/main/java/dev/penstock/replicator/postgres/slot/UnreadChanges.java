package dev.penstock.replicator.postgres.slot;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Counts the committed changes that a slot's reader has not confirmed, without moving the slot. Only while nobody reads
 * it. Blocks for the time limit of a statement at most.
 */
public final class UnreadChanges {

    /** Counts rows, truncates and messages: version 14 also sends empty transactions. */
    private static final String COUNT = """
            select count(*) from pg_logical_slot_peek_binary_changes(cast(? as name), null, null,
              'proto_version', '1', 'publication_names', ?, 'messages', 'true')
            where chr(get_byte(data, 0)) in ('I', 'U', 'D', 'T', 'M')
            """;

    private UnreadChanges() {}

    public static long count(PgSettings settings) throws SourceFault {
        Connection admin = PgConnections.admin(settings);
        try (PreparedStatement statement = admin.prepareStatement(COUNT)) {
            statement.setString(1, settings.slot());
            statement.setString(2, SqlFaults.quoted(settings.publication()));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking at what slot '" + settings.slot() + "' still has");
        } finally {
            PgConnections.abort(admin);
        }
    }
}
