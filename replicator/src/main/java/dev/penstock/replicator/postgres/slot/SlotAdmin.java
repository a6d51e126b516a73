package dev.penstock.replicator.postgres.slot;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.SlotFacts;
import dev.penstock.replicator.feed.SourceSession.SlotHolder;
import dev.penstock.replicator.feed.SourceSession.SlotUse;
import dev.penstock.replicator.feed.SourceSession.TimelineSwitch;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.Lsn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Facts, creation, removal and reader of the slot. One thread. */
public final class SlotAdmin {

    /** invalidation_reason exists from 17 on; before, only wal_status shows a lost slot. */
    private static final String FACTS = """
        select coalesce(plugin, ''), coalesce(database, ''), temporary, cast(confirmed_flush_lsn as text),
          coalesce(pg_catalog.to_jsonb(s) ->> 'invalidation_reason',
            case when wal_status = 'lost' then 'wal_removed' else '' end),
          coalesce(active_pid, 0)
        from pg_catalog.pg_replication_slots s where slot_name = ?
        """;

    /** A leader asks about its slot every five seconds, also for a paused source. Sessions of a lost machine stay, but are silent. */
    private static final String USE = """
            select exists (select from pg_catalog.pg_stat_replication_slots where slot_name = ? and total_txns > 0),
              (select cast(extract(epoch from pg_catalog.now()
                        - cast(pg_catalog.to_jsonb(s) ->> 'inactive_since' as timestamptz)) as bigint)
               from pg_catalog.pg_replication_slots s where slot_name = ?),
              array(select distinct application_name from pg_catalog.pg_stat_activity
                    where datname = pg_catalog.current_database() and application_name is not null
                      and state_change > pg_catalog.now() - interval '10 seconds')
            """;

    /** Another process may have the pid by now, so only the slot's current reader is terminated, and only under the same name. */
    private static final String TERMINATE = """
            select pg_catalog.pg_terminate_backend(s.active_pid)
            from pg_catalog.pg_replication_slots s join pg_catalog.pg_stat_activity a on a.pid = s.active_pid
            where s.slot_name = ? and s.active_pid = ? and a.application_name = ?
            """;

    /** A walsender ends within milliseconds. The timeout of pg_terminate_backend is of no use, because it waits in steps of 100 ms. */
    private static final long TERMINATE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TERMINATE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final String NO_FILE = "58P01";

    private final PgSettings settings;
    private final Connection admin;
    private final Connection replication;
    private final CreationLimit creationLimit;

    public SlotAdmin(PgSettings settings, Connection admin, Connection replication, CreationLimit creationLimit) {
        this.settings = settings;
        this.admin = admin;
        this.replication = replication;
        this.creationLimit = creationLimit;
    }

    public Optional<SlotFacts> facts() throws SourceFault {
        return facts(settings, admin);
    }

    public static Optional<SlotFacts> facts(PgSettings settings, Connection admin) throws SourceFault {
        try (PreparedStatement statement = admin.prepareStatement(FACTS)) {
            statement.setString(1, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                String confirmed = row.getString(4);
                return Optional.of(new SlotFacts(
                        row.getString(1),
                        row.getString(2),
                        row.getBoolean(3),
                        confirmed == null ? Lsn.ZERO : Lsn.parse(confirmed),
                        row.getString(5),
                        row.getInt(6)));
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up slot '" + settings.slot() + "'");
        }
    }

    /**
     * Creates the slot, which waits for every open transaction that writes; after a time limit the fault names them.
     */
    public Lsn create() throws SourceFault {
        try (Statement statement = replication.createStatement()) {
            // The driver cancels it: statement_timeout does not apply to replication commands.
            statement.setQueryTimeout(creationLimit.nextSeconds());
            try (ResultSet row = statement.executeQuery("CREATE_REPLICATION_SLOT " + SqlFaults.quoted(settings.slot())
                    + " LOGICAL pgoutput " + options())) {
                row.next();
                return Lsn.parse(row.getString("consistent_point"));
            }
        } catch (SQLException e) {
            if ("57014".equals(e.getSQLState())) {
                throw new SourceFault.Retry(
                        "slot_creation_blocked",
                        "creating slot '" + settings.slot() + "' waits for open transactions to end: " + blockers()
                                + "; end them, or wait",
                        e);
            }
            throw SqlFaults.of(e, settings, "creating slot '" + settings.slot() + "'");
        }
    }

    /**
     * Options of the slot. From 17 on it is a failover slot, so that a promoted standby continues from it; a server
     * that is a standby itself cannot have one. Up to 16 only the old syntax exists.
     */
    private String options() throws SQLException {
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery(
                        "select cast(pg_catalog.current_setting('server_version_num') as int) >= 170000"
                                + " and not pg_catalog.pg_is_in_recovery()")) {
            row.next();
            return row.getBoolean(1) ? "(SNAPSHOT 'nothing', FAILOVER true)" : "NOEXPORT_SNAPSHOT";
        }
    }

