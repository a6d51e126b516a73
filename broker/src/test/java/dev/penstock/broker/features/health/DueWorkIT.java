package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The figures of a real cluster whose Postgres holds back a change. */
@OnSharedCluster
@Tag("slow")
class DueWorkIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final TestCluster cluster;

    DueWorkIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns -1 while the node knows no figure. */
    private double lagSeconds(int node, String kind) throws Exception {
        for (JsonNode worker : JSON.readTree(cluster.get(node, "/v1/cluster")).required("workers")) {
            if (worker.required("kind").asText().equals(kind)) {
                return worker.required("lag_seconds").asDouble();
            }
        }
        return -1;
    }

    private void awaitStandbys(String slots) throws SQLException {
        cluster.postgres()
                .execute("alter system set synchronized_standby_slots = '" + slots + "'", "select pg_reload_conf()");
    }

    @Test
    void shouldKeepTheLagOfASourceOnANewLeaderUntilTheChangeIsStored() throws Exception {
        cluster.client().createGroup(GroupSpec.named("readers"));
        cluster.postgres().execute("select pg_create_physical_replication_slot('absent', true)");
        awaitStandbys("absent");
        int next = cluster.follower();
        await().atMost(TestCluster.TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
            cluster.postgres().execute("insert into notes select count(*), 'held back' from notes");
            return lagSeconds(next, "source") > 5;
        });

        cluster.client().members().transferLeader("n" + (next + 1));

        List<Double> seen = new ArrayList<>();
        await().atMost(TestCluster.TIMEOUT).until(() -> {
            double lag = lagSeconds(next, "source");
            seen.add(lag);
            return lag > 12;
        });
        assertThat(seen).allMatch(lag -> lag > 5 || lag < 0);
        assertThat(JSON.readTree(cluster.get(next, "/v1/sources/main"))
                        .required("lag_seconds")
                        .asDouble())
                .isGreaterThan(12);
        awaitStandbys("");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> lagSeconds(next, "source") == 0 && lagSeconds(next, "group") > 0);
    }
}
