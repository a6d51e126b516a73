package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState.OpenTransaction;
import dev.penstock.replicator.doctor.DatabaseState.OtherSlot;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import dev.penstock.replicator.doctor.DatabaseState.StandbySlot;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads slots and open transactions for the doctor. One thread. */
final class SlotFinder {

    /** Uses to_jsonb, because versions differ in these columns: two_phase came with 14 or 15, the others with 17. */
    private static final String SLOT = """
            select coalesce(s.plugin, ''), coalesce(s.database, ''), s.temporary,
              coalesce(cast(to_jsonb(s) ->> 'two_phase' as bool), false),
              coalesce(cast(to_jsonb(s) ->> 'failover' as bool), false),
              coalesce(cast(to_jsonb(s) ->> 'synced' as bool), false),
              coalesce(s.wal_status, ''), coalesce(to_jsonb(s) ->> 'invalidation_reason', ''),
              coalesce(s.active_pid, 0), coalesce(a.application_name, '')
            from pg_replication_slots s left join pg_stat_activity a on a.pid = s.active_pid
            where s.slot_name = ?
            """;

    private static final String OTHERS = """
            select s.slot_name, coalesce(s.database, ''), s.active,
              coalesce(cast(pg_wal_lsn_diff(case when pg_is_in_recovery() then pg_last_wal_replay_lsn()
                else pg_current_wal_lsn() end, s.restart_lsn) as bigint), -1)
            from pg_replication_slots s
            where s.slot_type = 'logical' and not s.temporary and s.slot_name <> ?
            order by s.slot_name
            """;

    /** Only transactions with an id delay the creation of a slot. Omits queries, which contain values. */
    private static final String OPEN = """
            (select 'pid ' || pid, coalesce(usename, '?') || coalesce(' (' || nullif(application_name, '') || ')', ''),
              cast(extract(epoch from clock_timestamp() - xact_start) as bigint) as age,
              'SELECT pg_terminate_backend(' || pid || ')'
            from pg_stat_activity
            where backend_xid is not null and pid <> pg_backend_pid()
              and xact_start < clock_timestamp() - interval '10 s'
            union all
            select 'prepared ' || quote_literal(gid), owner || ' in ' || database,
              cast(extract(epoch from clock_timestamp() - prepared) as bigint) as age,
              'ROLLBACK PREPARED ' || quote_literal(gid)
            from pg_prepared_xacts)
            order by age desc limit 20
            """;

    private SlotFinder() {}

    static Optional<Slot> slot(Connection connection, String name) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(SLOT)) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                return Optional.of(new Slot(
                        row.getString(1),
                        row.getString(2),
                        row.getBoolean(3),
                        row.getBoolean(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        row.getString(7),
                        row.getString(8),
                        row.getInt(9),
                        row.getString(10)));
            }
        }
    }

    static List<OtherSlot> otherSlots(Connection connection, String ours) throws SQLException {
        List<OtherSlot> slots = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(OTHERS)) {
            statement.setString(1, ours);
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    slots.add(new OtherSlot(row.getString(1), row.getString(2), row.getBoolean(3), row.getLong(4)));
                }
            }
        }
        return slots;
    }

    static List<StandbySlot> standbySlots(Connection connection) throws SQLException {
        List<StandbySlot> slots = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select slot_name, active from pg_replication_slots where slot_type = 'physical' and not temporary"
                                + " order by slot_name")) {
            while (row.next()) {
                slots.add(new StandbySlot(row.getString(1), row.getBoolean(2)));
            }
        }
        return slots;
    }

    static List<OpenTransaction> openTransactions(Connection connection) throws SQLException {
        List<OpenTransaction> open = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(OPEN)) {
            while (row.next()) {
                open.add(new OpenTransaction(row.getString(1), row.getString(2), row.getLong(3), row.getString(4)));
            }
        }
        return open;
    }
}
