package dev.penstock.cluster.it;

import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Phaser;

/**
 * Kills the leader when all witnesses wait for that or have ended. Each kill takes two phases: after the first all nodes run again, and
 * after the second the leader is dead. Thread-safe.
 */
final class WitnessScene extends Phaser {
    private final ClusterRig rig;
    private volatile int killed;
    private volatile Exception failure;

    WitnessScene(ClusterRig rig) {
        this.rig = rig;
    }

    /** Returns the number of the killed node. */
    int awaitKill(Trial.Fault lastStep) throws Exception {
        awaitOthers();
        lastStep.strike();
        awaitOthers();
        return killed;
    }

    private void awaitOthers() throws InterruptedException {
        awaitAdvanceInterruptibly(arrive());
        if (failure != null) {
            throw new IllegalStateException("the fault could not be staged", failure);
        }
    }

    /** An exception would leave the other witnesses waiting for ever, so they all get it instead. */
    @Override
    protected boolean onAdvance(int phase, int witnesses) {
        try {
            if (witnesses > 0 && phase % 2 == 0) {
                rig.start();
            } else if (witnesses > 0) {
                String leader = rig.leader();
                killed = rig.cluster().specs().indexOf(rig.cluster().spec(leader));
                hurry(rig.process(leader).pid());
                rig.process(leader).kill();
            }
        } catch (Exception e) {
            failure = e;
        }
        return false;
    }

    /**
     * Raises the priority of the process, which only root may do. On a busy machine a killed process otherwise takes several hundred
     * milliseconds to close its sockets, and an SDK could use up its three attempts on these sockets.
     */
    private static void hurry(long pid) {
        try {
            Files.writeString(Path.of("/proc/" + pid + "/autogroup"), "-20");
        } catch (IOException notAllowed) {
            // The process then ends at the usual pace.
        }
    }
}
