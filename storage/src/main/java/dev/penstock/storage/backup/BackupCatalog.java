package dev.penstock.storage.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a target had at one moment.
 *
 * @param entries the backups whose manifests can be read, the oldest first
 * @param damaged the other backups, each with a sentence on its problem
 */
public record BackupCatalog(List<Entry> entries, Map<BackupId, String> damaged) {

    public static final BackupCatalog EMPTY = new BackupCatalog(List.of(), Map.of());

    /**
     * @param bytes size of its data files, including those that it shares
     * @param early whether it was made ahead of the schedule, so that a slot can advance or a key stays revoked
     */
    public record Entry(BackupSummary summary, long bytes, boolean early) {
        public BackupId id() {
            return summary.id();
        }
    }

    public BackupCatalog {
        entries = List.copyOf(entries);
        damaged = Map.copyOf(damaged);
    }

    public static BackupCatalog read(BackupTarget target) throws IOException {
        return EMPTY.refresh(target);
    }

    /** Reads only the manifests that this catalog lacks. */
    public BackupCatalog refresh(BackupTarget target) throws IOException {
        Map<BackupId, Entry> known = new HashMap<>();
        entries.forEach(entry -> known.put(entry.id(), entry));
        List<BackupId> all = BackupId.allIn(target);
        Set<String> early = known.keySet().containsAll(all)
                ? Set.of()
                : target.list(BackupId.EARLY_FOLDER).keySet();
        List<Entry> found = new ArrayList<>();
        Map<BackupId, String> problems = new HashMap<>();
        for (BackupId id : all) {
            try {
                Entry entry = known.get(id);
                found.add(entry == null ? entryOf(Manifest.read(target, id), early.contains(id.earlyFile())) : entry);
            } catch (DamagedBackupException e) {
                problems.put(id, String.valueOf(e.getMessage()));
            }
        }
        if (!problems.isEmpty()) {
            // A backup that was pruned meanwhile is not damaged.
            problems.keySet().retainAll(BackupId.allIn(target));
        }
        return new BackupCatalog(found, problems);
    }

    private static Entry entryOf(Manifest manifest, boolean early) {
        return new Entry(manifest.summary(), manifest.bytes(), early);
    }

    public List<Entry> of(String cluster) {
        return entries.stream()
                .filter(entry -> entry.id().cluster().equals(cluster))
                .toList();
    }

    /**
     * Returns the id of a backup's history. One without an identity belongs to the history that has inherited it, and a damaged
     * one to the only history of its cluster. The id is empty if there is no such history.
     */
    public String historyOf(BackupId id) {
        List<BackupSummary> all = of(id.cluster()).stream().map(Entry::summary).toList();
        List<String> histories = all.stream()
                .filter(backup -> backup.id().equals(id) || damaged.containsKey(id))
                .map(backup -> heirOf(backup, all))
                .distinct()
                .toList();
        return histories.size() == 1 ? histories.get(0) : "";
    }

    public BackupOwner ownerOf(BackupId id) {
        return new BackupOwner(id.cluster(), historyOf(id));
    }

    private static String heirOf(BackupSummary backup, List<BackupSummary> all) {
        Optional<BackupHistory> owner = all.stream()
                .map(BackupSummary::history)
                .filter(history -> history.isNamed() && history.owns(backup))
                .findFirst();
        return owner.map(BackupHistory::id).orElse("");
    }
}
