package dev.penstock.broker.node.fitness;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each of two nodes lacks something else, so only the third can do all the work. */
@Tag("slow")
class UnfitNodesIT {

    @Test
    void shouldNameUnfitNodesAndPassTheLeadershipToTheOneThatCanDoAll() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.own();
                TestEndpoint endpoint = new TestEndpoint()) {
            int fit = cluster.leader();
            int forgotten = (fit + 1) % 3;
            int keyless = (fit + 2) % 3;
            String webhook =
                    "{\"name\":\"hook\",\"filter\":{\"tables\":[\"*.*\"]},\"url\":\"" + endpoint.url("/hook") + "\"}";
            assertThat(cluster.send(fit, "POST", "/v1/webhooks", webhook).statusCode())
                    .isEqualTo(201);
            Path password = Files.writeString(cluster.configuration(forgotten).resolveSibling("old.password"), "old");
            restartWith(cluster, forgotten, "source.password", "old.password");
            restartWith(cluster, keyless, "a-master-key", "another-master-key");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.get(fit, "/v1/alerts"))
                            .contains(
                                    "node_without_source",
                                    "Node " + id(forgotten)
                                            + " could not read source main as the leader: Postgres refused the password",
                                    "node_without_sink",
                                    "Node " + id(keyless) + " could not send to webhook hook as the leader: ",
                                    "It works on ")
                            .doesNotContain("ALTER ROLE"));

            assertRefused(cluster, forgotten, "source main");
            assertRefused(cluster, keyless, "webhook hook");

            cluster.stop(fit);
            await().atMost(TIMEOUT).until(() -> cluster.electedLeader() != fit);
            cluster.startStopped();
            await().atMost(TIMEOUT).until(() -> cluster.electedLeader() == fit);
            long end = cluster.logEnd();
            cluster.postgres().execute("insert into notes values (1, 'hello')");
            cluster.awaitLogEnd(end + 1);

            Files.writeString(password, TestCluster.PASSWORD);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.get(fit, "/v1/alerts"))
                            .contains("node_without_sink")
                            .doesNotContain("node_without_source"));
        }
    }

    private static void assertRefused(InProcessCluster cluster, int unfit, String work) throws Exception {
        String why = id(unfit) + " would hand the leadership over at once, because it could not work for " + work;
        int leader = cluster.electedLeader();
        assertThat(cluster.get(leader, "/v1/cluster")).contains(why);
        assertThat(cluster.transferLeader(leader, unfit).body()).contains("MEMBER_CHANGE_REFUSED", why);
    }

    private static String id(int node) {
        return "n" + (node + 1);
    }

    private static void restartWith(InProcessCluster cluster, int node, String usual, String other) throws Exception {
        cluster.stop(node);
        Path file = cluster.configuration(node);
        Files.writeString(file, Files.readString(file).replace(usual, other));
        cluster.startStopped();
        cluster.awaitReady();
    }
}
