package dev.penstock.broker.cli.dev;

import dev.penstock.broker.features.sources.api.DevApi;
import dev.penstock.client.Sources;
import dev.penstock.local.postgres.DemoDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What {@code penstock dev} has in a database, which may be dropped and created again at any time. It keeps one connection, whose name tells
 * other runs that this one is alive. One thread at a time.
 */
public final class DevDatabase {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(DevDatabase.class);
    private static final String SCRATCH = "Penstock drops this publication and its slot when penstock dev has ended.";
    private static final String NO_DATABASE = "3D000";

    /** The name that a run has in its embedded Postgres. No production has that database, so any node may read it too. */
    private static final String EMBEDDED_NAME = "penstock";

    /** The SQLSTATEs of a table that is locked, is gone, or has been added or removed by somebody else. */
    private static final Set<String> OVERTAKEN = Set.of("55P03", "40P01", "42P01", "3F000", "42710", "42704");

    private final DatabaseLogin login;
    private final String name;
    private final boolean isKept;
    private final boolean publishesAll;
    private PublicationSql sql;
    private boolean hasCurrentTrigger;
    private @Nullable Connection connection;

    /** @param problem why it must not be published */
    record Table(
            String schema,
            String table,
            boolean partitioned,
            boolean published,
            Optional<String> problem,

            boolean needsChange) {
        String name() {
            return schema + "." + table;
        }

        String quoted() {
            return "\"" + schema.replace("\"", "\"\"") + "\".\"" + table.replace("\"", "\"\"") + "\"";
        }

        /** Returns, in SQL, the tables whose rows are published under this name. */
        String rows() {
            return (partitioned ? "" : "only ") + quoted();
        }
    }

    /**
     * @param isKept whether the slot and the publication are to outlive this run
     * @param publishesAll whether tables without a key are published too, although Postgres then refuses their updates
     */
    public DevDatabase(DatabaseLogin login, String name, boolean isKept, boolean publishesAll) {
        this.login = login;
        this.name = name;
        this.isKept = isKept;
        this.publishesAll = publishesAll;
        this.sql = new PublicationSql(name, PublicationSql.Selection.ALL);
    }

    Sources.NewSource asSource(String stream) {
        return new Sources.NewSource(stream, login.text(), null, null, name, name, List.of(), null);
    }

    DevApi.Exclusion exclusion(String stream, List<DevApi.Column> present, List<DevApi.Column> coming) {
        return new DevApi.Exclusion(stream, login.text(), name, present, coming);
    }

    void select(PublicationSql.Selection selection) {
        hasCurrentTrigger &= selection.equals(sql.selection());
        sql = new PublicationSql(name, selection);
    }

    /** Refuses a database that a cluster reads, also while that cluster is down. It changes nothing. */
    void requireNoCluster() throws SQLException, DevException {
        refuseAny(ClusterSlots.possible(name));
    }

    /** Refuses only a cluster that is reading, because the slot of another program is idle whenever that program restarts. */
    void requireNoActiveCluster() throws SQLException, DevException {
        refuseAny(ClusterSlots.active(name));
    }

    private void refuseAny(String slotQuery) throws SQLException, DevException {
        List<String> slots = name.equals(EMBEDDED_NAME) ? List.of() : texts(slotQuery);
        if (!slots.isEmpty()) {
            throw new DevException(ClusterSlots.refusal(slots.getFirst()));
        }
    }

    /** Returns true if the publication was missing. The address may then lead to another database, so a cluster is refused again. */
    boolean createPublication() throws SQLException, DevException {
        if (exists("select 1 from pg_publication where pubname = '" + name + "'")) {
            return false;
        }
        requireNoCluster();
        boolean sendsGenerated = exists("select 1 where current_setting('server_version_num')::int >= 180000");
        execute("create publication " + name + (publishesAll ? " for all tables" : "")
                + (sendsGenerated ? " with (publish_generated_columns = stored)" : "")
                + (isKept ? "" : "; comment on publication " + name + " is '" + SCRATCH + "'"));
        return true;
    }

    /** Does nothing unless the role is a superuser, as Postgres demands for an event trigger. */
    void createTrigger() throws SQLException {
        String missing = " and not exists (select from pg_event_trigger where evtname = '" + name + "')";
        if (!publishesAll
                && exists(
                        "select 1 where current_setting('is_superuser')::bool" + (hasCurrentTrigger ? missing : ""))) {
            execute(sql.trigger());
        }
        hasCurrentTrigger = true;
    }

    void chooseNamesOfPartitions() throws SQLException {
        if (exists(sql.lacksRootNames())) {
            execute(sql.useRootNames());
        }
    }

