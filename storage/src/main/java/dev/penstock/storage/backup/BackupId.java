package dev.penstock.storage.backup;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a backup. Backups are ordered by it, so a wrong clock cannot make an old one the newest.
 *
 * @param number one more than the highest in the target when the backup began
 * @param index the Raft index of its state, which orders backups that ran at the same time
 */
public record BackupId(long number, String cluster, long index) implements Comparable<BackupId> {

    static final String FOLDER = "backups/";

    /** Has an empty file for each early backup. A mark in the manifest would hide it from older nodes during an upgrade. */
    static final String EARLY_FOLDER = "early/";

    private static final Pattern FORM = Pattern.compile("([0-9]{6,18})_([A-Za-z0-9-]{1,63})_([0-9]{1,18})");
    private static final Comparator<BackupId> ORDER = Comparator.comparingLong(BackupId::number)
            .thenComparingLong(BackupId::index)
            .thenComparing(BackupId::cluster);

    /** Returns the backups of a target, the oldest first. */
    public static List<BackupId> allIn(BackupTarget target) throws IOException {
        return namedIn(target, FOLDER);
    }

    static List<BackupId> namedIn(BackupTarget target, String folder) throws IOException {
        return target.list(folder).keySet().stream()
                .map(name -> FORM.matcher(name.substring(folder.length())))
                .filter(Matcher::matches)
                .map(name -> new BackupId(Long.parseLong(name.group(1)), name.group(2), Long.parseLong(name.group(3))))
                .sorted()
                .toList();
    }

    public static Optional<BackupId> newestOf(String cluster, List<BackupId> backups) {
        return backups.stream().filter(id -> id.cluster.equals(cluster)).max(ORDER);
    }

    String file() {
        return FOLDER + this;
    }

    String earlyFile() {
        return EARLY_FOLDER + this;
    }

    @Override
    public int compareTo(BackupId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%06d_%s_%d", number, cluster, index);
    }
}
