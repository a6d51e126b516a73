package dev.penstock.cluster.it;

import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code client/python/tests/cluster.py}, which also runs the programs of the manual. */
@Tag("slow")
@OnSharedCluster
class PythonClientClusterIT {

    @Test
    void shouldPassItsTestsAgainstACluster(TestCluster cluster) throws Exception {
        PythonClient.assumeInstalled("psql");

        try (Application tests = Application.start(
                PythonClient.DIRECTORY,
                Application.variables(cluster, "admin"),
                PythonClient.command("-m", "unittest", "-v", "tests.cluster"))) {
            tests.awaitExit(0);
        }
    }
}
