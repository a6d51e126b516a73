package dev.penstock.cluster.it;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** A name in Postgres, whose table gets changes and migrations. In their SQL, {@code @} stands for the name and {@code #} for a new number. */
final class QueriedName {

    enum Effect {
        /** A query should not need a backfill. */
        NONE,
        NEEDS_BACKFILL,
        /** No backfill helps until the migration is undone. */
        OBSTACLE
    }

    /** @param kinds the values of {@code relkind} for which it is */
    record Migration(String kinds, Effect effect, String undo, List<String> transactions) {

        Migration(String kinds, Effect effect, String... transactions) {
            this(kinds, effect, "", List.of(transactions));
        }

        static Migration obstacle(String kinds, String sql, String undo) {
            return new Migration(kinds, Effect.OBSTACLE, undo, List.of(sql));
        }
    }

    private static final String COLUMNS = "(id int, part int, n int, big text storage external, "
            + "note text default md5(random()::text), secret text, primary key (id, part))";

    private static final String PLAIN = "create table @_# " + COLUMNS + "; alter publication penstock add table @_#;";

    private static final String PARTITIONED = "create table @_# " + COLUMNS + " partition by list (part);"
            + " create table @_#_1 partition of @_# for values in (1); create table @_#_2 partition of @_# for values in (2);"
            + " create table @_#_3 partition of @_# for values in (3); alter publication penstock add table @_#;";

    private static final String COPY =
            "insert into @_# select id, 1 + id % 2, n from @ where id % 3 > 0 on conflict do nothing;";
    private static final String SWAP = "alter table @ rename to @_old_#; alter table @_# rename to @;";
    private static final String LEAVE = "alter publication penstock drop table @;";
    private static final String ENTER = "alter publication penstock add table @";
    private static final String WRITE = "update @ set n = n + 1 where id % 2 = 0; delete from @ where id % 5 = 0;";

    /** In these, {@code $} stands for one of the partitions, and {@code ?} for its value. */
    static final List<Migration> MIGRATIONS = List.of(
            new Migration("rp", Effect.NONE, "alter table @ add c# int"),
            new Migration("rp", Effect.NONE, "alter table @ add c# text default 'old'"),
            new Migration("rp", Effect.NONE, "alter table @ rename note to note#", "alter table @ add note text"),
            new Migration("rp", Effect.NONE, "alter table @ drop note", "alter table @ add note text"),
            new Migration("rp", Effect.NONE, "alter table @ alter note type varchar"),
            new Migration("rp", Effect.NONE, "alter table @ replica identity full"),
            new Migration("rp", Effect.NONE, "truncate @", "insert into @ values (#, ?, 0)"),
            new Migration("r", Effect.NEEDS_BACKFILL, "vacuum full @"),
            new Migration(
                    "r",
                    Effect.NONE,
                    "alter table @ rename to @_#",
                    "update @_# set n = n + 1",
                    "alter table @_# rename to @"),
            new Migration("p", Effect.NONE, "create table @_# partition of @ for values in (#)"),
            new Migration("rp", Effect.NEEDS_BACKFILL, "alter table @ add c# int default (random() * 100)"),
            new Migration("rp", Effect.NEEDS_BACKFILL, "alter table @ alter n type bigint using n * 2 + 1"),
            new Migration("rp", Effect.NEEDS_BACKFILL, LEAVE, WRITE, ENTER),
            new Migration("rp", Effect.NEEDS_BACKFILL, "drop table @", PLAIN + "alter table @_# rename to @"),
            new Migration("rp", Effect.NEEDS_BACKFILL, PLAIN, COPY, SWAP, "update @_old_# set n = -1"),
            new Migration("rp", Effect.NEEDS_BACKFILL, PARTITIONED, COPY, SWAP, "update @_old_# set n = -1"),
            new Migration("rp", Effect.NEEDS_BACKFILL, PARTITIONED + COPY + SWAP + "drop table @_old_#"),
            new Migration(
                    "r",
                    Effect.NEEDS_BACKFILL,
                    LEAVE + ENTER,
                    List.of(LEAVE + ENTER + " (id, part, n, big); alter table @ replica identity default")),
            new Migration(
                    "p",
                    Effect.NEEDS_BACKFILL,
                    "create table @_# partition of @ for values in (#); insert into @ values (#, #, 0)"),
            new Migration("p", Effect.NEEDS_BACKFILL, "truncate $"),
            new Migration(
                    "p", Effect.NEEDS_BACKFILL, "create table @_# partition of @ for values in (#)", "drop table $"),
            new Migration(
                    "p",
                    Effect.NEEDS_BACKFILL,
                    "create table @_# partition of @ for values in (#)",
                    "alter table @ detach partition $"),
            new Migration(
                    "p",
                    Effect.NEEDS_BACKFILL,
                    "create table @_# partition of @ for values in (#); alter publication penstock add table $",
                    "alter table @ detach partition $",
                    "update $ set n = -1"),
            new Migration(
                    "p",
                    Effect.NEEDS_BACKFILL,
                    "alter table @ detach partition $",
                    "update $ set n = -1",
                    "alter table @ attach partition $ for values in (?)"),
            new Migration(
                    "p",
                    Effect.NEEDS_BACKFILL,
                    "create table @_# (like @ including all); insert into @_# values (#, #, 0)",
                    "alter table @ attach partition @_# for values in (#)"),
            Migration.obstacle("r", LEAVE + ENTER + " where (id % 2 = 0)", LEAVE + ENTER),
            Migration.obstacle("rp", LEAVE, ENTER),
            Migration.obstacle(
                    "p",
                    LEAVE + "alter publication penstock add table $",
                    "alter publication penstock drop table $;" + ENTER),
            Migration.obstacle("p", "alter table $ set unlogged", "alter table $ set logged"),
            Migration.obstacle(
                    "r", "create table @_# () inherits (@); insert into @_# values (#, 1, 0)", "drop table @_#"));

    private static final String PARTITIONS = """
            select relname || ' ' || substring(pg_get_expr(relpartbound, oid) from '\\d+')
            from pg_class join pg_inherits on inhrelid = oid where inhparent = '@'::regclass and relispartition order by oid""";

    /** No update touches the large value, and a row can change its key and its partition. */
    private static final String CHANGES = """
            select pg_logical_emit_message(true, 'penstock:context', '{"user": "@"}');
            update @ set n = n + 1 where id %% 3 = %1$s %% 3;
            update @ set id = id + 1000000, part = ? where id %% 7 = %1$s %% 7;
            delete from @ where id %% 11 = %1$s %% 11;
            insert into @ (id, part, n, big) select # * 10 + i, ?, i, case when i = 1 then repeat(md5('#'), 100) end from generate_series(1, 4) i;
            """;

    final String name;

    /** The ids of the transactions that have inserted rows under the name while all its changes were published. */
    final List<String> transactions = new ArrayList<>();

    private final Connection connection;
    private final RandomGenerator random;
    private int number = 10;
    private String undo = "";
    private boolean hasObstacle;

    QueriedName(Connection connection, RandomGenerator random, String name, boolean isPartitioned) throws SQLException {
        this.connection = connection;
        this.random = random;
        this.name = name;
        execute(filled((isPartitioned ? PARTITIONED : PLAIN) + "alter table @_# rename to @", "", "1"));
    }

    boolean hasObstacle() {
        return hasObstacle;
    }

    boolean allows(Migration migration) throws SQLException {
        return migration.kinds.contains(
                query("select relkind from pg_class where oid = '@'::regclass").getFirst());
    }

    /** Returns whether the last migration had something to undo. */
    boolean undo() throws SQLException {
        execute(undo);
        hasObstacle = false;
        return !undo.isEmpty();
    }

    void migrate(Migration migration) throws SQLException {
        String[] partition = anyPartition();
        number++;
        for (String sql : migration.transactions) {
            execute(filled(sql, partition[0], partition[1]));
        }
        hasObstacle = migration.effect == Effect.OBSTACLE;
        undo = filled(migration.undo, partition[0], partition[1]);
    }

    void change() throws SQLException {
        number++;
        execute("begin");
        execute(filled(CHANGES.formatted(random.nextInt(1_000)), "", anyPartition()[1]));
        if (!hasObstacle()) {
            transactions.addAll(query("select pg_current_xact_id()"));
        }
        execute("commit");
    }

    /** Returns the tables under whose names its rows are published. */
    List<String> published() throws SQLException {
        return query(
                "select 'public.' || relid::regclass from pg_get_publication_tables('penstock')"
                        + " join pg_class on oid = relid where relpersistence = 'p' and coalesce(pg_partition_root(relid), relid) = '@'::regclass");
    }

    /** Returns each row as JSON, without the columns that a list of the publication leaves out. */
    List<String> rows() throws SQLException {
        return query("""
                select to_jsonb(t) - array(select attname::text from pg_attribute, pg_publication_tables
                    where attrelid = '@'::regclass and tablename = '@' and attname <> all (attnames)) from @ t""");
    }

    private String[] anyPartition() throws SQLException {
        List<String> all = query(PARTITIONS);
        return (all.isEmpty() ? "none 1" : all.get(random.nextInt(all.size()))).split(" ", -1);
    }

    private String filled(String sql, String partition, String value) {
        return sql.replace("@", name)
                .replace("#", "" + number)
                .replace("$", partition)
                .replace("?", value);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql.replace("@", name))) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
