/**
 * The leader's part in backups: snapshots for them, and their schedule.
 *
 * <p>{@code LeaderSnapshots} commits an entry and opens a snapshot that has it. {@code BackupWriter}
 * ({@code storage.backup}) copies its rows to a {@code BackupTarget}: on the leader's thread {@code penstock-backup}
 * for {@code BackupSchedule}, or in the command line, which reads them over HTTP ({@code SnapshotExports}). The
 * schedule reads the target ({@code BackupCatalog}), and {@code TargetSurvey} compares it with the cluster's history
 * and with the newest backup that the Raft log records ({@code BackupRecord}). Through {@code SlotGuard} it makes new
 * sources wait, and with {@code no_gap} gives the backup's LSN to the replicator's {@code FlushTracker}.
 *
 * <p>Restored nodes form their cluster as empty ones do, and {@code Formation} checks that they have the same backup.
 * {@code RestoredState} then makes it their first snapshot.
 *
 * <p>The {@code Takeover} in the state says what a restored or new cluster must leave alone. While it is paused,
 * {@code ClusterSources} gives out only sources that cannot connect, and {@code SinkTask} and the schedule rest.
 * {@code TakeoverCheck} ({@code replicator.flow}) settles each source's claim to its slot, and {@code ReaderName} puts
 * the history into {@code application_name}, so that a leader ends only the connections of its own predecessors.
 */
@NullMarked
package dev.penstock.broker.features.backups;

import org.jspecify.annotations.NullMarked;