    List<Table> tables() throws SQLException {
        List<Table> tables = new ArrayList<>();
        try (Statement statement = connection().createStatement();
                ResultSet rows = statement.executeQuery(sql.tables() + " order by 2, 3")) {
            while (rows.next()) {
                tables.add(new Table(
                        rows.getString("nspname"),
                        rows.getString("relname"),
                        rows.getBoolean("partitioned"),
                        rows.getBoolean("published"),
                        Optional.ofNullable(rows.getString("problem")),
                        rows.getBoolean("wrong")));
            }
        }
        return tables;
    }

    List<String> columns(String table) throws SQLException {
        List<String> columns = new ArrayList<>();
        try (Statement statement = connection().createStatement();
                ResultSet rows = statement.executeQuery(sql.columns(table))) {
            while (rows.next()) {
                columns.add(rows.getString(1));
            }
        }
        return columns;
    }

    boolean publishes(String pattern) throws SQLException {
        return exists(sql.published(pattern));
    }

    /**
     * Adds or removes a table, unless the application is in the way. Under the lock, each row is either there already or becomes an event.
     *
     * @return true if the table was added, and had rows
     */
    boolean change(Table table) throws SQLException {
        try {
            execute("begin; set local lock_timeout = '100ms'; lock table " + table.rows() + " in share mode");
            if (table.published()) {
                execute("alter publication " + name + " drop table only " + table.quoted());
            } else {
                execute("alter publication " + name + " add table only " + table.quoted());
            }
            boolean hadRows = !table.published() && hasRows(table);
            execute("commit");
            return hadRows;
        } catch (SQLException e) {
            if (!OVERTAKEN.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            execute("rollback");
            return false;
        }
    }

    boolean hasRows(Table table) throws SQLException {
        return exists("select 1 from " + table.rows() + " limit 1");
    }

    /** A {@code DROP DATABASE} holds this lock while it waits up to five seconds for other sessions to end. */
    boolean isBeingDropped() throws SQLException {
        return exists("""
                select 1 from pg_locks l join pg_database d on d.oid = l.objid and d.datname = current_database()
                where l.classid = 'pg_database'::regclass and l.mode = 'AccessExclusiveLock' and l.granted
                """);
    }

    /** Ends the sessions of this run. Those of its node are named after the first eight characters of the cluster's id. */
    void leave(String clusterId) throws SQLException {
        execute("""
                select pg_terminate_backend(pid) from pg_stat_activity
                where datname = current_database() and usename = session_user and application_name like 'penstock:%.8s:%%'
                """.formatted(clusterId));
        disconnect();
    }

    /** Drops what killed runs have left, because their slots retain WAL and a server has only a few. */
    void removeAbandoned() throws SQLException, InterruptedException {
        for (String abandoned : abandoned()) {
            try {
                remove(abandoned);
            } catch (SQLException e) {
                LOG.debug("another run may be removing {}: {}", abandoned, e.getMessage());
            }
        }
    }

    List<String> abandoned() throws SQLException {
        return texts("""
                select pubname from pg_publication
                where pubname ~ '^penstock_dev_[a-z0-9]+$' and obj_description(oid, 'pg_publication') = '%s'
                  and pg_has_role(pubowner, 'usage')
                  and not exists (select from pg_stat_activity where application_name = pubname)
                  and not exists (select from pg_replication_slots where slot_name = pubname and (active or database <> current_database()))
                """.formatted(SCRATCH));
    }

    /** Removes what is not kept. The node must have ended. */
    public void close() throws SQLException, InterruptedException {
        disconnect();
        try {
            if (!isKept) {
                remove(name);
            }
        } catch (SQLException e) {
            if (!NO_DATABASE.equals(e.getSQLState())) {
                throw e;
            }
        } finally {
            disconnect();
        }
    }

    void remove(String run) throws SQLException, InterruptedException {
        // A sender that waits for open transactions while it creates the slot does not notice the end of its node.
        execute("select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = '" + run + "'");
        DemoDatabase.dropSlot(connection(), run);
        execute("drop schema if exists " + run + " cascade");
        execute("drop publication if exists " + run);
    }

    /** The next call connects again. */
    void disconnect() {
        Connection open = connection;
        connection = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (SQLException e) {
            LOG.debug("cannot close a connection: {}", e.getMessage());
        }
    }

    private Connection connection() throws SQLException {
        Connection open = connection;
        if (open == null) {
            open = login.connect();
            connection = open;
            execute("set application_name = " + name
                    + "; set lock_timeout = '2s'; set jit = off; set synchronous_commit = off;"
                    + " set default_transaction_isolation = 'read committed'");
        }
        return open;
    }

    private void execute(String statements) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            statement.execute(statements);
        }
    }

    private boolean exists(String query) throws SQLException {
        return !texts(query).isEmpty();
    }

    private List<String> texts(String query) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Statement statement = connection().createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }
}
