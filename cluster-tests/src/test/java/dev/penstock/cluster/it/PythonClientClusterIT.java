package dev.penstock.cluster.it;

import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code cluster.py} and {@code failover.py} of {@code client/python/tests}. The first also runs the programs of
 * today's manual and of the released ones.
 */
@Tag("slow")
@OnSharedCluster
class PythonClientClusterIT {

    @Test
    void shouldPassItsTestsAgainstACluster(TestCluster cluster) throws Exception {
        PythonClient.assumeInstalled("psql");
        Map<String, String> variables = Application.variables(cluster, "admin");
        variables.put(
                "MANUAL_PAGES",
                ExampleVersions.of("docs/consume/python.md").stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)));

        try (Application tests = Application.start(
                PythonClient.DIRECTORY,
                variables,
                PythonClient.command("-m", "unittest", "-v", "tests.cluster", "tests.failover"))) {
            tests.awaitExit(0);
        }
    }
}
