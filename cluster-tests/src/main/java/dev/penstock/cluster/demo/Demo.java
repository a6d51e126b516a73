package dev.penstock.cluster.demo;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.load.Tables;
import dev.penstock.local.ContextFile;
import dev.penstock.local.DemoState;
import dev.penstock.local.Screen;
import dev.penstock.local.StoppedException;
import dev.penstock.local.Workspace;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.local.postgres.PostgresServer;
import dev.penstock.local.process.Balancer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.LocalCluster;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.local.process.Ports;
import dev.penstock.local.process.Readiness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A Postgres, three nodes, their files: everything that a demo starts. Confined to the thread that runs the demo.
 */
final class Demo implements AutoCloseable {
    static final String STREAM = "main";
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Demo.class);

    /** Endpoints on this machine are what people try webhooks with. */
    private static final List<String> ALLOW_LOCAL_WEBHOOKS =
            List.of("webhooks:", "  allowed_networks: ['127.0.0.0/8', '::1']");

    private static final String LOCAL_PROXIES = "trusted_proxies: ['127.0.0.0/8', '::1']";

    private static final Duration READY_PATIENCE = Duration.ofSeconds(90);

    private final DemoOptions options;
    private final Screen screen;
    private final Workspace workspace;
    private final List<BrokerApi> nodes = new ArrayList<>();
    private Optional<Parts> parts = Optional.empty();

    /** What runs once everything is started. */
    record Parts(PostgresServer postgres, DemoState state, LocalCluster cluster, ContextFile context, URI clientUrl) {}

    Demo(DemoOptions options, Screen screen) {
        this.options = options;
        this.screen = screen;
        this.workspace = new Workspace("demo", screen);
    }

    Parts parts() {
        return parts.orElseThrow(() -> new IllegalStateException("the demo is not started"));
    }

    /** An API for each node, in the order of the nodes. */
    List<BrokerApi> nodes() {
        return List.copyOf(nodes);
    }

    Optional<String> leader() throws InterruptedException {
        return leader(nodes);
    }

    /** Id of the leader. A node that starts or stops does not know it, or refuses, but the next one may. */
    static Optional<String> leader(List<BrokerApi> nodes) throws InterruptedException {
        for (BrokerApi node : nodes) {
            try {
                String leader = node.cluster().leader();
                if (!leader.isEmpty()) {
                    return Optional.of(leader);
                }
            } catch (IOException | BrokerApi.RefusedException e) {
                LOG.debug("{} does not answer: {}", node.url(), e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** A link that signs in. It leads to a follower, so that the page keeps its server when the leader is killed. */
    String consoleUrl(LocalCluster cluster, ClusterPlan.Key key) throws InterruptedException {
        String leader = leader().orElse("");
        NodeSpec follower = cluster.specs().stream()
                .filter(spec -> !spec.id().equals(leader))
                .findFirst()
                .orElseThrow();
        return follower.http() + "/console/#key=" + key.token();
    }

    Path directory() {
        return workspace.directory();
    }

    /** Starts everything; returns when all nodes are ready. */
    void start() throws IOException, SQLException, InterruptedException, StoppedException {
        Workspace.requireWritable(options.infoFile(), "info");
        List<String> program = options.environment().around(BrokerProgram.command());
        options.environment().note().ifPresent(screen::error);
        checkPorts();
        workspace.open(options.dataDir());
        DemoState state = workspace.state(options.httpPort(), options.postgres().isEmpty());
        PostgresServer postgres = startPostgres();
        String password = DemoState.random(24);
        prepareDatabase(postgres, state, password);
        List<NodeSpec> specs = ClusterPlan.threeNodes(directory(), options.httpPort(), program);
        URI clientUrl = startBalancer(specs);
        LocalCluster cluster = startNodes(specs, clientUrl, postgres, state, password);
        String urls = String.join(",", nodes.stream().map(BrokerApi::url).toList());
        ContextFile context = workspace.writeContext(urls, state.key().token());
        parts = Optional.of(new Parts(postgres, state, cluster, context, clientUrl));
    }

    private void checkPorts() throws StoppedException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ports.add(options.httpPort() + i);
            ports.add(options.httpPort() + ClusterPlan.RAFT_PORT_DISTANCE + i);
        }
        if (options.postgres().isEmpty()) {
            ports.add(options.postgresPort());
        }
        Workspace.requireFree(ports);
    }

    private PostgresServer startPostgres() throws IOException, SQLException, InterruptedException {
        if (options.postgres().isPresent()) {
            screen.step("using the given Postgres");
            return options.postgres().get();
        }
        return workspace.startPostgres(options.postgresPort());
    }

    private void prepareDatabase(PostgresServer postgres, DemoState state, String password)
            throws SQLException, StoppedException {
        screen.step("preparing tables and publication");
        List<String> tables = Arrays.stream(Tables.values()).map(Tables::table).toList();
        DemoDatabase database = new DemoDatabase(postgres, state.names());
        try {
            List<String> made = database.prepare(password, tables, Tables.createStatements());
            if (postgres instanceof GivenServer && options.dataDir().isEmpty()) {
                List<String> sequences = made.isEmpty() ? List.of() : List.of(Tables.BLOCK_SEQUENCE);
                workspace.atEnd(() -> database.remove(made, sequences));
            }
        } catch (DemoDatabase.UnusableException e) {
            throw new StoppedException(e.getMessage() == null ? "the database cannot be used" : e.getMessage());
        } catch (SQLException e) {
            if (postgres instanceof GivenServer) {
                throw new StoppedException("the Postgres of --postgres-url cannot be used: " + e.getMessage());
            }
            throw e;
        }
    }

    /** It takes any free port, and at a later start the same one if possible, because key files have it. */
    private URI startBalancer(List<NodeSpec> specs) throws IOException {
        Path file = directory().resolve("balancer.port");
        String stored = Files.exists(file) ? Files.readString(file) : "";
        int port = stored.matches("[0-9]{1,5}") ? Integer.parseInt(stored) : 0;
        Balancer balancer = Balancer.before(
                specs.stream().map(spec -> URI.create(spec.http())).toList(),
                Ports.taken(List.of(port)).isEmpty() ? port : 0);
        workspace.atEnd(balancer::close);
        Files.writeString(file, Integer.toString(balancer.uri().getPort()));
        return balancer.uri();
    }

    private LocalCluster startNodes(
            List<NodeSpec> specs, URI clientUrl, PostgresServer postgres, DemoState state, String password)
            throws IOException, InterruptedException {
        screen.step("starting three nodes");
        DemoDatabase.Names names = state.names();
        ClusterPlan.Source source = new ClusterPlan.Source(
                STREAM, postgres.urlFor(names.role()), password, names.slot(), names.publication(), "safe");
        new ClusterPlan(
                        state.clusterId(),
                        state.clusterSecret(),
                        state.masterKey(),
                        source,
                        state.key(),
                        specs,
                        ALLOW_LOCAL_WEBHOOKS)
                .write(List.of(LOCAL_PROXIES, "client_url: " + clientUrl));
        for (NodeSpec spec : specs) {
            nodes.add(new ClientBrokerApi(spec.http(), state.key().token()));
        }
        Readiness readiness = new Readiness(specs);
        Optional<InfoFile> info = options.infoFile()
                .map(file -> new InfoFile(file, postgres.url(), STREAM, names.publication(), state.key(), clientUrl));
        List<LocalCluster> self = new ArrayList<>();
        LocalCluster cluster = new LocalCluster(
                specs,
                workspace.watchdog(),
                readiness::obstacle,
                options.restarts(),
                () -> writeInfo(info, self.get(0)));
        self.add(cluster);
        workspace.atEnd(cluster::close);
        cluster.startAll();
        cluster.awaitReady(READY_PATIENCE);
        readiness.awaitSource(READY_PATIENCE);
        if (info.isPresent()) {
            workspace.deleteAtEnd(info.get().file());
            info.get().write(cluster, consoleUrl(cluster, state.key()));
        }
        return cluster;
    }

    private void writeInfo(Optional<InfoFile> info, LocalCluster cluster) {
        if (info.isEmpty()) {
            return;
        }
        try {
            info.get().write(cluster, consoleUrl(cluster, info.get().key()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.error(
                    "the info file {} could not be written again: {}",
                    info.get().file(),
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        workspace.close();
    }
}
