package dev.penstock.cluster.it;

import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests in {@code client/typescript/test} of the consumer's WebSocket, and of lost responses and silent nodes. */
@OnSharedCluster(SampleTables.class)
@Tag("slow")
class TypeScriptReadAheadClusterIT {
    private static final int ROWS = 120;

    @Test
    void shouldPassTheTestsThatNeedACluster(TestCluster cluster) throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
        long from = Rows.insert(cluster, ROWS);

        NpmProject.TYPESCRIPT_CLIENT.run(
                "env",
                // Only the leader responds in the compact form.
                "PENSTOCK_URL=" + cluster.uri(cluster.leader(), ""),
                "PENSTOCK_TOKEN=" + cluster.token(),
                "PENSTOCK_FROM=" + from,
                "PENSTOCK_ROWS=" + ROWS,
                "node",
                "--test",
                "--test-concurrency=1",
                "build/test/read-ahead.cluster.js",
                "build/test/failover.cluster.js");
    }
}
