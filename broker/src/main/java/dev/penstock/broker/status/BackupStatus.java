package dev.penstock.broker.status;

import java.util.List;
import java.util.Optional;

/**
 * The scheduled backups, as the leader knows them.
 *
 * @param newest name of this cluster's newest backup in the target; empty if none is known
 * @param sinceMillis wall time of that backup; without one, since when this node has led
 * @param failure why the last attempt failed; empty if it did not
 * @param sources those that are being read; none before the leader has tried to look into the target
 */
public record BackupStatus(
        String target,
        long intervalMillis,
        boolean noGap,
        Optional<String> newest,
        long sinceMillis,
        String failure,
        List<Source> sources) {

    public BackupStatus {
        sources = List.copyOf(sources);
    }

    /**
     * @param covered whether the slot still has every change that the newest backup lacks
     * @param heldBytes WAL whose changes the log has, and that is not confirmed to Postgres
     * @param retainedBytes all WAL that the slot retains; -1 if unknown
     */
    public record Source(String name, boolean covered, long heldBytes, long retainedBytes) {}
}
