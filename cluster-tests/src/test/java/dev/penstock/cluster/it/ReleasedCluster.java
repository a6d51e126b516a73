package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.storage.model.Feature;
import dev.penstock.testkit.TestPostgres;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** A cluster that the newest release has formed, on a Postgres of its own. Each node can change between it and this version. */
final class ReleasedCluster implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PreviousRelease release;
    private final TestPostgres postgres;
    private final ProcessCluster cluster;

    private ReleasedCluster(PreviousRelease release, ProcessCluster cluster) {
        this.release = release;
        this.postgres = cluster.postgres();
        this.cluster = cluster;
    }

    static ReleasedCluster start() throws Exception {
        PreviousRelease release = PreviousRelease.of(BrokerProgram.home(), ReleasedFiles.commit());
        ProcessCluster cluster = ProcessCluster.prepare();
        for (NodeSpec spec : cluster.rig().cluster().specs()) {
            cluster.rig().cluster().start(release.running(spec), List.of());
        }
        cluster.rig().awaitReady();
        return new ReleasedCluster(release, cluster);
    }

    ClusterRig rig() {
        return cluster.rig();
    }

    TestPostgres postgres() {
        return postgres;
    }

    PenstockClient client() {
        return new PenstockClient(
                rig().nodes().stream().map(node -> URI.create(node.url())).toList(),
                rig().plan().key().token(),
                ClientOptions.defaults());
    }

    /**
     * Upgrades all nodes during a {@link Trial}, and returns the new feature level. New nodes follow an old leader, and then a node goes
     * back and follows a new leader.
     */
    int upgradeUnderLoad() throws Exception {
        String leader = rig().leader();
        List<String> followers = rig().followers();
        String undecided = followers.get(0);
        new Trial(rig(), postgres, Trial.FEW_ROWS_PER_SECOND).run(() -> {
            upgrade(undecided);
            upgrade(followers.get(1));
            upgrade(leader);
            downgrade(undecided);
        });
        assertThat(client().cluster().featureLevel()).isEqualTo(Feature.LOWEST_SERVED_LEVEL);
        upgrade(undecided);
        int[] level = {0};
        new Trial(rig(), postgres, Trial.FEW_ROWS_PER_SECOND).run(() -> level[0] = finishUpgrade());
        return level[0];
    }

    /** Upgrades to the checkout, or to the installed program that the property {@code penstock.launcher} names. */
    private void upgrade(String id) throws Exception {
        NodeSpec node = rig().cluster().spec(id);
        String installed = System.getProperty("penstock.launcher");
        restart(
                installed == null
                        ? node
                        : ClusterPlan.node(id, node.httpPort(), node.raftPort(), node.directory(), List.of(installed)));
    }

    private void downgrade(String id) throws Exception {
        restart(release.running(rig().cluster().spec(id)));
    }

    private void restart(NodeSpec spec) throws Exception {
        rig().process(spec.id()).stop(STOP_TIMEOUT);
        rig().cluster().start(spec, List.of());
        rig().awaitReady();
    }

    /** Returns the new feature level. A busy node may be silent for a moment, and counts as an old one then. */
    private int finishUpgrade() {
        return Awaitility.await("the end of the upgrade")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(client()::finalizeUpgrade, level -> level > 1);
    }

    /** The nodes compare their digests all the time; one that differs says so and ends. */
    void assertSameState() {
        Awaitility.await("the same log on all nodes")
                .atMost(TIMEOUT)
                .until(() -> rig().nodes().get(0).cluster().nodes().stream()
                                .map(BrokerApi.Node::digest)
                                .distinct()
                                .count()
                        == 1);
        for (NodeSpec spec : rig().cluster().specs()) {
            assertThat(spec.log()).content().doesNotContain("differs from", "differ at index", "could not be applied");
            assertThat(spec.dataDirectory().resolve("repair-needed")).doesNotExist();
        }
    }

    @Override
    public void close() throws java.io.IOException, java.sql.SQLException {
        cluster.close();
    }
}