    public void drop() throws SourceFault {
        drop(settings, admin);
    }

    public static void drop(PgSettings settings, Connection admin) throws SourceFault {
        String sql = "select pg_catalog.pg_drop_replication_slot(slot_name) from pg_catalog.pg_replication_slots"
                + " where slot_name = ?";
        try (PreparedStatement statement = admin.prepareStatement(sql)) {
            statement.setString(1, settings.slot());
            statement.execute();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "dropping slot '" + settings.slot() + "'");
        }
    }

    private String blockers() throws SourceFault {
        String sql =
                "select coalesce((select pg_catalog.string_agg('pid ' || pid, ', ') from pg_catalog.pg_stat_activity"
                        + " where backend_xid is not null), 'no backend') || coalesce((select ', prepared ' ||"
                        + " pg_catalog.string_agg(pg_catalog.quote_literal(gid), ', ') from pg_catalog.pg_prepared_xacts),"
                        + " '')";
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up open transactions");
        }
    }

    public List<TimelineSwitch> timelineHistory(int timeline) throws SourceFault {
        if (timeline == 1) {
            return List.of();
        }
        try (Statement statement = replication.createStatement();
                ResultSet row = statement.executeQuery("TIMELINE_HISTORY " + timeline)) {
            row.next();
            return history(row.getString("content"));
        } catch (SQLException e) {
            if (NO_FILE.equals(e.getSQLState())) {
                throw new SourceFault.Retry(
                        "timeline_history_missing",
                        "the server is on timeline " + timeline
                                + " and lacks its history file, the proof that it has everything in the log: put pg_wal/"
                                + String.format("%08X", timeline)
                                + ".history back, from the WAL archive or another server of the cluster",
                        e);
            }
            throw SqlFaults.of(e, settings, "reading the history of timeline " + timeline);
        }
    }

    /** Parses lines of {@code timeline, switch LSN, reason}; comments begin with #. */
    private static List<TimelineSwitch> history(String content) {
        List<TimelineSwitch> switches = new ArrayList<>();
        for (String line : content.split("\n", -1)) {
            String[] fields = line.strip().split("\\s+", 3);
            if (fields.length >= 2 && !fields[0].startsWith("#")) {
                switches.add(new TimelineSwitch(Integer.parseInt(fields[0]), Lsn.parse(fields[1])));
            }
        }
        return switches;
    }

    public Optional<SlotHolder> holder() throws SourceFault {
        return holder(settings, admin);
    }

    public static Optional<SlotHolder> holder(PgSettings settings, Connection admin) throws SourceFault {
        String sql = "select s.active_pid, coalesce(a.application_name, '') from pg_catalog.pg_replication_slots s"
                + " left join pg_catalog.pg_stat_activity a on a.pid = s.active_pid"
                + " where s.slot_name = ? and s.active_pid is not null";
        try (PreparedStatement statement = admin.prepareStatement(sql)) {
            statement.setString(1, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.of(new SlotHolder(row.getInt(1), row.getString(2))) : Optional.empty();
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up who reads slot '" + settings.slot() + "'");
        }
    }

    public SlotUse use() throws SourceFault {
        try (PreparedStatement statement = admin.prepareStatement(USE)) {
            statement.setString(1, settings.slot());
            statement.setString(2, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                OptionalLong idleSeconds =
                        row.getObject(2) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(2));
                return new SlotUse(row.getBoolean(1), idleSeconds, List.of((String[])
                        row.getArray(3).getArray()));
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up who has used slot '" + settings.slot() + "'");
        }
    }

    public void terminate(SlotHolder holder) throws SourceFault {
        terminate(settings, admin, holder);
    }

    /**
     * Signals the reader until it has left the slot, or the time is over. One signal is not enough for a walsender whose socket is
     * full, because it then blocks while it sends the error.
     */
    public static void terminate(PgSettings settings, Connection admin, SlotHolder holder) throws SourceFault {
        long untilNanos = System.nanoTime() + TERMINATE_NANOS;
        try (PreparedStatement statement = admin.prepareStatement(TERMINATE)) {
            statement.setString(1, settings.slot());
            statement.setInt(2, holder.pid());
            statement.setString(3, holder.applicationName());
            while (hasRow(statement) && System.nanoTime() - untilNanos < 0) {
                LockSupport.parkNanos(TERMINATE_PAUSE_NANOS);
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "ending the predecessor that reads slot '" + settings.slot() + "'");
        }
    }

    private static boolean hasRow(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            return row.next();
        }
    }
}
