package dev.penstock.cluster.bench;

import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;

/** The slot of a rig's source, which is paused while a backlog is written. */
record SourceSlot(BenchRun run, ClusterRig rig) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(5);

    /** Decoding restarts at a checkpoint that the nodes have confirmed: let it not be before the rows that they have. */
    void pause() throws Exception {
        run.execute("drop table if exists read_until; create table read_until as select pg_current_wal_lsn() as lsn");
        // A checkpoint is no candidate while an earlier one is not confirmed yet.
        await("the slot restarts behind the rows so far", () -> {
            run.execute("checkpoint; select pg_sleep(1)");
            return is("restart_lsn >= (select lsn from read_until)");
        });
        GroupsBench.client(rig).sources().pause(ClusterRig.STREAM);
        await("the nodes have left their slot", () -> is("not active"));
    }

    void resume() throws Exception {
        GroupsBench.client(rig).sources().resume(ClusterRig.STREAM);
        await("the nodes read their slot", () -> is("active"));
    }

    private boolean is(String condition) throws SQLException {
        return run.isTrue("select " + condition + " from pg_replication_slots where slot_name = '"
                + rig.names().slot() + "'");
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        Await.polling(what, PATIENCE, POLL, condition);
    }
}
