package dev.penstock.storage.backup;

import dev.penstock.storage.backup.BackupSummary.SourceEnd;
import dev.penstock.storage.backup.DataFile.Batches;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader.Row;
import dev.penstock.storage.kv.RowHash;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.HistoryTable;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.RowPage;
import dev.penstock.storage.table.SourceTable;
import dev.penstock.storage.table.StreamTable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes one backup, a page at a time. It copies rows and not table files, because batches are the same on every node and never
 * change, whereas each node merges its table files in its own way. Batches that the previous backup has are not read again.
 * Used by one thread.
 */
public final class BackupWriter {

    /**
     * @param bytes size of all data files of the backup
     * @param writtenBytes size of those that the target did not have
     */
    public record Written(BackupSummary summary, long bytes, long writtenBytes) {}

    /**
     * @param early whether the backup is made ahead of the schedule, and is pruned once there is a later one
     * @param startsOver whether it may be the first of its history beside the backups of another history with the cluster's id
     */
    public record Options(LockHolder holder, boolean early, boolean startsOver) {
        public static Options ofCommand(boolean startsOver) {
            return new Options(LockHolder.ofCommand(), false, startsOver);
        }
    }

    private final BackupTarget target;
    private final TargetLock lock;
    private final BackupSnapshot snapshot;
    private final Map<String, Long> present;
    private final List<DataFile> files = new ArrayList<>();
    private long writtenBytes;

    private BackupWriter(BackupTarget target, TargetLock lock, BackupSnapshot snapshot, Map<String, Long> present) {
        this.target = target;
        this.lock = lock;
        this.snapshot = snapshot;
        this.present = present;
    }

    /** If this fails, the earlier backups are as they were. */
    public static Written write(
            BackupTarget target, BackupSnapshot.Taker snapshots, Options options, InstantSource clock)
            throws IOException {
        try (TargetLock lock = TargetLock.take(target, TargetLock.Purpose.BACKUP, options.holder, clock)) {
            Map<String, Long> present = target.list(DataFile.FOLDER);
            List<BackupId> earlier = BackupId.allIn(target);
            try (BackupSnapshot snapshot = snapshots.take()) {
                return new BackupWriter(target, lock, snapshot, present).writeAfter(earlier, options, clock.millis());
            }
        } catch (StoredFormatException e) {
            throw new IOException("the cluster's snapshot cannot be read: " + e.getMessage(), e);
        }
    }

    private Written writeAfter(List<BackupId> earlier, Options options, long nowMillis) throws IOException {
        List<StreamState> streams =
                stateRows(StreamTable.range()).stream().map(StreamTable::of).toList();
        long number = earlier.stream().mapToLong(BackupId::number).max().orElse(0) + 1;
        BackupSummary summary = summary(number, streams, nowMillis);
        List<DataFile> previous = previousFiles(earlier, summary, options);
        byte[] next = MetaTable.progressKey();
        for (StreamState stream : streams) {
            copyState(new KeyRange(next, BatchMetadata.key(stream.id(), stream.earliest())));
            copyStream(stream, previous);
            next = BatchMetadata.key(stream.id(), stream.end());
        }
        copyState(new KeyRange(next, new byte[] {(byte) 0xff}));
        if (files.stream().mapToLong(DataFile::digest).sum() != summary.digest()) {
            throw new IOException(
                    "the rows of the cluster's snapshot do not match its digest; make another node the leader");
        }
        Manifest manifest = new Manifest(summary, files);
        publish(manifest, options.early);
        return new Written(summary, manifest.bytes(), writtenBytes);
    }

    /** A manifest must not stay in a directory that has taken the place of the one with its files. */
    private void publish(Manifest manifest, boolean early) throws IOException {
        BackupId id = manifest.summary().id();
        lock.requireHeld();
        if (early) {
            put(id.earlyFile(), new byte[0]);
        }
        put(id.file(), manifest.encode());
        if (!lock.isHeld()) {
            target.delete(id.file());
            throw new IOException(target + " was replaced while backup " + id + " was written");
        }
    }

    private BackupSummary summary(long number, List<StreamState> streams, long nowMillis) throws IOException {
        MetaTable.Progress progress = MetaTable.progress(stateValue(MetaTable.progressKey()));
        int level = MetaTable.counters(stateValue(MetaTable.countersKey())).featureLevel();
        Manifest.requireKnown(level);
        long events = streams.stream()
                .filter(stream -> !stream.isInternal())
                .mapToLong(stream -> stream.end() - stream.earliest())
                .sum();
        List<SourceEnd> sources = stateRows(SourceTable.range()).stream()
                .map(SourceTable::of)
                .map(one -> new SourceEnd(one.name(), one.streamId(), one.epoch(), one.systemId(), one.bound()))
                .toList();
        BackupHistory history = BackupHistory.of(
                Optional.ofNullable(stateValue(HistoryTable.key())).map(HistoryTable::decode));
        BackupId id = new BackupId(number, snapshot.origin().cluster(), progress.index());
        return new BackupSummary(
                id, snapshot.origin(), nowMillis, level, progress.term(), progress.digest(), events, sources, history);
    }

