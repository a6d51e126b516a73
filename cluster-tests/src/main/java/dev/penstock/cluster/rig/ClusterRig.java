package dev.penstock.cluster.rig;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.PostgresServer;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.LocalCluster;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.local.process.Readiness;
import dev.penstock.local.process.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Nodes, their files and their database objects, below one directory. Confined to one thread. */
public final class ClusterRig implements AutoCloseable {
    public static final String STREAM = "main";
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(ClusterRig.class);
    /** The first start after a build also records classes, which takes minutes beside other clusters. */
    private static final Duration READY_PATIENCE = Duration.ofMinutes(4);

    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    /** Every node looks at its state for an answer: asked as often as above it takes a twentieth of a busy leader's time. */
    private static final Duration LOG_END_POLL = Duration.ofMillis(100);

    private final Settings settings;
    private final LocalCluster cluster;
    private final String password;
    private volatile Members members;

    /** The present nodes. Other threads read it too. */
    private record Members(ClusterPlan plan, List<BrokerApi> nodes, Readiness readiness) {
        static Members of(ClusterPlan plan) {
            List<BrokerApi> nodes = plan.nodes().stream()
                    .<BrokerApi>map(
                            spec -> new ClientBrokerApi(spec.http(), plan.key().token()))
                    .toList();
            return new Members(plan, nodes, new Readiness(plan.nodes()));
        }
    }

    /**
     * How a rig is built.
     *
     * @param ports HTTP and Raft port of each node, in turn
     * @param tables published
     * @param createStatements make the tables where they do not exist
     * @param extra further lines of each node's configuration
     * @param restarts start a dead node again
     */
    public record Settings(
            Path directory,
            PostgresServer postgres,
            DemoDatabase.Names names,
            List<Integer> ports,
            List<String> tables,
            List<String> createStatements,
            List<String> extra,
            boolean restarts) {}

    private ClusterRig(Settings settings, ClusterPlan plan, Watchdog watchdog, String password) {
        this.settings = settings;
        this.password = password;
        this.members = Members.of(plan);
        this.cluster = new LocalCluster(
                plan.nodes(), watchdog, spec -> members.readiness().obstacle(spec), settings.restarts(), () -> {});
    }

    /** Writes configuration files and prepares the database; starts nothing. */
    public static ClusterRig prepare(Settings settings, Watchdog watchdog)
            throws IOException, SQLException, DemoDatabase.UnusableException {
        List<NodeSpec> specs = new ArrayList<>();
        for (int i = 0; i < settings.ports().size() / 2; i++) {
            String id = "n" + (i + 1);
            specs.add(ClusterPlan.node(
                    id,
                    settings.ports().get(2 * i),
                    settings.ports().get(2 * i + 1),
                    settings.directory().resolve(id),
                    BrokerProgram.command()));
        }
        return prepare(
                settings, specs, settings.postgres().urlFor(settings.names().role()), watchdog);
    }

    /**
     * The same for nodes at other addresses. The ports of the settings are not used.
     *
     * @param sourceUrl where the nodes find the database
     */
    public static ClusterRig prepare(Settings settings, List<NodeSpec> specs, String sourceUrl, Watchdog watchdog)
            throws IOException, SQLException, DemoDatabase.UnusableException {
        String password = secret();
        DemoDatabase.Names names = settings.names();
        new DemoDatabase(settings.postgres(), names).prepare(password, settings.tables(), settings.createStatements());
        ClusterPlan.Source source =
                new ClusterPlan.Source(STREAM, sourceUrl, password, names.slot(), names.publication(), "number");
        ClusterPlan plan = new ClusterPlan(
                "rig-" + secret().substring(0, 12),
                secret(),
                secret(),
                source,
                new ClusterPlan.Key("RIG" + secret().substring(0, 12), secret()),
                specs,
                settings.extra());
        plan.write();
        return new ClusterRig(settings, plan, watchdog, password);
    }

    private static String secret() {
        return UUID.randomUUID().toString().replace("-", "")
                + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Makes these the nodes of the rig, and writes their configuration files. Starts and ends no process. */
    public void configure(List<NodeSpec> specs) throws IOException {
        ClusterPlan plan = plan().withNodes(specs);
        plan.write();
        members = Members.of(plan);
        cluster.setSpecs(specs);
    }

    /** Starts all nodes that do not run; returns when all are ready and changes flow. */
    public void start() throws IOException, InterruptedException {
        cluster.startAll();
        awaitReady();
    }

    public void awaitReady() throws InterruptedException {
        cluster.awaitReady(READY_PATIENCE);
        members.readiness().awaitSource(READY_PATIENCE);
    }

    public LocalCluster cluster() {
        return cluster;
    }

    /** An API for each node, in the order of the nodes. */
    public List<BrokerApi> nodes() {
        return members.nodes();
    }

    public BrokerApi node(String id) {
        return nodes().get(cluster.specs().indexOf(cluster.spec(id)));
    }

    public ClusterPlan plan() {
        return members.plan();
    }

    public PostgresServer postgres() {
        return settings.postgres();
    }

    public DemoDatabase.Names names() {
        return settings.names();
    }

    /** Password of the nodes' role in Postgres. */
    public String password() {
        return password;
    }

    /** Id of the node that leads, by the first node that knows one which runs. */
    public String leader() throws InterruptedException {
        long deadline = System.nanoTime() + LEADER_PATIENCE.toNanos();
        while (System.nanoTime() < deadline) {
            for (BrokerApi node : nodes()) {
                try {
                    String leader = node.cluster().leader();
                    if (!leader.isEmpty() && cluster.process(leader).isAlive()) {
                        return leader;
                    }
                } catch (IOException e) {
                    LOG.debug("{} does not answer: {}", node.url(), e.getMessage());
                }
            }
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
        throw new IllegalStateException("no leader within " + LEADER_PATIENCE.toSeconds() + " s");
    }

    /** The ids of the nodes that do not lead. */
    public List<String> followers() throws InterruptedException {
        String leader = leader();
        return plan().nodes().stream()
                .map(NodeSpec::id)
                .filter(id -> !id.equals(leader))
                .toList();
    }

    public ManagedProcess process(String id) {
        return cluster.process(id);
    }

    /** The offset after the last event, by the node that holds most; asks until one answers. */
    public long logEnd() throws InterruptedException {
        long deadline = System.nanoTime() + LEADER_PATIENCE.toNanos();
        while (System.nanoTime() < deadline) {
            for (BrokerApi node : nodes()) {
                try {
                    return node.cluster().logEndOffset();
                } catch (IOException e) {
                    LOG.debug("{} does not answer: {}", node.url(), e.getMessage());
                }
            }
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
        throw new IllegalStateException("no node answered within " + LEADER_PATIENCE.toSeconds() + " s");
    }

    /** Waits until the log ends at {@code offset} or beyond. */
    public void awaitLogEnd(long offset, Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        long end = logEnd();
        while (end < offset) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "the log ends at " + end + " after " + patience.toSeconds() + " s, expected " + offset);
            }
            TimeUnit.NANOSECONDS.sleep(LOG_END_POLL.toNanos());
            end = logEnd();
        }
    }

    /** Ends the nodes, then takes away what they have in the database. */
    @Override
    public void close() {
        cluster.close();
        try {
            new DemoDatabase(settings.postgres(), settings.names()).remove(List.of(), List.of());
        } catch (SQLException e) {
            LOG.warn("the cluster's objects in Postgres are left: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
