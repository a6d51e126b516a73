package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.publication.PgPublication;
import dev.penstock.replicator.postgres.slot.SlotAdmin;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TablePattern;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Probe that connects at its first use, and again after a fault. One thread, but for {@link PgServer#abort()}. */
final class PgProbe implements SourceProbe {

    /** The column failover exists from 17 on: only failover slots wait for standbys. */
    private static final String HEALTH = """
        select (select oid from pg_catalog.pg_publication where pubname = ?),
          cast(here.walend as text), here.standby,
          cast(pg_catalog.pg_wal_lsn_diff(here.walend, s.restart_lsn) as bigint),
          coalesce(s.active_pid, 0),
          coalesce(a.wait_event_type || '/' || a.wait_event, ''),
          array(select named.slot from (
              select pg_catalog.btrim(pg_catalog.unnest(pg_catalog.string_to_array(
                pg_catalog.current_setting('synchronized_standby_slots', true), ',')), ' "') as slot) named
            where pg_catalog.to_jsonb(s) ->> 'failover' = 'true' and named.slot <> '' and not exists (
              select 1 from pg_catalog.pg_replication_slots p where p.slot_name = named.slot and p.active)),
          case when s.safe_wal_size < 0 then 0 else coalesce(s.safe_wal_size, -1) end,
          (select spill_bytes from pg_catalog.pg_stat_get_replication_slot(cast(s.slot_name as text)))
        from (select pg_catalog.pg_is_in_recovery() as standby,
            case when pg_catalog.pg_is_in_recovery() then pg_catalog.pg_last_wal_replay_lsn()
              else pg_catalog.pg_current_wal_flush_lsn() end as walend) here
          left join pg_catalog.pg_replication_slots s on s.slot_name = ?
          left join pg_catalog.pg_stat_activity a on a.pid = s.active_pid
        """;

    /** The commit does not wait for a standby, because a lost marker is written again. */
    private static final String MARK = """
            select pg_catalog.set_config('synchronous_commit', 'local', true), pg_catalog.pg_logical_emit_message(true, ?, ?)
            where not pg_catalog.pg_is_in_recovery()
            """;

    /** With {@code synchronous_commit = off} only the insert position is after a commit. Any role may see whether WAL is received. */
    private static final String COMMITS_END = """
            select cast(pg_catalog.pg_current_wal_insert_lsn() as text), cast(pg_catalog.pg_current_wal_flush_lsn() as text),
              pg_catalog.clock_timestamp()
            where not pg_catalog.pg_is_in_recovery()
            union all
            select cast(greatest(pg_catalog.pg_last_wal_receive_lsn(), pg_catalog.pg_last_wal_replay_lsn()) as text), null,
              pg_catalog.clock_timestamp()
            where pg_catalog.pg_is_in_recovery() and exists (select from pg_catalog.pg_stat_wal_receiver)
            """;

    interface Opening {
        Connection open() throws SourceFault;
    }

    private final PgSettings settings;
    private final Opening opening;
    private final Consumer<Connection> forget;
    private @Nullable Connection connection;
    private @Nullable PgPublication publication;
    private @Nullable PgTableShapes shapes;

    PgProbe(PgSettings settings, Opening opening, Consumer<Connection> forget) {
        this.settings = settings;
        this.opening = opening;
        this.forget = forget;
    }

    @Override
    public Health health() throws SourceFault {
        Connection open = connection();
        try (PreparedStatement statement = open.prepareStatement(HEALTH)) {
            statement.setString(1, settings.publication());
            statement.setString(2, settings.slot());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                long oid = row.getLong(1);
                OptionalLong publication = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(oid);
                String end = row.getString(2);
                long retained = row.getLong(4);
                boolean unknown = row.wasNull();
                Array missing = row.getArray(7);
                return new Health(
                        publication,
                        end == null ? Lsn.ZERO : Lsn.parse(end),
                        row.getBoolean(3),
                        SlotAdmin.facts(settings, open),
                        unknown ? -1 : retained,
                        row.getLong(8),
                        new WalSender(
                                row.getInt(5),
                                row.getString(6),
                                List.of((String[]) missing.getArray()),
                                row.getLong(9)));
            }
        } catch (SQLException e) {
            close();
            throw SqlFaults.of(e, settings, "looking at the health of slot '" + settings.slot() + "'");
        } catch (SourceFault e) {
            close();
            throw e;
        }
    }

    @Override
    public Coverage coverage(Set<String> known, List<TablePattern> patterns) throws SourceFault {
        connection();
        try {
            return publication == null ? new Coverage(List.of(), List.of()) : publication.coverage(known, patterns);
        } catch (SourceFault e) {
            if (!SqlFaults.isLocked(e.getCause())) {
                close();
            }
            throw e;
        }
    }

    @Override
    public Optional<CatalogView> tables(Set<Integer> oids, boolean onlyIfAltered) throws SourceFault {
        connection();
        try {
            return Objects.requireNonNull(shapes).published(oids, onlyIfAltered);
        } catch (SQLException e) {
            close();
            throw SqlFaults.of(e, settings, "looking up the columns of the published tables");
        }
    }

    @Override
    public boolean mark(String content) throws SourceFault {
        try (PreparedStatement statement = connection().prepareStatement(MARK)) {
            statement.setString(1, RowReader.MARKER_PREFIX);
            statement.setString(2, content);
            try (ResultSet row = statement.executeQuery()) {
                return row.next();
            }
        } catch (SQLException e) {
            if (SqlFaults.PRIVILEGE.equals(e.getSQLState())) {
                return false;
            }
            close();
            throw SqlFaults.of(e, settings, "marking a migration in the stream");
        }
    }

    @Override
    public CommitsEnd commitsEnd() throws SourceFault {
        try (Statement statement = connection().createStatement();
                ResultSet row = statement.executeQuery(COMMITS_END)) {
            if (!row.next()) {
                throw new SourceFault.Retry(
                        "standby_detached", "the server is a standby that receives no WAL from its primary");
            }
            Lsn end = Lsn.parse(row.getString(1));
            String flushed = row.getString(2);
            Instant now = row.getObject(3, OffsetDateTime.class).toInstant();
            // The walsender reads only flushed WAL, and without a commit the rest can stay unflushed for 15 seconds.
            if (flushed != null && end.isAfter(Lsn.parse(flushed)) && !mark(FLUSH_MARKER)) {
                // This commit needs no privilege, but it is flushed only after wal_writer_delay.
                statement.execute("select pg_catalog.pg_current_xact_id()");
            }
            return new CommitsEnd(end, flushed == null, now);
        } catch (SQLException e) {
            close();
            throw SqlFaults.of(e, settings, "looking up the end of the WAL");
        }
    }

    private Connection connection() throws SourceFault {
        Connection open = connection;
        if (open == null) {
            open = opening.open();
            connection = open;
            publication = new PgPublication(settings, open);
            shapes = new PgTableShapes(open, settings, PgTableShapes.Sizes.OF_PUBLISHED);
        }
        return open;
    }

    @Override
    public void close() {
        if (connection != null) {
            forget.accept(connection);
            PgConnections.abort(connection);
            connection = null;
            publication = null;
            shapes = null;
        }
    }
}
