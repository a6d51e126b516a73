package dev.penstock.broker.features.sources.judge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.judge.Story.Twist;
import dev.penstock.broker.features.sources.judge.Story.Way;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

/**
 * The database of a story and its application. An order keeps its number {@code n} when its key changes, and each update raises its version
 * {@code v}. The orders up to 20 belong to the {@link Pending} transactions, and those above {@link #ROWS} are inserted later.
 */
final class Shop implements AutoCloseable {
    static final int ROWS = 600;

    /** A backfill with this condition stops in the middle of the table, after it has taken its snapshot, until {@link #openBarrier}. */
    static final String BARRIER = "id <> 3500 or public.barrier()";

    private static final String SCHEMA = """
            set role shop;
            create schema app;
            create table noise (id serial primary key);
            create table kinds (id int primary key);
            insert into kinds values (0), (1);
            create table app.orders (id int primary key, n int, v int default 0, kind int default 1 references kinds, state text default 'open',
                due timestamptz default now(), big text storage external default 'b', extra text default 'x') %s;
            insert into app.orders (id, n, kind, big)
                select 10 * n, n, n %% 2, repeat('b', case when n %% 7 = 0 then 2500 else 1 end) from generate_series(3, %d) n;
            create function barrier() returns boolean language sql set lock_timeout = 0 set statement_timeout = 0
                as 'select pg_advisory_xact_lock_shared(1); select true';
            create publication pub for table noise, kinds %s with (publish_via_partition_root)""";

    private static final String PARTITIONS = """
            partition by range (id);
            create table app.low partition of app.orders for values from (0) to (1000);
            create table app.high partition of app.orders for values from (1000) to (maxvalue)""";

    final TestPostgres postgres;
    private final Story story;
    private final Connection barrier;
    private final FutureTask<Boolean> application = new FutureTask<>(this::write);
    private volatile boolean isStopped;

    Shop(Story story) throws IOException, SQLException {
        this.story = story;
        this.postgres = TestPostgres.started(
                "synchronous_commit=local",
                "synchronous_standby_names=" + (story.hasStandby() ? "absent" : ""),
                "scram_iterations=1");
        boolean isPartitioned = story.way() == Way.PARTITION;
        postgres.execute(
                "create role shop login replication password 'secret'",
                "alter database postgres owner to shop",
                "create database copy owner shop",
                SCHEMA.formatted(isPartitioned ? PARTITIONS : "", ROWS, firstPublished()));
        if (isPartitioned) {
            postgres.execute("alter table app.orders detach partition app.low");
        } else if (story.has(Twist.FULL_IDENTITY) && story.way() != Way.COLUMN_LIST) {
            postgres.execute("alter table app.orders replica identity full");
        }
        // Otherwise the first chunk of so small a table may examine all rows.
        postgres.execute("alter role shop in database postgres set enable_sort = off");
        this.barrier = postgres.connect();
        barrier.createStatement().execute("select pg_advisory_lock(1)");
        new Thread(application, "shop").start();
    }

    private String firstPublished() {
        return switch (story.way()) {
            case ADD_TABLE, PATTERN, ALTER_PUBLICATION -> "";
            case ROW_FILTER -> ", app.orders where (id >= 1000)";
            case COLUMN_LIST -> ", app.orders (id, n, v, kind, state, due, big)";
            case NEW_SOURCE, ADOPTED_SLOT, PARTITION, RESYNC -> ", app.orders";
        };
    }

    String url(String database) {
        return postgres.url("shop:secret", database) + "?sslmode=require";
    }

    private boolean write() throws SQLException {
        SplittableRandom random = new SplittableRandom(story.seed());
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            for (int next = ROWS + 10; !isStopped && !story.has(Twist.QUIET); next++) {
                String one = " where n = " + random.nextInt(21, ROWS);
                String change = switch (random.nextInt(12)) {
                    case 0 -> "insert into app.orders (id, n) values (10 * %1$d, %1$d)".formatted(next);
                    case 1 -> "delete from app.orders" + one + " and n % 3 = 0";
                    case 2 -> "update app.orders set v = v + 1, state = 'paid'" + one;
                    case 3 -> changeOfKeys(one);
                    default -> "update app.orders set v = v + 1" + one;
                };
                statement.execute(change);
                // This is the pace of the application.
                statement.execute("select pg_sleep(0.04)");
            }
        }
        return true;
    }

    /** Moves orders from the end of the table to its first chunk, or back. */
    private String changeOfKeys(String where) {
        return "update app.orders set v = v + 1, id = case when id = 10 * n then id - 2995 else 10 * n end" + where
                + " and n between 400 and 480 and " + story.has(Twist.KEYS_CHANGE);
    }

    /** Inserts the order 1, updates 3 and deletes 5. */
    Pending writeBeforePublication() throws SQLException {
        return pending(story.before(), story.way() == Way.PARTITION ? "app.low" : "app.orders", 1, 3);
    }

    Pending writeAfterPublication() throws SQLException {
        return pending(story.after(), "app.orders", ROWS + 1, 11);
    }

    /** Updates the order 15 to its version 1. */
    Pending writeBeforeComparison() throws SQLException {
        return pending(Pending.State.AWAITS_STANDBY, "app.orders", ROWS + 2, 15);
    }

    private Pending pending(Pending.State state, String table, int inserted, int updated) throws SQLException {
        Pending pending = new Pending(postgres, state, """
                insert into %1$s (id, n) values (10 * %2$d, %2$d);
                update %1$s set v = v + 1 where n = %3$d;
                delete from %1$s where n = %3$d + 2""".formatted(table, inserted, updated));
        if (state == Pending.State.AWAITS_STANDBY && story.has(Twist.FLOOD)) {
            postgres.execute(
                    "do $$ begin for i in 1..33000 loop insert into noise default values; commit; end loop; end $$");
        }
        return pending;
    }

    void changeManyRows() throws SQLException {
        postgres.execute(
                "update app.orders set v = v + 1 where n > 20 and n % 3 <> 1",
                "delete from app.orders where n in (351, 500)", changeOfKeys(" where n % 3 = 1"));
    }

    boolean isAtBarrier() throws SQLException {
        return has("pg_locks where not granted and locktype = 'advisory'");
    }

    void openBarrier() throws SQLException {
        barrier.close();
    }

    boolean has(String rows) throws SQLException {
        return !postgres.query("select 1 from " + rows).isEmpty();
    }

    void stopWriting() throws Exception {
        isStopped = true;
        application.get();
    }

    List<JsonNode> orders(String where) throws SQLException, IOException {
        return ordersIn(TestPostgres.DATABASE, where);
    }

    List<JsonNode> ordersIn(String database, String where) throws SQLException, IOException {
        List<JsonNode> orders = new ArrayList<>();
        for (String json : postgres.queryIn(database, "select to_json(o) from app.orders o where " + where)) {
            orders.add(Api.JSON.readTree(json));
        }
        return orders;
    }

    /** Returns an order as it is compared. */
    static String text(JsonNode order) {
        return "n=%s id=%s v=%s %s extra=%s big=%d"
                .formatted(
                        order.get("n"),
                        order.get("id"),
                        order.get("v"),
                        order.get("state"),
                        order.get("extra"),
                        order.path("big").asText().length());
    }

    @Override
    public void close() throws IOException {
        isStopped = true;
        postgres.close();
    }
}
