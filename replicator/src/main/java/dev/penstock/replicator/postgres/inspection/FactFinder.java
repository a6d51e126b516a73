package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState;
import dev.penstock.replicator.doctor.DatabaseState.Link;
import dev.penstock.replicator.doctor.DatabaseState.Replication;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.Target;
import dev.penstock.replicator.doctor.Vendor;
import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.publication.PatternFinder;
import dev.penstock.replicator.postgres.publication.TableFinder;
import dev.penstock.replicator.postgres.publication.UnloggedTables;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads all facts for the doctor, and changes nothing. One thread. The connection's search_path is empty, so that a
 * plain name belongs to pg_catalog.
 */
public final class FactFinder implements AutoCloseable {

    /** Reads the clock last, so that it is that of the response. */
    private static final String SERVER = """
            select cast(current_setting('server_version_num') as int), current_database(), pg_is_in_recovery(),
              cast(current_setting('hot_standby_feedback') as bool),
              coalesce(current_setting('effective_wal_level', true), current_setting('wal_level')),
              current_setting('server_encoding'),
              cast(current_setting('max_replication_slots') as int), (select count(*) from pg_replication_slots),
              cast(current_setting('max_wal_senders') as int), (select count(*) from pg_stat_replication),
              pg_size_bytes(current_setting('max_slot_wal_keep_size')),
              extract(epoch from cast(coalesce(current_setting('idle_replication_slot_timeout', true), '0') as interval)),
              current_setting('synchronous_standby_names'),
              coalesce(current_setting('synchronized_standby_slots', true), ''),
              cast(extract(epoch from clock_timestamp()) * 1000 as bigint)
            """;

    private static final String ROLE = """
            select r.rolsuper, r.rolreplication,
              exists (select from pg_roles p where p.rolname in ('rds_replication', 'rds_superuser')
                and pg_has_role(p.oid, 'usage')),
              has_database_privilege(current_database(), 'create'), pg_has_role('pg_read_all_stats', 'usage'),
              current_user = session_user
            from pg_roles r where r.rolname = current_user
            """;

    private static final String PROVIDER = """
            select array(select cast(rolname as text) from pg_roles
              where rolname in ('neon_superuser', 'rds_superuser', 'cloudsqlsuperuser', 'azure_pg_admin', 'supabase_admin'))
            """;

    private final PgSettings settings;
    private final Target target;
    private final Link link;
    private final Optional<Connection> admin;

    private FactFinder(PgSettings settings, Target target, Link link, Optional<Connection> admin) {
        this.settings = settings;
        this.target = target;
        this.link = link;
        this.admin = admin;
    }

    /** Connects, or finds the reason for a failure. Blocks meanwhile. */
    public static FactFinder open(PgSettings source, Target target) {
        PgSettings settings = source.forInspection();
        List<String> addresses = addresses(target.host());
        Connection connection;
        try {
            connection = PgConnections.admin(settings);
        } catch (SourceFault fault) {
            return new FactFinder(
                    settings, target, new Link(addresses, Optional.of(refusal(fault)), "", "", ""), Optional.empty());
        }
        try {
            String product = one(connection, "select version()");
            Link link = new Link(
                    addresses, Optional.empty(), product, pooler(connection), PgConnections.encryption(connection));
            return new FactFinder(settings, target, link, Optional.of(connection));
        } catch (SQLException e) {
            PgConnections.abort(connection);
            Refusal refusal = refusal(SqlFaults.of(e, settings, "asking for the version"));
            return new FactFinder(
                    settings, target, new Link(addresses, Optional.of(refusal), "", "", ""), Optional.empty());
        }
    }

    public Link link() {
        return link;
    }

