package dev.penstock.replicator.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The WAL has no command ids, so a row of the catalog that Postgres has replayed has the cmin 0. */
@Tag("slow")
class ReplayedPartitionsIT {

    private static List<Boolean> mayHaveBroughtRows(TestPostgres postgres) throws SQLException {
        TableName root = TableName.parse("public.p");
        try (Connection connection = postgres.connect()) {
            PgTableShapes shapes =
                    new PgTableShapes(connection, "penstock", () -> CaptureFilter.ALL, PgTableShapes.Sizes.OF_ALL);
            return shapes.named(root).table(root).orElseThrow().partitions().stream()
                    .map(TableShape.Partition::mayHaveBroughtRows)
                    .toList();
        }
    }

    /** The image of a page keeps the ids, so with these images only some of the rows lose theirs. */
    @ParameterizedTest
    @ValueSource(strings = {"full_page_writes=off", "full_page_writes=on"})
    void shouldNotTakeAnAttachedPartitionForACreatedOneAfterACrash(String setting) throws Exception {
        try (TestPostgres postgres = TestPostgres.started(setting, "bgwriter_lru_maxpages=0")) {
            postgres.execute(
                    "create table p(id int primary key) partition by list (id)",
                    "checkpoint",
                    "begin; create table filled(like p including all); insert into filled values (1);"
                            + " alter table p attach partition filled for values in (1); commit",
                    "create table empty partition of p for values in (2)");

            postgres.kill();
            postgres.start();
            // The first command of a transaction really has the id 0.
            postgres.execute("create table later partition of p for values in (3)", "insert into p values (3)");

            assertThat(mayHaveBroughtRows(postgres)).containsExactly(true, false, false);
        }
    }
}
