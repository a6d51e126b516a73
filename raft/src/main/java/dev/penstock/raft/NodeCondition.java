package dev.penstock.raft;

/**
 * What this node knows of its own disk and of its place in Raft.
 *
 * @param diskWaitMillis on a stalled disk, the time since it finished a write; else the longest wait of the last ten seconds
 * @param majorityLost this node stepped down because no majority responded, and has not heard of a leader since
 * @param member the configuration that this node knows contains the peer id of its directory
 * @param entriesWait this node leads, and no majority takes its entries, because of their disks or of the network
 */
public record NodeCondition(Disk disk, long diskWaitMillis, boolean majorityLost, boolean member, boolean entriesWait) {

    static final NodeCondition STARTING = new NodeCondition(Disk.OK, 0, false, false, false);

    public enum Disk {
        OK,
        /** A write took a second or more within the last ten seconds. */
        SLOW,
        /** No write has finished for several seconds. */
        STALLED
    }

    public boolean isStalled() {
        return disk == Disk.STALLED;
    }

    /** How long the disk has been stalled; 0 if it works. */
    public long stalledMillis() {
        return isStalled() ? diskWaitMillis : 0;
    }
}
