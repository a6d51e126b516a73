package dev.penstock.cluster.it;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.TestCluster;
import java.util.List;

/** What a {@link Trial} needs of the nodes, whether they are processes or run in this JVM. */
interface TrialNodes {

    /** Returns an API for each present member. The threads of the consumers call it too. */
    List<BrokerApi> apis();

    String token();

    /** Returns the address at which the load writes. */
    String jdbcUrl();

    long logEnd() throws InterruptedException;

    /** Waits until all nodes are ready and changes flow. */
    void awaitReady() throws InterruptedException;

    static TrialNodes of(ClusterRig rig) {
        return new OfRig(rig);
    }

    static TrialNodes of(TestCluster cluster) {
        return new OfCluster(
                cluster,
                cluster.urls().stream()
                        .<BrokerApi>map(url -> new ClientBrokerApi(url.toString(), cluster.token()))
                        .toList());
    }

    record OfRig(ClusterRig rig) implements TrialNodes {
        @Override
        public List<BrokerApi> apis() {
            return rig.nodes();
        }

        @Override
        public String token() {
            return rig.plan().key().token();
        }

        @Override
        public String jdbcUrl() {
            return rig.postgres().jdbcUrl();
        }

        @Override
        public long logEnd() throws InterruptedException {
            return rig.logEnd();
        }

        @Override
        public void awaitReady() throws InterruptedException {
            rig.awaitReady();
        }
    }

    record OfCluster(TestCluster cluster, List<BrokerApi> apis) implements TrialNodes {
        @Override
        public String token() {
            return cluster.token();
        }

        @Override
        public String jdbcUrl() {
            return cluster.postgres().jdbcUrl();
        }

        @Override
        public long logEnd() throws InterruptedException {
            return cluster.logEnd();
        }

        @Override
        public void awaitReady() {
            cluster.awaitReady();
            cluster.leader();
        }
    }
}
