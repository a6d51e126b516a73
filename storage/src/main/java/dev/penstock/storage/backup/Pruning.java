package dev.penstock.storage.backup;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Deletes old backups, and then the files that no backup needs. It can be interrupted and repeated. Stateless. */
public final class Pruning {

    /** Data files, and files that were not finished. Whatever else is in the folder belongs to somebody else. */
    private static final Pattern OWN_FILE = Pattern.compile(DataFile.FOLDER + "[0-9a-f]{64}(\\.[0-9a-f-]+\\.tmp)?");

    public record Pruned(List<BackupId> deleted, int kept, long freedBytes) {}

    private Pruning() {}

    /**
     * Deletes nothing if a backup that stays cannot be read, or if the newest one of a pruned cluster lacks a file.
     *
     * @param clusters selects the clusters whose backups may be deleted
     * @param keep how many backups each of them keeps
     */
    public static Pruned prune(BackupTarget target, Predicate<String> clusters, int keep, InstantSource clock)
            throws IOException {
        try (TargetLock lock = TargetLock.take(target, TargetLock.Purpose.PRUNE, clock)) {
            List<BackupId> all = BackupId.allIn(target);
            Map<String, Long> present = target.list(DataFile.FOLDER);
            Map<String, Long> unneeded = new TreeMap<>(present);
            unneeded.keySet().removeIf(OWN_FILE.asMatchPredicate().negate());
            Map<String, Integer> counts = new TreeMap<>();
            List<BackupId> old = new ArrayList<>();
            for (BackupId id : all.stream().sorted(Comparator.reverseOrder()).toList()) {
                int rank = clusters.test(id.cluster()) ? counts.merge(id.cluster(), 1, Integer::sum) : 0;
                if (rank > keep) {
                    old.add(0, id);
                    continue;
                }
                lock.renew();
                for (DataFile file : Manifest.read(target, id).files()) {
                    if (rank == 1 && !file.isIn(present)) {
                        throw new DamagedBackupException(
                                target,
                                file.name(),
                                "of the newest backup is missing or incomplete, so nothing was pruned");
                    }
                    unneeded.remove(file.name());
                }
            }
            delete(target, lock, old.stream().map(BackupId::file).toList());
            delete(target, lock, unneeded.keySet());
            long freedBytes =
                    unneeded.values().stream().mapToLong(Long::longValue).sum();
            return new Pruned(old, all.size() - old.size(), freedBytes);
        }
    }

    private static void delete(BackupTarget target, TargetLock lock, Collection<String> names) throws IOException {
        for (String name : names) {
            lock.renew();
            target.delete(name);
        }
    }
}
