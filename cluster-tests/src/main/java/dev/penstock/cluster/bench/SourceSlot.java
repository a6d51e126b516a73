package dev.penstock.cluster.bench;

import dev.penstock.cluster.rig.ClusterRig;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The slot of a rig's source, which is paused while a backlog is written. */
record SourceSlot(BenchRun run, ClusterRig rig) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(5);

    /** Decoding restarts at a checkpoint that the nodes have confirmed: let it not be before the rows that they have. */
    void pause() throws SQLException, InterruptedException {
        run.execute("drop table if exists read_until; create table read_until as select pg_current_wal_lsn() as lsn");
        run.execute("checkpoint");
        await("the slot restarts behind the rows so far", "restart_lsn >= (select lsn from read_until)");
        GroupsBench.client(rig).sources().pause(ClusterRig.STREAM);
        await("the nodes have left their slot", "not active");
    }

    void resume() throws SQLException, InterruptedException {
        GroupsBench.client(rig).sources().resume(ClusterRig.STREAM);
        await("the nodes read their slot", "active");
    }

    private void await(String what, String condition) throws SQLException, InterruptedException {
        String query = "select " + condition + " from pg_replication_slots where slot_name = '"
                + rig.names().slot() + "'";
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!run.isTrue(query)) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("not after " + PATIENCE.toSeconds() + " s: " + what);
            }
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
    }
}
