package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills or freezes processes under load, then checks the promises. */
@OnSharedProcesses
class FaultsClusterIT {

    private final TestPostgres postgres;
    private final ProcessCluster cluster;
    private final ClusterRig rig;

    FaultsClusterIT(ProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.rig = cluster.rig();
    }

    private void restart(String id) throws Exception {
        rig.cluster().start(rig.cluster().spec(id), List.of());
    }

    /**
     * Promise 1: Nothing committed is lost.
     *
     * <p>Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late.
     */
    @Test
    void shouldLoseNothingWhenTheLeaderIsKilled() throws Exception {
        Trial.withOrderedGroup(rig, postgres).run(() -> {
            String leader = rig.leader();
            rig.process(leader).kill();
            assertThat(rig.leader()).isNotEqualTo(leader);
            restart(leader);
        });
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    @Tag("slow")
    void shouldNotNoticeWhenAFollowerIsKilled() throws Exception {
        Trial.withOrderedGroup(rig, postgres).run(() -> {
            String leader = rig.leader();
            String follower = rig.followers().get(0);
            rig.process(follower).kill();
            assertThat(rig.leader()).isEqualTo(leader);
            restart(follower);
        });
    }

    /** Promise 1: Nothing committed is lost. */
    @Test
    @Tag("slow")
    void shouldLoseNothingWhenAllNodesAreKilledAtOnce() throws Exception {
        Trial.withOrderedGroup(rig, postgres).run(() -> {
            for (NodeSpec spec : rig.cluster().specs()) {
                rig.process(spec.id()).destroy();
            }
            for (NodeSpec spec : rig.cluster().specs()) {
                rig.process(spec.id()).kill();
            }
            rig.cluster().startAll();
        });
    }

    /** Promise 1: Nothing committed is lost. */
    @Test
    @Tag("slow")
    void shouldLoseNothingWhenPostgresIsKilled() throws Exception {
        Trial trial = Trial.withOrderedGroup(rig, postgres);
        trial.run(() -> {
            postgres.kill();
            postgres.start();
        });
    }

    /**
     * A leader that hangs is no leader; when it wakes up it finds that out before it does harm.
     *
     * <p>Promise 2: Each change is stored exactly once, in commit order.
     */
    @Test
    @Tag("slow")
    void shouldLoseNothingWhenTheLeaderFreezes() throws Exception {
        Trial trial = Trial.ofBusyGroup(rig, postgres);
        trial.run(() -> {
            String leader = rig.leader();
            // Known before: a frozen node answers nobody who asks for the followers afterwards.
            String other = rig.followers().get(0);
            rig.process(leader).signal("STOP");
            try {
                Awaitility.await("another leader").until(() -> {
                    String seen = rig.node(other).cluster().leader();
                    return !seen.isEmpty() && !seen.equals(leader);
                });
                trial.awaitMore(500);
            } finally {
                rig.process(leader).signal("CONT");
            }
        });
    }

    /** Promise 3: Postgres is told "flushed" only for what a quorum holds on disk. */
    @Test
    @Tag("slow")
    void shouldConfirmNothingThatNoQuorumHolds() throws Exception {
        Rows.insert(cluster, 100);
        List<String> followers = rig.followers();
        for (String follower : followers) {
            rig.process(follower).kill();
        }
        String before = postgres.query("select pg_current_wal_lsn()").get(0);
        postgres.execute("insert into orders (status) select 'alone' from generate_series(1, 100)");

        // Long enough for the leader to have read the rows, and for a status to be sent many times over.
        Awaitility.await().during(Duration.ofSeconds(6)).until(() -> confirmedIs("<= '" + before + "'"));
        long end = cluster.logEnd();
        rig.start();
        cluster.awaitLogEnd(end + 100);
        Awaitility.await().until(() -> confirmedIs("> '" + before + "'"));
    }

    private boolean confirmedIs(String comparison) throws SQLException {
        String sql = "select confirmed_flush_lsn " + comparison + " from pg_replication_slots where slot_name = '"
                + rig.names().slot() + "'";
        return postgres.query(sql).equals(List.of("t"));
    }
}
