package dev.penstock.broker.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

class DevDatabaseIT {
    private static DevDatabase run(TestPostgres postgres, String name) {
        return new DevDatabase(DatabaseLogin.parse(postgres.url()), name, false, false);
    }

    private static String slot(String name) {
        return "select pg_create_logical_replication_slot('" + name + "', 'pgoutput')";
    }

    private static Connection reading(TestPostgres postgres, String slot, String application) throws SQLException {
        Connection connection = DriverManager.getConnection(postgres.jdbcUrl()
                + "&replication=database&assumeMinServerVersion=10&preferQueryMode=simple&ApplicationName="
                + application);
        connection
                .unwrap(PGConnection.class)
                .getReplicationAPI()
                .replicationStream()
                .logical()
                .withSlotName(slot)
                .withSlotOption("proto_version", 1)
                .withSlotOption("publication_names", "any")
                .start();
        return connection;
    }

    @Test
    void shouldRefuseADatabaseOfAClusterThatIsDownBeforeItChangesAnything() throws Exception {
        try (TestPostgres postgres = TestPostgres.started()) {
            DevDatabase database = run(postgres, "penstock_dev_aaaaaa");
            // The last is the slot of a source with the name dev-orders.
            for (String name : List.of("penstock", "any_name", "penstock_dev_orders")) {
                postgres.execute(slot(name));

                assertThatThrownBy(database::createPublication)
                        .hasMessageStartingWith("use a database of your own")
                        .hasMessageContaining("slot " + name + ",");

                database.requireNoActiveCluster();
                postgres.execute("select pg_drop_replication_slot('" + name + "')");
            }
            assertThat(postgres.query("select pubname from pg_publication")).isEmpty();
            database.disconnect();
        }
    }

    @Test
    void shouldTellAClusterFromOtherRunsAndOtherPrograms() throws Exception {
        try (TestPostgres postgres = TestPostgres.started("cluster_name=" + ClusterSlots.EMBEDDED_SERVER)) {
            DevDatabase database = run(postgres, "penstock_dev_aaaaaa");
            postgres.execute(
                    "create database production",
                    "create publication penstock_dev_bbbbbb",
                    slot("penstock_dev_aaaaaa"),
                    slot("penstock_dev_bbbbbb"),
                    slot("penstock"),
                    slot("debezium"),
                    slot("late"),
                    "select pg_create_logical_replication_slot('decoded', 'test_decoding')");
            postgres.executeIn("production", slot("production"));

            try (Connection _ = reading(postgres, "debezium", "Debezium")) {
                try (Connection _ = reading(postgres, "late", "penstock:c1:n1:1")) {
                    assertThatThrownBy(database::requireNoActiveCluster).hasMessageContaining("slot late,");
                }
                await().until(() -> postgres.query(
                                "select 1 from pg_replication_slots where slot_name = 'late' and active")
                        .isEmpty());
                postgres.execute("select pg_drop_replication_slot('late')");

                assertThat(database.createPublication()).isTrue();
            }
            database.disconnect();
        }
    }

    @Test
    void shouldPublishStoredGeneratedColumnsAndLeaveUpdatesPossible() throws Exception {
        try (TestPostgres postgres = TestPostgres.started()) {
            // given
            assumeTrue(
                    Integer.parseInt(postgres.query("show server_version_num").getFirst()) >= 180_000);
            DevDatabase database = new DevDatabase(
                    DatabaseLogin.parse("postgresql://postgres@localhost:" + postgres.port() + "/postgres"),
                    "penstock_dev",
                    false,
                    false);
            database.select(PublicationSql.Selection.ALL);
            database.createPublication();
            database.createTrigger();

            // when
            postgres.execute("""
                    create table whole (id int, twice int generated always as (2 * id) stored);
                    alter table whole replica identity full;
                    create table keyed (id int primary key, twice int generated always as (2 * id) stored);
                    create table computed (id int, twice int generated always as (2 * id) virtual);
                    alter table computed replica identity full;
                    update whole set id = 1; update keyed set id = 1; update computed set id = 1""");

            // then
            assertThat(postgres.query("select tablename || attnames::text from pg_publication_tables"))
                    .containsExactlyInAnyOrder("whole{id,twice}", "keyed{id,twice}");
            assertThat(database.tables()).noneMatch(DevDatabase.Table::needsChange);
            database.disconnect();
        }
    }
}
