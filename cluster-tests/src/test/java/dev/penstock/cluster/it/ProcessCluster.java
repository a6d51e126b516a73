package dev.penstock.cluster.it;

import dev.penstock.cluster.load.Tables;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.FileTrees;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.local.process.Watchdog;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Three nodes that the launcher starts as processes, on the {@link SampleTables}. Nodes that end are not started again. A class that needs
 * no settings of its own is {@link OnSharedProcesses}, and any other needs a {@code Weight}.
 */
final class ProcessCluster extends TestCluster implements AutoCloseable {
    /** Keeps the directory, so that the nodes' logs can be read after a failure: {@code -Dpenstock.it.keep=true}. */
    private static final boolean KEEP = Boolean.getBoolean("penstock.it.keep");

    private final Path directory = Files.createTempDirectory("penstock-it-");
    private final Watchdog watchdog = Watchdog.start();
    private final TestPostgres postgres;
    private final ClusterRig rig;

    /**
     * Starts no node. Closing the cluster closes the Postgres too.
     *
     * @param settings further lines of each node's configuration. Without {@code timeouts} the nodes get long ones.
     */
    ProcessCluster(TestPostgres postgres, String... settings) throws Exception {
        this.postgres = postgres;
        if (!KEEP) {
            watchdog.watchScratch(directory);
        }
        List<String> lines = new ArrayList<>(List.of(settings));
        if (lines.stream().noneMatch(line -> line.startsWith("timeouts:"))) {
            lines.add(LONG_TIMEOUTS);
        }
        rig = ClusterRig.prepare(
                new ClusterRig.Settings(
                        directory,
                        new GivenServer(postgres.url()),
                        SampleTables.NAMES,
                        FreePorts.several(6),
                        SampleTables.TABLES,
                        Tables.createStatements(),
                        lines,
                        false),
                watchdog);
    }

    /** Starts a Postgres, but no node. */
    static ProcessCluster prepare(String... settings) throws Exception {
        return new ProcessCluster(TestPostgres.started(), settings);
    }

    static ProcessCluster start(String... settings) throws Exception {
        ProcessCluster cluster = prepare(settings);
        try {
            cluster.rig.start();
        } catch (Exception e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /**
     * Gives the nodes the optimizing compiler from their next start on, as in production. The nodes of other tests do too little work to repay it.
     */
    void optimize() throws IOException {
        List<NodeSpec> nodes = new ArrayList<>();
        for (NodeSpec node : rig.plan().nodes()) {
            nodes.add(ClusterPlan.node(
                    node.id(),
                    node.httpPort(),
                    node.raftPort(),
                    node.directory(),
                    optimizing(BrokerProgram.command())));
        }
        rig.configure(nodes);
    }

    static List<String> optimizing(List<String> command) {
        return Stream.concat(Stream.of("env", "-u", "PENSTOCK_JAVA_OPTS"), command.stream())
                .toList();
    }

    ClusterRig rig() {
        return rig;
    }

    Path directory() {
        return directory;
    }

    @Override
    public List<URI> urls() {
        return rig.nodes().stream().map(node -> URI.create(node.url())).toList();
    }

    @Override
    public String token() {
        return rig.plan().key().token();
    }

    @Override
    public TestPostgres postgres() {
        return postgres;
    }

    @Override
    public long logEnd() throws InterruptedException {
        return rig.logEnd();
    }

    @Override
    public void close() throws IOException {
        // Stopped in order, the leader would look for a successor among nodes that stop too.
        rig.cluster().killAll();
        rig.cluster().close();
        postgres.close();
        watchdog.close();
        if (!KEEP) {
            FileTrees.delete(directory);
        }
    }
}
