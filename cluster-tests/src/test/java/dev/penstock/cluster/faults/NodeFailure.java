package dev.penstock.cluster.faults;

import java.io.IOException;

/** The ways in which one node fails for which promise 9 has a bound. */
enum NodeFailure {
    KILLED_LEADER("Leader killed"),
    VANISHED_LEADER("Leader vanishes"),
    VANISHED_FOLLOWER("Follower vanishes"),
    FROZEN_LEADER("Leader freezes"),
    STOPPED_LEADER("Leader stops in order");

    private final String title;

    NodeFailure(String title) {
        this.title = title;
    }

    Machine victim(MachineCluster cluster) throws InterruptedException {
        return cluster.machine(
                this == VANISHED_FOLLOWER
                        ? cluster.rig().followers().getFirst()
                        : cluster.rig().leader());
    }

    /** Returns when the node does nothing any more. */
    void strike(MachineCluster cluster, Machine victim) throws IOException, InterruptedException {
        switch (this) {
            case KILLED_LEADER -> victim.kill();
            case VANISHED_LEADER, VANISHED_FOLLOWER -> cluster.vanish(victim);
            case FROZEN_LEADER -> victim.process().signal("STOP");
            case STOPPED_LEADER -> victim.stop();
        }
    }

    @Override
    public String toString() {
        return title;
    }
}
