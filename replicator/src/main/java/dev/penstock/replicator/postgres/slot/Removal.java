package dev.penstock.replicator.postgres.slot;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** Drops slot and publication of a removed source, unless the database shows that they are somebody else's. Stateless. */
public final class Removal {

    private static final String FOREIGN_SLOT = """
            select 1 from pg_catalog.pg_replication_slots
            where slot_name = ?
              and (plugin is distinct from 'pgoutput' or database is distinct from pg_catalog.current_database())
            """;

    /** Postgres does not record which publication a slot reads, so every slot of the database may read this one. */
    private static final String PUBLICATION = """
            select pg_catalog.pg_get_userbyid(pubowner), pg_catalog.pg_get_userbyid(pubowner) = current_user,
              (select pg_catalog.min(cast(slot_name as text)) from pg_catalog.pg_replication_slots
                where plugin = 'pgoutput' and database = pg_catalog.current_database()
                  and cast(slot_name as text) <> all (cast(? as text[])))
            from pg_catalog.pg_publication where pubname = ?
            """;

    /** Reasons why slot and publication stay; each is empty if the object is to be dropped, or is gone. */
    public record Kept(Optional<String> slot, Optional<String> publication) {}

    private Removal() {}

    /**
     * Drops the slot, then the publication. Drops nothing while somebody reads a slot that is to be dropped.
     *
     * @param kept what the caller wants to keep
     * @param unrelatedSlots slots that are known to read other publications
     * @return what the caller or the database gave a reason to keep
     */
    public static Kept drop(PgSettings settings, Kept kept, List<String> unrelatedSlots) throws SourceFault {
        Connection admin = PgConnections.admin(settings);
        try {
            Optional<String> slot = dropSlot(settings, admin, kept.slot());
            return new Kept(
                    slot,
                    kept.publication().isPresent()
                            ? kept.publication()
                            : dropPublication(settings, admin, unrelatedSlots));
        } finally {
            PgConnections.abort(admin);
        }
    }

    private static Optional<String> dropSlot(PgSettings settings, Connection admin, Optional<String> keptBecause)
            throws SourceFault {
        if (keptBecause.isPresent()) {
            return SlotAdmin.facts(settings, admin).isPresent() ? keptBecause : Optional.empty();
        }
        try (PreparedStatement statement = admin.prepareStatement(FOREIGN_SLOT)) {
            statement.setString(1, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                if (row.next()) {
                    return Optional.of("it is of another plug-in or database than the slot of this source was");
                }
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up slot '" + settings.slot() + "'");
        }
        SlotAdmin.drop(settings, admin);
        return Optional.empty();
    }

    private static Optional<String> dropPublication(PgSettings settings, Connection admin, List<String> unrelatedSlots)
            throws SourceFault {
        String drop = "DROP PUBLICATION " + SqlFaults.quoted(settings.publication());
        try (PreparedStatement query = admin.prepareStatement(PUBLICATION);
                Statement statement = admin.createStatement()) {
            query.setArray(1, admin.createArrayOf("text", unrelatedSlots.toArray()));
            query.setString(2, settings.publication());
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                if (row.getString(3) != null) {
                    return Optional.of("slot '" + row.getString(3) + "' of the same database may be read with it;"
                            + " if nobody needs the publication, run " + drop);
                }
                // A superuser could drop it, but Penstock did not create what another role owns.
                if (!row.getBoolean(2)) {
                    return Optional.of("it belongs to role '" + row.getString(1) + "'; if nobody needs it, run " + drop
                            + " as that role");
                }
            }
            statement.execute(drop);
            return Optional.empty();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "dropping publication '" + settings.publication() + "'");
        }
    }
}
