package dev.penstock.storage.model;

/**
 * The newest backup that a leader has seen in the target of the schedule. By it the cluster notices that backups have vanished.
 *
 * @param number that of the backup; 0 if an operator has accepted the target as it is, and no backup has followed yet
 * @param index the Raft index of the backup, or of the operator's decision
 * @param wallMillis the time of either
 */
public record KnownBackup(String target, long number, long index, long wallMillis) {

    public static KnownBackup startOver(String target, long index, long wallMillis) {
        return new KnownBackup(target, 0, index, wallMillis);
    }

    public boolean startsOver() {
        return number == 0;
    }
}
