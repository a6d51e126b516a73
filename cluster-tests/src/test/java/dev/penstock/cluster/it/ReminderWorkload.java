package dev.penstock.cluster.it;

import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Seeded changes and migrations of a table whose rows become due. A long transaction has the odd ids for itself. No row gets the same time twice.
 * The table {@code allowed} has each due time that a matching row was committed with, and {@code overdue} those that must not fire.
 */
final class ReminderWorkload implements AutoCloseable {
    private static final String SCHEMA = """
            create table jobs (id int primary key, state0 text, time0 timestamp, note text);
            insert into jobs select n, 'open', now() - interval '1h' from generate_series(0, 39) n;
            create table overdue as select id, cast(time0 as timestamptz) + '1s' as due from jobs;
            create table allowed (like overdue);
            grant select on jobs to %s;
            alter publication %s add table jobs
            """;
    private static final String MATCHING =
            "select id, cast(TIME as timestamptz) + '1s' as due from jobs where STATE = 'open' and isfinite(TIME)";
    private static final List<String> TIMES = List.of(
            "null",
            "'infinity'",
            "'-infinity'",
            "clock_timestamp() + '1d'",
            "clock_timestamp() - interval '1d'",
            "clock_timestamp()",
            "clock_timestamp() - interval '950ms'",
            "clock_timestamp() - interval '700ms'",
            "clock_timestamp() + '1s'");
    private static final List<String> CHANGES = List.of(
            "insert into jobs (id, STATE, TIME) values (#, 'open', @) on conflict do nothing",
            "update jobs set TIME = @ where id = #",
            "update jobs set TIME = @, STATE = 'open' where id = #",
            "update jobs set STATE = 'done' where id = #",
            "update jobs set STATE = 'open' where id = #",
            "update jobs set note = md5(random()::text) where id = #",
            "delete from jobs where id = #");
    private static final List<String> MIGRATIONS = List.of(
            "alter table jobs add extra# float default random()",
            "alter table jobs rename TIME to time#; alter table jobs rename STATE to state#",
            "alter table jobs alter TIME type timestamptz",
            "alter table jobs alter TIME type timestamp",
            "alter table jobs alter id type bigint",
            "alter table jobs replica identity full",
            "create index on jobs (TIME) where STATE = 'open'",
            "create temporary table saved# as table jobs; truncate jobs; insert into jobs table saved#");

    private final Connection quick;
    private final Connection slow;
    private final Random random;
    private int migrations;
    private int names;

    ReminderWorkload(TestPostgres postgres, long seed) throws SQLException {
        this.quick = postgres.connect();
        this.slow = postgres.connect();
        this.random = new Random(seed);
        run(slow, "set timezone = 'UTC'");
        slow.setAutoCommit(false);
        run(quick, "set timezone = 'UTC'; " + SCHEMA.formatted(TestCluster.ROLE, TestCluster.PUBLICATION));
    }

    /** The long transaction stays open. */
    void change(int statements) throws SQLException {
        for (int i = 0; i < statements; i++) {
            int id = random.nextInt(200);
            run(
                    id % 2 == 0 ? quick : slow,
                    (any(CHANGES) + "; insert into allowed " + MATCHING + " and id = #")
                            .replace("#", Integer.toString(id))
                            .replace("@", any(TIMES)));
        }
    }

    void endLongTransaction() throws SQLException {
        if (random.nextInt(5) == 0) {
            slow.rollback();
        } else {
            slow.commit();
        }
    }

    void migrate() throws SQLException {
        endLongTransaction();
        String migration = any(MIGRATIONS).replace("#", Integer.toString(++migrations));
        run(quick, migration);
        names = migration.contains("rename") ? migrations : names;
    }

    /** Returns the id and the due time of each row that is due now. */
    List<String> due() throws SQLException {
        return firings("select * from (" + MATCHING + ") rows where due <= now()");
    }

    List<String> allowed() throws SQLException {
        return firings("table allowed");
    }

    private List<String> firings(String query) throws SQLException {
        List<String> all = new ArrayList<>();
        try (Statement statement = quick.createStatement();
                ResultSet row = statement.executeQuery(named(query + " except table overdue"))) {
            while (row.next()) {
                all.add(row.getInt(1) + " " + row.getTimestamp(2).toInstant());
            }
        }
        return all;
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String named(String sql) {
        return sql.replace("TIME", "time" + names).replace("STATE", "state" + names);
    }

    private void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(named(sql));
        }
    }

    @Override
    public void close() throws SQLException {
        quick.close();
        slow.close();
    }
}
