package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.Documents;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestPostgres;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A search index of documents ends equal to the same join in SQL, although leaders are killed. {@code -Dseed} gives another workload. */
@Tag("sinks")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class JoinedIndexClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String NAME = "books";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A build or a large change takes minutes at this rate, so the leader dies in its middle. */
    private static final int SLOW = 4;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldEndWithAnIndexThatEqualsTheJoin(InProcessCluster cluster) throws Exception {
        TestPostgres postgres = cluster.postgres();
        try (SinkDestination index = SearchDestination.meilisearch()) {

            LibraryWorkload library = new LibraryWorkload(postgres, Long.getLong("seed", 1));
            cluster.addSource();
            PenstockClient client = cluster.client();
            client.documents().add(NAME, cluster.stream(), LibraryWorkload.TREE, SLOW);
            Map<String, Object> settings = Map.copyOf(index.sinks().get(0).settings());
            client.sinks()
                    .create(
                            cluster.group(NAME)
                                    .ofTables(List.of("documents." + NAME))
                                    .from(StartAt.earliest()),
                            "meilisearch",
                            settings);

            crashLeaderDuringScan(cluster, client, library);
            assertEqual(client, postgres, index);

            limitRate(client, SLOW);
            postgres.execute("update library.publishers set name = 'renamed' where id < 2");
            crashLeaderDuringScan(cluster, client, library);
            assertEqual(client, postgres, index);

            // No scan follows these changes, so none can hide a lost one.
            crashLeaderUnderLoad(cluster, library);
            assertEqual(client, postgres, index);

            postgres.execute("truncate library.loans");
            library.commit(50);
            assertEqual(client, postgres, index);

            postgres.execute("truncate library.books cascade");
            library.commit(100);
            assertEqual(client, postgres, index);
        }
    }

    private static void crashLeaderDuringScan(InProcessCluster cluster, PenstockClient client, LibraryWorkload library)
            throws Exception {
        await().atMost(TIMEOUT).until(() -> client.documents().describe(NAME).done() > 0);
        crashLeaderUnderLoad(cluster, library);
        limitRate(client, 10_000);
    }

    private static void crashLeaderUnderLoad(InProcessCluster cluster, LibraryWorkload library) throws Exception {
        library.commit(180);
        cluster.crashLeader(() -> library.commit(20));
        library.commit(200);
    }

    private static void limitRate(PenstockClient client, int rate) {
        client.documents().update(NAME, new Documents.Tree(null, null, null), rate);
    }

    private static void assertEqual(PenstockClient client, TestPostgres postgres, SinkDestination index)
            throws Exception {
        client.waitFor(NAME, TIMEOUT);
        Map<Integer, JsonNode> indexed = new HashMap<>();
        index.rows("documents-" + NAME)
                .forEach(document -> indexed.put(document.path("id").asInt(), document));
        for (String row : postgres.query(LibraryWorkload.JOIN)) {
            JsonNode joined = JSON.readTree(row);
            JsonNode found = indexed.remove(joined.path("id").asInt());
            assertThat(found).as("the document for %s", row).isNotNull();
            joined.properties()
                    .forEach(member ->
                            assertThat(found.path(member.getKey())).as(row).isEqualTo(member.getValue()));
        }
        assertThat(indexed).as("surplus documents").isEmpty();
    }
}
