package dev.penstock.cluster.it;

import dev.penstock.client.GroupSpec;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;

/**
 * One test's part of a {@link WitnessScene}. It shares the nodes and the names of groups with the other witnesses, and has a Postgres with the
 * {@link SampleTables} and a source of its own. Between two of its calls of {@link #killLeader} no fault happens.
 */
final class Witness extends TestCluster implements AutoCloseable {
    private final TestPostgres postgres = TestPostgres.started();
    private final ProcessCluster cluster;
    private final WitnessScene scene;
    private final String stream = "w" + postgres.port();

    Witness(ProcessCluster cluster, WitnessScene scene) throws IOException, SQLException {
        this.cluster = cluster;
        this.scene = scene;
        new SampleTables().create(postgres);
    }

    /** Lets the cluster read the Postgres from here on. */
    void openSource() {
        addSource();
    }

    GroupSpec group(String name) {
        return GroupSpec.named(name).on(stream);
    }

    /**
     * Waits for the other witnesses, and returns the number of the killed node as soon as it is dead. It stays dead until the next kill.
     *
     * @param lastStep runs just before the kill, so that the kill meets work in flight. It must be short, because the others wait for it.
     */
    int killLeader(Trial.Fault lastStep) throws Exception {
        return scene.awaitKill(lastStep);
    }

    /** Only the sole witness of a scene may stage other faults with it. */
    ClusterRig rig() {
        return cluster.rig();
    }

    @Override
    public List<URI> urls() {
        return cluster.urls();
    }

    @Override
    public String token() {
        return cluster.token();
    }

    @Override
    public TestPostgres postgres() {
        return postgres;
    }

    /** The name of a further source of the test must begin with this one. */
    @Override
    public String stream() {
        return stream;
    }

    @Override
    public void close() throws IOException {
        try (postgres) {
            client().sources().list().stream()
                    .filter(source -> source.name().startsWith(stream))
                    .forEach(source -> deleteSource(source.name()));
        }
    }
}
