package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Documents;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the release ecf96aaf becomes one of this version node by node, and goes on with its table versions, documents and copies. */
@Tag("slow")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class UpgradeFromLevel6ClusterIT {
    private static final String JOIN =
            "select s.id || ' ' || s.%s || ' ' || count(b) from shelves s left join books b on b.shelf = s.id group by s.id order by s.id";

    @Test
    void shouldUpgradeNodeByNodeUnderLoadAndGoBackUntilItIsFinished() throws Exception {
        try (ReleasedCluster cluster = ReleasedCluster.start("ecf96aaf", TestCluster.LOCAL_WEBHOOKS)) {
            // given: a migration that the release has stored and copied
            TestPostgres postgres = cluster.postgres();
            PenstockClient client = cluster.client();
            await().until(() -> client.cluster().featureLevel() == 6);
            createDocumentsAndCopy(postgres, client);
            postgres.execute("alter table shelves rename name to label", "insert into books values (3, 2)");
            assertCopied(cluster, "label");

            // when
            assertThat(cluster.upgradeUnderLoad(6)).isGreaterThanOrEqualTo(6);
            postgres.execute(
                    "alter table shelves rename label to title",
                    "update shelves set title = 'moved'",
                    "update books set shelf = 2 where id = 1");

            // then
            assertCopied(cluster, "title");
            assertThat(client.tables(TestCluster.STREAM).history("shelves").toString())
                    .contains("\"from\":\"name\"", "\"from\":\"label\"");
            cluster.assertSameState();
        }
    }

    private static void createDocumentsAndCopy(TestPostgres postgres, PenstockClient client) throws Exception {
        postgres.execute(
                "create database copy",
                "create table shelves (id int primary key, name text)",
                "create table books (id int primary key, shelf int references shelves)",
                "alter publication " + TestCluster.PUBLICATION + " add table shelves, books",
                "insert into shelves values (1, 'top'), (2, 'low')",
                "insert into books values (1, 1), (2, 1)");
        client.documents().add("filled", null, Documents.Tree.of("shelves", "books"), null);
        client.sinks()
                .create(
                        GroupSpec.named("copy")
                                .ofTables(List.of("public.shelves", "public.books", "documents.filled"))
                                .from(StartAt.earliest()),
                        "postgres",
                        Map.of("database", postgres.url("postgres", "copy"), "create_tables", true));
        client.waitFor("copy", TestCluster.TIMEOUT);
    }

    private static void assertCopied(ReleasedCluster cluster, String column) throws Exception {
        cluster.client().waitFor("copy", TestCluster.TIMEOUT);
        List<String> joined = cluster.postgres().query(JOIN.formatted(column));
        String documents =
                "select id || ' ' || %s || ' ' || jsonb_array_length(books) from documents.filled order by id";
        assertThat(cluster.postgres().queryIn("copy", JOIN.formatted(column))).isEqualTo(joined);
        assertThat(cluster.postgres().queryIn("copy", documents.formatted(column)))
                .isEqualTo(joined);
    }
}
