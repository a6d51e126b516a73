package dev.penstock.testkit;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Nodes in the test's JVM, and a new Postgres as their source. Most classes get three from {@link OnSharedCluster}. One that changes
 * the members, or needs its source or other settings in the configuration, starts its {@link #own}.
 */
public final class InProcessCluster extends TestCluster implements AutoCloseable {
    /** The secret of both keys: {@code ADMIN}, and {@code STRANGER}, which may only send to a queue that does not exist. */
    public static final String SECRET = "abcdefghijklmnopqrstuvwxyz";

    public static final String TOKEN = "ADMIN." + SECRET;

    private final InProcessNodes nodes;
    private final TestPostgres postgres;

    private InProcessCluster(InProcessNodes nodes, TestPostgres postgres) {
        this.nodes = nodes;
        this.postgres = postgres;
    }

    /** What a test does just before a crash, so that the crash meets work in flight. */
    public interface LastStep {
        void take() throws Exception;
    }

    /** Starts three new nodes on the schema {@link Schema.Notes}. The caller closes them. */
    public static InProcessCluster own() throws IOException, SQLException {
        return own(3, TestPostgres.started(), new Schema.Notes());
    }

    /**
     * Starts new nodes. Closing them closes the Postgres too.
     *
     * @param settings further lines of each configuration. One that begins with {@code http.} goes into that section.
     */
    public static InProcessCluster own(int nodes, TestPostgres postgres, Schema schema, String... settings)
            throws IOException, SQLException {
        InProcessCluster cluster = stopped(nodes, postgres, schema, settings);
        cluster.startStopped();
        cluster.leader();
        return cluster;
    }

    /** The same, but no node is started, so that a test can fill each {@link #dataDirectory} first. */
    public static InProcessCluster stopped(int nodes, TestPostgres postgres, Schema schema, String... settings)
            throws IOException, SQLException {
        schema.create(postgres);
        List<String> lines = new ArrayList<>(List.of(settings));
        lines.add(
                "source: { url: '%s', password: { file: source.password }, slot: %s, publication: %s, bigint: number }"
                        .formatted(postgres.url(ROLE, TestPostgres.DATABASE), schema.slot(), PUBLICATION));
        return new InProcessCluster(new InProcessNodes(nodes, lines), postgres);
    }

    /** Starts three new nodes without a source, and a new Postgres that they do not read yet. */
    static InProcessCluster withoutSource(Schema schema) throws IOException, SQLException {
        InProcessCluster cluster = new InProcessCluster(new InProcessNodes(3, List.of()), TestPostgres.started());
        schema.create(cluster.postgres);
        cluster.startStopped();
        return cluster;
    }

    @Override
    public List<URI> urls() {
        return nodes.urls();
    }

    @Override
    public String token() {
        return TOKEN;
    }

    @Override
    public TestPostgres postgres() {
        return postgres;
    }

    /** Stops a node in order. A leader hands its leadership over first. */
    public void stop(int node) throws Exception {
        nodes.stop(node);
    }

    /** Stops all nodes in order, at the same time. */
    public void stopAll() {
        nodes.stopAll();
    }

    /** Ends a node without a handover. Its requests in flight get no response, and its leases are left to the next leader. */
    public void crash(int node) throws ReflectiveOperationException {
        nodes.crash(node);
    }

    public void crashAll() {
        nodes.crashAll();
    }

    /** Starts the nodes that are down, takes the step, and crashes the leader. Returns its number. It stays down until the next call. */
    public int crashLeader(LastStep lastStep) throws Exception {
        startStopped();
        awaitReady();
        lastStep.take();
        int leader = electedLeader();
        crash(leader);
        return leader;
    }

    /** Returns the file that the node reads at its next start. The nodes share its directory. */
    public Path configuration(int node) {
        return nodes.configuration(node);
    }

    public Path dataDirectory(int node) {
        return nodes.dataDirectory(node);
    }

    public void start(int node) throws IOException, ReflectiveOperationException {
        nodes.start(node, false);
    }

    public boolean isRunning(int node) {
        return nodes.isRunning(node);
    }

    public void startStopped() {
        nodes.startStopped();
    }

    /** Crashes a node, deletes its data, and starts it as {@code start --join} does. */
    public void rejoinEmpty(int node) throws IOException, ReflectiveOperationException {
        nodes.crash(node);
        nodes.deleteData(node);
        nodes.start(node, true);
    }

    /** Crashes all nodes, and deletes their data. */
    public void loseAll() throws IOException {
        nodes.crashAll();
        for (int node = 0; node < urls().size(); node++) {
            nodes.deleteData(node);
        }
    }

    /** Starts only the first node, as a cluster of one with the old id. All nodes must be lost. */
    public void startFirstAlone() throws IOException {
        nodes.place(nodes.ports().subList(0, 1));
        nodes.startStopped();
    }

    /** Loses all data, and starts a new cluster at the same addresses. The callback gets each configuration file before that. */
    public void replaceNodes(Consumer<Path> restore) throws IOException {
        replaceNodes(nodes.ports(), restore);
    }

    /** The same with a node at each of these HTTP ports. */
    public void replaceNodes(List<Integer> ports, Consumer<Path> restore) throws IOException {
        loseAll();
        nodes.restore(ports, restore);
        // A source whose slot has moved since the backup stops at a gap, so perhaps none is read.
        awaitElection();
    }

    /** Starts a further node that waits to be added, and returns its HTTP address. The first one has the number 3. */
    public String startNewcomer() throws IOException, ReflectiveOperationException {
        return nodes.startNewcomer();
    }

    @Override
    public void close() throws IOException {
        try (postgres) {
            nodes.close();
        }
    }
}
