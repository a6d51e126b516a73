package dev.penstock.storage.backup;

import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader.Row;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.table.RowPage;
import dev.penstock.storage.table.StateDigest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads one backup of a target, a file at a time. Used by one thread. */
public final class StoredBackup {

    private final BackupTarget target;
    private final Manifest manifest;

    private StoredBackup(BackupTarget target, Manifest manifest) {
        this.target = target;
        this.manifest = manifest;
    }

    /** Reads only the manifest. */
    public static StoredBackup open(BackupTarget target, BackupId id) throws IOException {
        return new StoredBackup(target, Manifest.read(target, id));
    }

    public BackupSummary summary() {
        return manifest.summary();
    }

    /** Size of its data files, including those that it shares with other backups. */
    public long bytes() {
        return manifest.bytes();
    }

    /**
     * Reads every file, and returns a sentence for each one that is damaged or missing.
     *
     * @param whole names of the files that need no check, because another backup shares them; this call adds to it
     */
    public List<String> verify(Set<String> whole) throws IOException {
        List<String> problems = new ArrayList<>();
        for (DataFile file : manifest.files()) {
            try {
                if (!whole.contains(file.name())) {
                    var unused = content(file);
                    whole.add(file.name());
                }
            } catch (DamagedBackupException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    /** Writes all rows into an empty store, compares them with the state digest, and flushes them. */
    public void copyTo(KeyValueStore store) throws IOException {
        for (DataFile file : manifest.files()) {
            List<Row> rows = RowPage.decode(content(file)).rows();
            int batches = file.batches().isPresent() ? rows.size() / 2 : 0;
            Changes changes = new Changes();
            for (int i = 0; i < rows.size(); i++) {
                Row row = rows.get(i);
                changes.put(i < batches ? ColumnFamily.LOG : ColumnFamily.STATE, row.key(), row.value());
            }
            store.write(changes);
        }
        if (StateDigest.recompute(store) != summary().digest()) {
            throw new DamagedBackupException(target, summary().id().file(), "lists rows that do not match its digest");
        }
        store.flush();
    }

    private byte[] content(DataFile file) throws IOException {
        byte[] content = target.read(file.name())
                .orElseThrow(() -> new DamagedBackupException(target, file.name(), "is missing"));
        if (content.length != file.bytes()) {
            throw new DamagedBackupException(
                    target, file.name(), "has " + content.length + " bytes instead of " + file.bytes());
        }
        if (!DataFile.sha256Of(content).equals(file.sha256())) {
            throw new DamagedBackupException(target, file.name(), "does not match its checksum");
        }
        return content;
    }
}
