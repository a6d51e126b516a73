package dev.penstock.cluster.demo;

import dev.penstock.local.NodeEnvironment;
import dev.penstock.local.postgres.GivenServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What the command line asks of a demo.
 *
 * @param postgres empty = embedded
 * @param dataDir kept; empty = a scratch directory, removed at the end
 * @param httpPort first of three
 * @param rowsPerSecond of the load; not positive = the default
 * @param load false = neither traffic nor consumer nor group
 * @param failover how long the failover scenario makes load; empty = no scenario
 * @param json with a scenario: one object on stdout, all else on stderr
 */
public record DemoOptions(
        Optional<GivenServer> postgres,
        NodeEnvironment environment,
        Optional<Path> dataDir,
        int httpPort,
        int postgresPort,
        double rowsPerSecond,
        boolean load,
        boolean restarts,
        Optional<Path> infoFile,
        Optional<Duration> failover,
        boolean json) {

    /** Default rate without a scenario: slow enough to follow. */
    private static final double DEMO_ROWS_PER_SECOND = 50;
    /** Default rate with a scenario: leaves processor time for three nodes on a small machine. */
    private static final double SCENARIO_ROWS_PER_SECOND = 1_000;

    double rate() {
        if (rowsPerSecond > 0) {
            return rowsPerSecond;
        }
        return failover.isPresent() ? SCENARIO_ROWS_PER_SECOND : DEMO_ROWS_PER_SECOND;
    }
}
