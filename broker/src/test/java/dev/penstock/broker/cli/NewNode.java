package dev.penstock.broker.cli;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.node.Node;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node as {@code penstock init} makes it without a database, and a Postgres beside it. */
public final class NewNode implements AutoCloseable {

    public final TestPostgres postgres;
    public final CliEnvironment cli;
    public final PenstockClient client;
    private final Node node;

    public NewNode(Path home) throws Exception {
        postgres = TestPostgres.started("max_slot_wal_keep_size=2GB");
        List<Integer> ports = FreePorts.several(2);
        CliRun init = CliRun.of(home, "init", "--dir", home.toString());
        Path file = Path.of(init.out().lines().findFirst().orElseThrow());
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(":7800'", ":" + ports.get(0) + "'")
                        .replace(":7900'", ":" + ports.get(1) + "'"));
        NodeConfig config = ConfigLoader.load(file, TestCluster.LONG_WAITS).config();
        node = Node.open(config);
        String url = "http://localhost:" + ports.get(0);
        String token =
                config.keys().get(0).id() + "." + config.keys().get(0).secret().reveal();
        cli = new CliEnvironment(Map.of("PENSTOCK_URL", url, "PENSTOCK_TOKEN", token), home);
        client = new PenstockClient(URI.create(url), token);
    }

    @Override
    public void close() throws IOException {
        node.close();
        postgres.close();
    }
}