    /** Facts; empty without a connection to a Postgres. */
    public Optional<DatabaseState> facts() throws SourceFault {
        if (admin.isEmpty() || !link.isPostgres()) {
            return Optional.empty();
        }
        Connection connection = admin.get();
        Replication replication = replication();
        try {
            Optional<DatabaseState.Publication> publication = TableFinder.publication(connection, target.publication());
            WantedTables wanted = PatternFinder.wanted(connection, target.tables(), publication);
            return Optional.of(new DatabaseState(
                    server(connection),
                    role(connection),
                    vendor(connection),
                    replication,
                    publication,
                    wanted,
                    TableFinder.tables(connection, target.publication(), wanted.tables()),
                    UnloggedTables.read(connection, target.publication(), publication, target.tables()),
                    SlotFinder.slot(connection, target.slot()),
                    SlotFinder.openTransactions(connection),
                    SlotFinder.otherSlots(connection, target.slot()),
                    SlotFinder.standbySlots(connection),
                    ValueFinder.values(connection, settings, wanted.tables())));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "inspecting the database");
        }
    }

    /** Returns the partitioned tables that are wanted, or that the publication lists by name. Needs a connection. */
    public List<String> partitioned(DatabaseState database) throws SourceFault {
        List<String> named = new ArrayList<>(database.wanted().tables());
        database.publication().ifPresent(found -> found.tables().forEach(table -> named.add(table.text())));
        try {
            return TableFinder.tables(admin.orElseThrow(), target.publication(), named).stream()
                    .filter(table -> table.kind() == 'p')
                    .map(DatabaseState.Table::name)
                    .toList();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "inspecting the database");
        }
    }

    /** Facts that decide whether a source can be set up. Needs a connection; has no replication, other slots or values. */
    public DatabaseState setupFacts() throws SourceFault {
        Connection connection = admin.orElseThrow();
        try {
            Optional<DatabaseState.Publication> publication = TableFinder.publication(connection, target.publication());
            WantedTables wanted = PatternFinder.wanted(connection, target.tables(), publication);
            return new DatabaseState(
                    server(connection),
                    role(connection),
                    vendor(connection),
                    new Replication(Optional.empty(), "", 0, OptionalLong.empty()),
                    publication,
                    wanted,
                    TableFinder.tables(connection, target.publication(), wanted.tables()),
                    UnloggedTables.read(connection, target.publication(), publication, target.tables()),
                    SlotFinder.slot(connection, target.slot()),
                    List.of(),
                    List.of(),
                    List.of(),
                    new DatabaseState.Values(List.of(), List.of()));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "inspecting the database");
        }
    }

    private static DatabaseState.Server server(Connection connection) throws SQLException {
        long before = System.currentTimeMillis();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SERVER)) {
            row.next();
            long ours = (before + System.currentTimeMillis()) / 2;
            return new DatabaseState.Server(
                    row.getInt(1),
                    row.getString(2),
                    row.getBoolean(3),
                    row.getBoolean(4),
                    row.getString(5),
                    row.getString(6),
                    row.getInt(7),
                    row.getInt(8),
                    row.getInt(9),
                    row.getInt(10),
                    row.getLong(11),
                    row.getLong(12),
                    row.getString(13),
                    row.getString(14),
                    row.getLong(15) - ours);
        }
    }

    private DatabaseState.Role role(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(ROLE)) {
            row.next();
            boolean superuser = row.getBoolean(1);
            boolean replication = row.getBoolean(2);
            boolean byProvider = !superuser && !replication && mayReplicate(row.getBoolean(3), row.getBoolean(6));
            return new DatabaseState.Role(superuser, replication, byProvider, row.getBoolean(4), row.getBoolean(5));
        }
    }

    /**
     * Tries a replication connection, because each provider grants that right in its own way.
     *
     * @param hasKnownRole is the answer if the attempt gives none
     * @param isLoginRole false if the session has switched to another role, about which a login proves nothing
     */
    private boolean mayReplicate(boolean hasKnownRole, boolean isLoginRole) {
        return replication()
                .refusal()
                .map(refusal -> hasKnownRole && !refusal.code().equals("replication_privilege_missing"))
                .orElse(isLoginRole || hasKnownRole);
    }

    private Vendor vendor(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(PROVIDER)) {
            row.next();
            Set<String> roles = Set.copyOf(new HashSet<>(Queries.texts(row, 1)));
            return Vendor.of(target.host(), roles, roles.contains("rds_superuser") && isAurora(connection));
        }
    }

    /** Aurora's own functions are built in, and in no catalog. */
    private static boolean isAurora(Connection connection) {
        try {
            return !one(connection, "select aurora_version()").isEmpty();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Opens a replication connection: the server itself evaluates privileges and pg_hba.conf. */
    public Replication replication() {
        Connection connection;
        try {
            connection = PgConnections.replication(settings);
        } catch (SourceFault fault) {
            return new Replication(Optional.of(refusal(fault)), "", 0, OptionalLong.empty());
        }
        try {
            ServerFacts server = ServerIdentity.identify(settings, connection);
            String timeout =
                    one(connection, "select setting from pg_catalog.pg_settings where name = 'wal_sender_timeout'");
            return new Replication(
                    Optional.empty(),
                    server.systemId(),
                    server.timeline(),
                    timeout.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(timeout)));
        } catch (SourceFault fault) {
            return new Replication(Optional.of(refusal(fault)), "", 0, OptionalLong.empty());
        } catch (SQLException e) {
            Refusal refusal = refusal(SqlFaults.of(e, settings, "asking for wal_sender_timeout"));
            return new Replication(Optional.of(refusal), "", 0, OptionalLong.empty());
        } finally {
            PgConnections.abort(connection);
        }
    }

    /**
     * Version of Pgpool, which answers this itself; Postgres has no such setting. Other poolers fail at the replication
     * connection.
     */
    private static String pooler(Connection connection) {
        try {
            return one(connection, "SHOW pool_version");
        } catch (SQLException e) {
            return "";
        }
    }

    private static List<String> addresses(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** First value of the result; empty if there is no row. */
    static String one(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet row = statement.executeQuery()) {
            String text = row.next() ? row.getString(1) : null;
            return text == null ? "" : text;
        }
    }

    static Refusal refusal(SourceFault fault) {
        return new Refusal(fault.code(), fault.failure());
    }

    @Override
    public void close() {
        admin.ifPresent(PgConnections::abort);
    }
}
