package dev.penstock.cluster.demo;

import dev.penstock.cluster.postgres.GivenServer;
import dev.penstock.cluster.process.ClusterPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the command line asks of {@code penstock dev}.
 *
 * @param postgres empty = embedded
 * @param tables empty = all that can be published
 * @param dataDir is kept; empty = a scratch directory, removed at the end
 */
public record DevOptions(
        Optional<GivenServer> postgres,
        List<String> tables,
        boolean acceptsDecodingBugs,
        Optional<Path> dataDir,
        int httpPort,
        int postgresPort,
        Optional<Path> envFile) {

    int raftPort() {
        return httpPort + ClusterPlan.RAFT_PORT_DISTANCE;
    }

    List<Integer> ports() {
        return postgres.isPresent() ? List.of(httpPort, raftPort()) : List.of(httpPort, raftPort(), postgresPort);
    }
}
