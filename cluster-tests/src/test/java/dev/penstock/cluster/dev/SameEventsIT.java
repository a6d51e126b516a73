package dev.penstock.cluster.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.ThrowawayNode;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same resource file and the same writes give the same events in a throw-away node and in a cluster, however a test makes its tables. */
@Tag("slow")
@OnSharedCluster(perTest = true)
class SameEventsIT {
    private static final String FILE = """
            {"sources": [{"name": "%1$s", "url": "%2$s", "tables": ["public.orders", "public.visits", "public.notes"],
                "excluded_columns": {"public.orders": ["secret"], "public.visits": ["address"]}}],
             "documents": [{"name": "order", "stream": "%1$s", "root": "public.orders"}],
             "timers": [{"name": "unpaid", "stream": "%1$s", "table": "public.orders", "due": "at + 30m", "max_overdue": "1h"}],
             "groups": [{"name": "changes", "stream": "%1$s", "ordering": "none", "filter": {"tables": ["public.*"]}},
                {"name": "documents", "stream": "%1$s", "filter": {"tables": ["documents.order"]}},
                {"name": "reminders", "stream": "%1$s", "filter": {"tables": ["timers.unpaid"]}}]}
            """;
    private static final String CREATE = """
            create table orders (id bigint primary key, secret text, at timestamptz);
            alter table orders add amount numeric;
            create table visits (id int primary key, address text, page text) partition by range (id);
            create table visits_1 partition of visits for values from (0) to (100);
            create table notes (id int primary key);
            create table old_notes (primary key (id)) inherits (notes);
            create table sessions (id int primary key)
            """;
    private static final String ROOT_NAMES = "create publication penstock with (publish_via_partition_root = true)";
    private static final String DROP = "drop table orders, visits, notes, old_notes, sessions";
    private static final Map<String, Integer> COUNTS = Map.of("changes", 5, "reminders", 1);

    private final String writes = """
            insert into orders values (9007199254740993, 'hidden', '%s', 19.90);
            insert into visits values (1, 'hidden', '/');
            update visits set page = '/cart';
            delete from visits;
            insert into old_notes values (1);
            insert into sessions values (1)
            """.formatted(Instant.now().minus(Duration.ofMinutes(31)));

    @TempDir
    Path directory;

    @Test
    void shouldGiveATestTheEventsOfProduction(TestCluster cluster) throws Exception {
        TestPostgres postgres = cluster.postgres();
        postgres.execute("create database shop", "create database test_shop");
        postgres.executeIn("shop", CREATE, ROOT_NAMES);
        postgres.executeIn("test_shop", CREATE, ROOT_NAMES);
        String file = FILE.formatted(cluster.stream(), postgres.url("postgres", "shop"));
        Map<String, List<String>> expected = inProduction(cluster, file);
        assertThat(expected.toString())
                .contains("insert visits ", "insert old_notes ")
                .doesNotContain("hidden");

        try (ThrowawayNode node = start(postgres.url("postgres", "test_shop"), file)) {
            node.reset();
            assertThat(inTest(node, postgres)).as("with the first tables").isEqualTo(expected);

            postgres.executeIn("test_shop", DROP, CREATE);
            node.reset();
            assertThat(inTest(node, postgres))
                    .as("with tables from before the reset")
                    .isEqualTo(expected);

            postgres.executeIn("test_shop", DROP);
            node.reset();
            postgres.executeIn("test_shop", CREATE);
            assertThat(inTest(node, postgres))
                    .as("with tables from after the reset")
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldSayWhenARoleWithoutTheTriggerCannotGiveThem(TestCluster cluster) throws Exception {
        TestPostgres postgres = cluster.postgres();
        postgres.execute("create role app login replication password 'secret'", "create database test_shop owner app");
        postgres.executeIn("test_shop", "set role app", CREATE, ROOT_NAMES);
        String file =
                FILE.formatted("shop", "unused").replace("[\"public.*\"]", "[\"public.*\"], \"actions\": [\"insert\"]");

        try (ThrowawayNode node = start(postgres.url("app:secret", "test_shop"), file)) {
            postgres.executeIn("test_shop", "set role app", DROP, CREATE);
            node.reset();
            assertThat(inTest(node, postgres).toString())
                    .contains("insert orders ", "insert visits ", "insert unpaid ")
                    .doesNotContain("hidden");

            postgres.executeIn("test_shop", DROP);
            node.reset();
            postgres.executeIn("test_shop", "set role app", "begin;" + CREATE + ";" + writes + "; commit");
            assertThatThrownBy(() -> node.drain("changes", message -> {}))
                    .hasMessageContaining("reset the node after you create the tables");
        }
    }

    private ThrowawayNode start(String url, String file) throws Exception {
        return ThrowawayNode.start(
                url, Files.writeString(directory.resolve("a \"file\".json"), file), BrokerProgram.command());
    }

    private Map<String, List<String>> inProduction(TestCluster cluster, String file) throws Exception {
        cluster.client().resources().apply((ObjectNode) new ObjectMapper().readTree(file), false, false);
        await().atMost(TestCluster.TIMEOUT)
                .until(() ->
                        cluster.client().timers().describe("unpaid").state().equals("live"));
        cluster.postgres().executeIn("shop", writes);
        Map<String, List<String>> events = new TreeMap<>();
        COUNTS.forEach((group, count) -> {
            List<Message> messages = new ArrayList<>();
            await().atMost(TestCluster.TIMEOUT).until(() -> {
                messages.addAll(
                        cluster.client().receive(group, ReceiveOptions.upTo(10)).messages());
                return messages.size() >= count;
            });
            events.put(group, described(messages));
        });
        return events;
    }

    private Map<String, List<String>> inTest(ThrowawayNode node, TestPostgres postgres) throws Exception {
        postgres.executeIn("test_shop", writes);
        Map<String, List<String>> events = new TreeMap<>();
        for (String group : COUNTS.keySet()) {
            events.put(group, described(node.drain(group, message -> {})));
        }
        assertThat(described(node.drain("documents", message -> {})))
                .last()
                .asString()
                .contains("19.90")
                .doesNotContain("hidden");
        return events;
    }

    private static List<String> described(List<Message> messages) {
        return messages.stream()
                .map(Message::event)
                .map(SameEventsIT::described)
                .toList();
    }

    private static String described(Event event) {
        return event.action() + " " + event.table() + " " + event.key() + " " + event.row() + " " + event.changes();
    }
}