    /** A cluster without a backup of its own may have been restored from the newest one. */
    private List<DataFile> previousFiles(List<BackupId> earlier, BackupSummary next, Options options)
            throws IOException {
        List<BackupId> newestFirst =
                earlier.stream().sorted(Comparator.reverseOrder()).toList();
        List<BackupSummary> foreign = new ArrayList<>();
        for (BackupId id : newestFirst) {
            Optional<Manifest> manifest = id.cluster().equals(next.id().cluster()) ? readable(id) : Optional.empty();
            if (manifest.isPresent() && next.history().owns(manifest.get().summary())) {
                return manifest.get().files();
            }
            manifest.map(Manifest::summary).ifPresent(foreign::add);
        }
        if (!foreign.isEmpty() && !options.startsOver) {
            throw new ForeignHistoryException(target, foreign.get(0));
        }
        return earlier.isEmpty()
                ? List.of()
                : readable(newestFirst.get(0)).map(Manifest::files).orElse(List.of());
    }

    private Optional<Manifest> readable(BackupId id) throws IOException {
        try {
            return Optional.of(Manifest.read(target, id));
        } catch (DamagedBackupException e) {
            return Optional.empty();
        }
    }

    private void copyStream(StreamState stream, List<DataFile> previous) throws IOException {
        long next = stream.earliest();
        for (DataFile file : reusable(stream, previous)) {
            Batches batches = file.batches().orElseThrow();
            copyBatches(stream, next, batches.first());
            files.add(file);
            next = batches.end();
        }
        copyBatches(stream, next, stream.end());
    }

    /** Dead letters are always read again, because any of them may have been deleted. */
    private List<DataFile> reusable(StreamState stream, List<DataFile> previous) throws IOException {
        Predicate<Batches> kept =
                of -> of.streamId() == stream.id() && of.first() >= stream.earliest() && of.end() <= stream.end();
        List<DataFile> candidates = previous.stream()
                .filter(file -> file.batches().filter(kept).isPresent() && file.isIn(present))
                .toList();
        if (candidates.isEmpty() || stream.isInternal()) {
            return List.of();
        }
        Batches newest = candidates.get(candidates.size() - 1).batches().orElseThrow();
        byte[] key = BatchMetadata.key(stream.id(), newest.last());
        byte[] metadata = stateValue(key);
        return metadata != null && RowHash.of(key, metadata) == newest.lastHash() ? candidates : List.of();
    }

    private void copyBatches(StreamState stream, long from, long to) throws IOException {
        int id = stream.id();
        forEachPage(ColumnFamily.LOG, new KeyRange(LogTable.key(id, from), LogTable.key(id, to)), batches -> {
            NavigableMap<Long, Row> byOffset = new TreeMap<>();
            batches.forEach(row -> byOffset.put(LogTable.baseOffset(row.key()), row));
            List<Row> metadata = stateRows(new KeyRange(
                    BatchMetadata.key(id, byOffset.firstKey()), BatchMetadata.key(id, byOffset.lastKey() + 1)));
            if (!metadata.isEmpty()) {
                addBatches(stream, byOffset, metadata);
            }
        });
    }

    private void addBatches(StreamState stream, Map<Long, Row> batches, List<Row> metadata) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Row row : metadata) {
            BatchMetadata expected = BatchMetadata.of(row);
            Row batch = batches.get(expected.baseOffset());
            if (batch == null || batch.value().length != expected.batchBytes()) {
                throw new IOException("the cluster's snapshot lacks the batch of stream " + stream.name()
                        + " at offset " + expected.baseOffset() + "; make another node the leader");
            }
            BatchCodec.checkChecksum(batch.value());
            rows.add(batch);
        }
        rows.addAll(metadata);
        Row lastRow = metadata.get(metadata.size() - 1);
        BatchMetadata last = BatchMetadata.of(lastRow);
        Batches extent = new Batches(
                stream.id(),
                BatchMetadata.of(metadata.get(0)).baseOffset(),
                last.baseOffset(),
                last.endOffset(),
                RowHash.of(lastRow.key(), lastRow.value()));
        add(rows, DataFile.digestOf(metadata), Optional.of(extent));
    }

    private void copyState(KeyRange range) throws IOException {
        forEachPage(ColumnFamily.STATE, range, rows -> add(rows, DataFile.digestOf(rows), Optional.empty()));
    }

    private void add(List<Row> rows, long digest, Optional<Batches> batches) throws IOException {
        byte[] content = new RowPage(rows, true).encode();
        DataFile file = new DataFile(DataFile.sha256Of(content), content.length, digest, batches);
        if (!file.isIn(present)) {
            put(file.name(), content);
            writtenBytes += content.length;
        }
        files.add(file);
    }

    private void put(String name, byte[] content) throws IOException {
        if (content.length > BackupTarget.MAX_FILE_BYTES) {
            throw new IOException(
                    name + " would have more than " + BackupTarget.MAX_FILE_BYTES + " bytes; shorten the retention");
        }
        lock.renew();
        target.write(name, content);
    }

    private byte @Nullable [] stateValue(byte[] key) throws IOException {
        List<Row> rows = stateRows(new KeyRange(key, following(key)));
        return rows.isEmpty() ? null : rows.get(0).value();
    }

    private List<Row> stateRows(KeyRange range) throws IOException {
        List<Row> all = new ArrayList<>();
        forEachPage(ColumnFamily.STATE, range, all::addAll);
        return all;
    }

    private interface PageAction {
        void accept(List<Row> rows) throws IOException;
    }

    private void forEachPage(ColumnFamily family, KeyRange range, PageAction action) throws IOException {
        byte[] next = range.from();
        while (range.isBelowEnd(next)) {
            lock.renew();
            RowPage page = snapshot.rows(family, new KeyRange(next, range.to()));
            List<Row> rows = page.rows();
            if (rows.isEmpty()) {
                return;
            }
            action.accept(rows);
            next = page.last()
                    ? range.to()
                    : following(rows.get(rows.size() - 1).key());
        }
    }

    private static byte[] following(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }
}
