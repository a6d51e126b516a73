package dev.penstock.broker.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.testkit.TestPostgres;
import org.junit.jupiter.api.Test;

class DevDatabaseIT {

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
