package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second cluster, with a database of its own, is given the sinks of a first one. */
@Tag("slow")
@OnSharedCluster
class TakeoversIT {

    private static final String ROWS = "select translate(cast(t as text), ',()', ':') from %s.notes t order by id";

    private static void create(PenstockClient client, String name, String database, boolean isMirror) {
        client.sinks()
                .create(
                        GroupSpec.named(name).on("main").ofTables(List.of("public.notes")),
                        "postgres",
                        Map.of(
                                "database",
                                database,
                                "target_schema",
                                name,
                                "create_tables",
                                true,
                                "truncate",
                                true,
                                "mirror",
                                isMirror));
    }

    private static void awaitRows(TestPostgres postgres, String schema, String... rows) {
        await().atMost(TestCluster.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(postgres.queryIn("reports", ROWS.formatted(schema)))
                        .containsExactly(rows));
    }

    private static void awaitRefusal(PenstockClient client, String sink) {
        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(client.json("/v1/sinks/" + sink))
                        .contains("\"disabled\"", "has written " + sink + ".notes", "penstock sinks resume " + sink));
    }

    @Test
    void shouldWriteToTheTargetOfAnotherClusterOnlyWhenAnOperatorSaysSo(TestCluster first) throws Exception {
        TestPostgres postgres = first.postgres();
        postgres.execute("create database reports", "grant select on notes to " + TestCluster.ROLE);
        postgres.executeIn("reports", "create schema copy", "create schema mirror");
        String reports = postgres.url("postgres", "reports");
        create(first.client(), "copy", reports, false);
        create(first.client(), "mirror", reports, true);
        postgres.execute("insert into notes values (1, 'real'), (2, 'real')");
        awaitRows(postgres, "copy", "1:real", "2:real");
        awaitRows(postgres, "mirror", "1:real", "2:real");

        first.client().sinks().delete("copy");
        create(first.client(), "copy", reports, false);
        postgres.execute("insert into notes values (3, 'real')");
        awaitRows(postgres, "copy", "1:real", "2:real", "3:real");
        awaitRows(postgres, "mirror", "1:real", "2:real", "3:real");

        try (InProcessCluster second = InProcessCluster.own(1, TestPostgres.started(), new Schema.Notes())) {
            // With the same keys, a mirror would take the rows for its own.
            second.postgres()
                    .execute(
                            "grant select on notes to " + TestCluster.ROLE,
                            "insert into notes values (1, 'test'), (2, 'test')");
            await().atMost(TestCluster.TIMEOUT)
                    .until(() -> second.client().stream("main").events() >= 2);
            create(second.client(), "mirror", reports, true);
            awaitRefusal(second.client(), "mirror");
            create(second.client(), "copy", reports, false);
            second.postgres().execute("truncate notes", "insert into notes values (1, 'new')");
            awaitRefusal(second.client(), "copy");

            for (String schema : List.of("copy", "mirror")) {
                assertThat(postgres.queryIn("reports", ROWS.formatted(schema)))
                        .containsExactly("1:real", "2:real", "3:real");
            }

            second.client().sinks().resume("copy");
            awaitRows(postgres, "copy", "1:new");
        }
    }
}
