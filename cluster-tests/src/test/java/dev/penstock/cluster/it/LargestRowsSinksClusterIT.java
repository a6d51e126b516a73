package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Inserts, updates, moves and backfills rows of nearly 16 MiB for all sinks at once, on one node with the default heap. */
@Tag("sinks")
@Order(4)
@Weight(Weight.Kind.PROCESSES)
class LargestRowsSinksClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String TABLE =
            "create table large (id int primary key, n int, doc json, note text, numbers int[])";

    /** One character beyond Latin-1 doubles the size of a Java string. */
    private static final List<String> ROWS = List.of(
            "(id, doc) values (1, ('[' || repeat('{\"a\":1},', 2000000) || '{}]')::json)",
            "(id, doc) select 2, ('{' || string_agg('\"' || n || '\":0', ',') || '}')::json from generate_series(1, 1400000) n",
            "(id, note) values (3, repeat('x', 16700000) || chr(8364))",
            "(id, note) values (4, repeat('\"' || chr(1) || chr(10), 1670000) || chr(8364))",
            "(id, numbers) values (5, array_fill(0, array[8000000]))",
            "(id, doc) values (6, (repeat('[', 8000) || repeat(']', 8000))::json)");

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldWriteEachRowOrNameTheLimit(@TempDir Path directory) throws Exception {
        try (TestPostgres source = TestPostgres.started();
                TestPostgres copies = TestPostgres.started();
                Operator operator = new Operator(directory)) {
            source.execute(TABLE, "create publication penstock for table large");
            copies.execute(
                    TABLE,
                    "create schema unfit",
                    TABLE.replace("large", "unfit.large").replace("note text", "note int"));
            PenstockClient client = startNode(operator, source);
            try (EverySink sinks = EverySink.start(client, "main")) {
                createCopy(client, copies, "unfit");
                for (String row : ROWS) {
                    source.execute("insert into large " + row);
                }
                sinks.awaitSettled(6, TIMEOUT);

                // These events lack the large values, which the sinks read from their indexes or from the source.
                createCopy(client, copies, "public");
                source.execute("update large set n = 1 where id = 2", "update large set id = 7 where id = 4");
                client.sources().backfillShared("main", "public.large", "id = 3", 1_000);
                sinks.awaitSettled(9, TIMEOUT);

                assertThat(sinks.deadLetters())
                        .allMatch(letter -> letter.contains("deeper than 500 levels")
                                || letter.contains("MaximumMessageSize")
                                || letter.contains("exceeds a limit of Postgres"));
                await().atMost(TIMEOUT)
                        .until(() -> Long.parseLong(client.group("public").floor()) == 9
                                && Long.parseLong(client.group("unfit").floor()) == 9);
                String both =
                        "(select * from large union all select id, n, doc, null, numbers from unfit.large where id <> 2)";
                assertThat(digests(copies, both)).isEqualTo(digests(source, "large"));
                assertThat(client.group("unfit").deadLetters()).isEqualTo(4);
            } finally {
                assertThat(operator.node("n1").isAlive())
                        .as(operator.node("n1").logTail())
                        .isTrue();
            }
        }
    }

    private static List<String> digests(TestPostgres postgres, String rows) throws Exception {
        return postgres.query("select md5(t::text) from " + rows + " t order by id");
    }

    private static PenstockClient startNode(Operator operator, TestPostgres source) throws Exception {
        operator.place("n1", "127.0.0.1");
        source.execute("create role reader login superuser password 'secret'");
        operator.init(source.url("reader:secret", TestPostgres.DATABASE), "public.large", "n1");
        operator.edit("n1", text -> text + "\nwebhooks:\n  allowed_networks: [127.0.0.0/8]\n");
        operator.edit("n1", text -> text.replace("\nsource:\n", "\nsource:\n  whole_rows: false\n"));
        operator.start("n1");
        PenstockClient client = operator.client();
        await().atMost(Operator.PATIENCE).ignoreExceptions().until(() -> client.isHealthy("sources"));
        return client;
    }

    private static void createCopy(PenstockClient client, TestPostgres copies, String schema) {
        client.sinks()
                .create(
                        GroupSpec.named(schema)
                                .ofTables(List.of("*.*"))
                                .on("main")
                                .atMostDelivered(1),
                        "postgres",
                        Map.of("database", copies.url(), "target_schema", schema, "timeout", "2m"));
    }
}
