package dev.penstock.storage.backup;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes old backups, and then the files that no backup needs. It can be interrupted and repeated. Stateless. */
public final class Pruning {

    /** Data files, and files that were not finished. Whatever else is in the folder belongs to somebody else. */
    private static final Pattern OWN_FILE = Pattern.compile(DataFile.FOLDER + "[0-9a-f]{64}(\\.[0-9a-f-]+\\.tmp)?");

    public record Pruned(List<BackupId> deleted, int kept, long freedBytes) {}

    private Pruning() {}

    /**
     * Deletes nothing if a backup that stays cannot be read, or if the newest one of a pruned history lacks a file.
     *
     * @param chosen selects the histories whose backups may be deleted
     * @param keep how many backups each of them keeps; an early backup does not count, and stays only while it is the newest
     */
    public static Pruned prune(
            BackupTarget target, Predicate<BackupOwner> chosen, int keep, LockHolder holder, InstantSource clock)
            throws IOException {
        try (TargetLock lock = TargetLock.take(target, TargetLock.Purpose.PRUNE, holder, clock)) {
            NavigableSet<BackupId> kept = new TreeSet<>(BackupId.allIn(target));
            Set<BackupId> early = new TreeSet<>(BackupId.namedIn(target, BackupId.EARLY_FOLDER));
            BackupCatalog catalog = BackupCatalog.read(target);
            Map<BackupOwner, List<BackupId>> histories = kept.descendingSet().stream()
                    .collect(Collectors.groupingBy(catalog::ownerOf, HashMap::new, Collectors.toList()));
            histories.keySet().removeIf(chosen.negate());
            List<BackupId> old = histories.values().stream()
                    .flatMap(ids -> outdated(ids, early, keep))
                    .sorted()
                    .toList();
            old.forEach(kept::remove);
            early.removeAll(kept);
            List<BackupId> newest =
                    histories.values().stream().map(ids -> ids.get(0)).toList();
            Map<String, Long> unneeded = unneeded(target, lock, kept, newest);
            lock.requireHeld();
            delete(target, lock, old.stream().map(BackupId::file).toList());
            delete(target, lock, early.stream().map(BackupId::earlyFile).toList());
            delete(target, lock, unneeded.keySet());
            long freedBytes =
                    unneeded.values().stream().mapToLong(Long::longValue).sum();
            return new Pruned(old, kept.size(), freedBytes);
        }
    }

    private static Stream<BackupId> outdated(List<BackupId> newestFirst, Set<BackupId> early, int keep) {
        return Stream.concat(
                newestFirst.stream().filter(id -> !early.contains(id)).skip(keep),
                newestFirst.stream().skip(Math.min(1, keep)).filter(early::contains));
    }

    /** Returns the sizes of the data files that no kept backup has, by name. */
    private static Map<String, Long> unneeded(
            BackupTarget target, TargetLock lock, Set<BackupId> kept, List<BackupId> newest) throws IOException {
        Map<String, Long> present = target.list(DataFile.FOLDER);
        Map<String, Long> unneeded = new TreeMap<>(present);
        unneeded.keySet().removeIf(OWN_FILE.asMatchPredicate().negate());
        for (BackupId id : kept) {
            lock.renew();
            for (DataFile file : Manifest.read(target, id).files()) {
                if (!file.isIn(present) && newest.contains(id)) {
                    throw new DamagedBackupException(
                            target,
                            file.name(),
                            "of the newest backup is missing or incomplete, so nothing was pruned");
                }
                unneeded.remove(file.name());
            }
        }
        return unneeded;
    }

    private static void delete(BackupTarget target, TargetLock lock, Collection<String> names) throws IOException {
        for (String name : names) {
            lock.renew();
            target.delete(name);
        }
    }
}
