package dev.penstock.testkit;

import dev.penstock.client.PenstockClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Three nodes in the test's JVM, and a new Postgres as their source. Most classes get theirs from {@link OnSharedCluster}. One that changes
 * the members, or needs its source in the configuration, starts its {@link #own}.
 */
public final class InProcessCluster extends TestCluster implements AutoCloseable {
    /** The secret of both keys: {@code ADMIN}, and {@code STRANGER}, which may only send to a queue that does not exist. */
    public static final String SECRET = "abcdefghijklmnopqrstuvwxyz";

    public static final String TOKEN = "ADMIN." + SECRET;

    private final InProcessNodes nodes;
    private final TestPostgres postgres;
    private final boolean isShared;

    private InProcessCluster(InProcessNodes nodes, TestPostgres postgres, boolean isShared) {
        this.nodes = nodes;
        this.postgres = postgres;
        this.isShared = isShared;
    }

    /** Starts new nodes on the schema {@link Schema.Notes}. The caller closes them. */
    public static InProcessCluster own() throws IOException, SQLException {
        TestPostgres postgres = TestPostgres.started();
        new Schema.Notes().create(postgres);
        String source = "source: { url: '%s', password: { file: source.password }, slot: penstock, publication: %s }"
                .formatted(postgres.url(ROLE, TestPostgres.DATABASE), PUBLICATION);
        InProcessCluster cluster = new InProcessCluster(new InProcessNodes(source), postgres, false);
        cluster.leader();
        return cluster;
    }

    /** Gives nodes that have no source a new one. Closing the result leaves them without a source again. */
    static InProcessCluster borrowing(InProcessNodes nodes, Schema schema) throws IOException, SQLException {
        InProcessCluster cluster = new InProcessCluster(nodes, TestPostgres.started(), true);
        schema.create(cluster.postgres);
        cluster.addSource();
        cluster.leader();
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

    /** Loses all data, and starts a new cluster at the same addresses. The callback gets each configuration file before that. */
    public void replaceNodes(Consumer<Path> restore) throws IOException {
        nodes.replace(restore);
        // A source whose slot has moved since the backup stops at a gap, so perhaps none is read.
        awaitElection();
    }

    public void startStopped() {
        nodes.startStopped();
    }

    /** Starts a further node that waits to be added, and returns its HTTP address. The first one has the number 3. */
    public String startNewcomer() throws IOException, ReflectiveOperationException {
        return nodes.startNewcomer();
    }

    @Override
    public void close() throws IOException {
        try (postgres) {
            if (isShared) {
                deleteAll();
            } else {
                nodes.close();
            }
        }
    }

    private void deleteAll() {
        nodes.startStopped();
        PenstockClient client = client();
        client.sources().list().forEach(source -> deleteSource(source.name()));
        client.keys().stream()
                .filter(key -> !List.of("ADMIN", "STRANGER").contains(key.id()))
                .forEach(key -> client.revokeKey(key.id(), false));
    }
}
