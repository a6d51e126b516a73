package dev.penstock.broker.cli.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.node.Node;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Single nodes in this process, which tests back up and restore with the command line. */
record BackupNodes(Path directory) {

    static final String MASTER_KEY = "m".repeat(32);
    static final String TOKEN = "ADMIN." + "s".repeat(16);

    /** Writes the configuration of a node, and returns its file. */
    String configure(String name, String cluster, String masterKey) throws IOException {
        String yaml = """
                cluster: { id: %s, secret: %s, master_key: %s }
                node: { id: n1, data_dir: %s }
                http: { bind: '127.0.0.1:%d' }
                raft: { bind: '127.0.0.1:%d' }
                keys: [{ id: ADMIN, secret: ssssssssssssssss, scopes: [admin] }]
                """.formatted(cluster, cluster.repeat(16), masterKey, name, FreePorts.one(), FreePorts.one());
        return Files.writeString(directory.resolve(name + ".yaml"), yaml).toString();
    }

    void withNode(String file, Consumer<CliEnvironment> use) throws Exception {
        NodeConfig config =
                ConfigLoader.load(Path.of(file), TestCluster.LONG_WAITS).config();
        try (Node node = Node.open(config)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.raft().leaderView().leadership().leads()
                            && node.raft().isCaughtUp()
                            && node.raft().history().isPresent());
            use.accept(new CliEnvironment(
                    Map.of("PENSTOCK_URL", "http://" + config.http().bind(), "PENSTOCK_TOKEN", TOKEN), directory));
        }
    }

    static String succeed(CliRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }
}
