package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.penstock.client.DeadLetters;
import dev.penstock.client.ExactlyOnce;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Transform;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Exactly-once processing with both clients, and the typed rows that it works on. */
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ExactlyOnceClusterIT {

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;
    private final DataSource database;

    ExactlyOnceClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        client = cluster.client();
        database = Balances.database(postgres.jdbcUrl());
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
    }

    @Test
    void shouldPassTheTestsOfTypeScript() throws Exception {
        try (Application tests = Application.start(
                NpmProject.TYPESCRIPT_CLIENT.directory(),
                Application.variables(cluster, "admin"),
                "node",
                "build/test/exactly-once.cluster.js")) {
            tests.awaitExit(0);
        }
    }

    @Test
    void shouldUndoWorkThatFailsInAnyWayAndThenDoItOnce() throws Exception {
        Message message = firstOf(ofOrders("once"), "once");
        ExactlyOnce once = ExactlyOnce.open(client, "once", database);
        postgres.execute("create table work (n int)");
        ExactlyOnce.Handler work = (same, transaction) -> execute(transaction, "insert into work values (1)");
        List<ExactlyOnce.Handler> failures = List.of(
                (same, transaction) -> fail("thrown"),
                (same, transaction) -> transaction.rollback(),
                (same, transaction) -> assertThatThrownBy(() -> execute(transaction, "select 1 / 0")));

        for (ExactlyOnce.Handler failure : failures) {
            ExactlyOnce.Handler failing = (same, transaction) -> {
                work.handle(same, transaction);
                failure.handle(same, transaction);
            };
            assertThatThrownBy(() -> once.handler(failing).handle(message)).isNotNull();
        }
        FutureTask<Boolean> second = new FutureTask<>(() -> {
            once.handler(work).handle(message);
            return true;
        });
        ExactlyOnce.Handler overtaken = (same, transaction) -> {
            work.handle(same, transaction);
            new Thread(second).start();
            Awaitility.await()
                    .atMost(Application.TIMEOUT)
                    .until(() -> !postgres.query("select 1 from pg_locks where not granted")
                            .isEmpty());
        };
        once.handler(overtaken).handle(message);

        assertThat(second).succeedsWithin(Application.TIMEOUT);
        assertThat(postgres.query("table work")).hasSize(1);
    }

    @Test
    void shouldKeepAnIdUntilItsMessageIsAcknowledged() throws Exception {
        Message message = firstOf(ofOrders("clean").atMostDelivered(1), "clean");
        ExactlyOnce once = ExactlyOnce.open(client, "clean", database, Duration.ofMillis(1));
        postgres.execute("insert into penstock_processed select name, n, now() - interval '1 day'"
                + " from generate_series(1, 10001) n, unnest(array['clean', 'other']) name");

        once.handler((same, transaction) -> {}).handle(message);
        assertThat(processed("clean")).as("in flight").isOne();

        client.nack("clean", List.of(message.receipt()), Duration.ZERO);
        Awaitility.await()
                .atMost(Application.TIMEOUT)
                .until(() -> client.group("clean").deadLetters() == 1);
        assertThat(once.cleanUp()).as("dead").isZero();

        client.deadLetters("clean").redrive(DeadLetters.Selection.ALL);
        Message again = receive("clean");
        assertThat(once.cleanUp()).as("redriven").isZero();

        client.ack("clean", List.of(again.receipt()));
        Awaitility.await().atMost(Application.TIMEOUT).until(() -> once.cleanUp() == 1);
        assertThat(processed("other")).isEqualTo(10_001);
    }

    @Test
    void shouldTakeNoColumnForAnIdAndNotFeedOnItsOwnTable() throws Exception {
        Message row = firstOf(ofOrders("rows").transformedBy(Transform.none().format("row")), "rows");
        client.createGroup(GroupSpec.named("all").matching("metadata.table != 'orders'"));
        ExactlyOnce once = ExactlyOnce.open(client, "all", database);
        String publication = "alter publication " + TestCluster.PUBLICATION;
        postgres.execute(publication + " add table penstock_processed");
        postgres.execute("insert into penstock_processed values ('published', '1')");
        Message own = receive("all");
        postgres.execute(publication + " drop table penstock_processed");
        ExactlyOnce.Handler never = (message, transaction) -> fail("handled");

        once.handler(never).handle(own);

        assertThat(processed("all")).isZero();
        assertThatThrownBy(() -> ExactlyOnce.open(client, "rows", database)).hasMessageContaining("a format or a body");
        assertThatThrownBy(() -> once.handler(never).handle(row)).hasMessageContaining("a format or a body");
    }

    @Test
    void shouldMapTheValuesThatPostgresWrites() throws Exception {
        record Price(BigDecimal net) {}
        record Kinds(
                long id,
                List<BigDecimal> amounts,
                float small,
                double large,
                Instant at,
                LocalDateTime local,
                LocalDate date,
                OffsetTime opens,
                UUID token,
                byte[] bytes,
                Price price) {}
        postgres.execute(
                "create table kinds (id bigint primary key, amounts numeric[], small real, large float8,"
                        + " at timestamptz, local timestamp, date date, opens timetz, token uuid, bytes bytea, price jsonb)",
                "alter publication " + TestCluster.PUBLICATION + " add table kinds");
        client.createGroup(GroupSpec.named("kinds").matching("metadata.table == 'kinds'"));

        postgres.execute("""
                insert into kinds values (9223372036854775807, '{19.90}', 0.1, 1e23, '2026-11-21 12:00:00.123456+02', '2026-11-21 10:00',
                  '2026-11-21', '10:00+02', '00000000-0000-0001-0000-000000000002', '\\x01ff', '{"net":1.10}')""");

        assertThat(receive("kinds").event().row(Kinds.class))
                .usingRecursiveComparison()
                .isEqualTo(new Kinds(
                        Long.MAX_VALUE,
                        List.of(new BigDecimal("19.90")),
                        0.1f,
                        Double.parseDouble("1e23"),
                        Instant.parse("2026-11-21T10:00:00.123456Z"),
                        LocalDateTime.parse("2026-11-21T10:00"),
                        LocalDate.parse("2026-11-21"),
                        OffsetTime.parse("10:00+02:00"),
                        new UUID(1, 2),
                        new byte[] {1, -1},
                        new Price(new BigDecimal("1.10"))));
    }

    /** The group gets the orders that have its name as their note. */
    private static GroupSpec ofOrders(String name) {
        return GroupSpec.named(name)
                .ofTables(List.of("public.orders"))
                .accepting("missing_old_values")
                .matching("record.note == '" + name + "'");
    }

    private Message firstOf(GroupSpec group, String name) throws SQLException {
        client.createGroup(group);
        postgres.execute("insert into orders (note) values ('" + name + "')");
        return receive(name);
    }

    private Message receive(String group) {
        ReceiveOptions one =
                ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(5)).visibleAfter(Application.TIMEOUT);
        return Awaitility.await()
                .atMost(Application.TIMEOUT)
                .until(() -> client.receive(group, one).messages(), found -> !found.isEmpty())
                .get(0);
    }

    private int processed(String group) throws SQLException {
        return Integer.parseInt(
                postgres.query("select count(*) from penstock_processed where group_name = '" + group + "'")
                        .get(0));
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
