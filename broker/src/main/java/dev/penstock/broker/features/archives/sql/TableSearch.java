package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchivePositions;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.archive.IndexReader;
import dev.penstock.storage.archive.Walk;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds what an archive has of a table. Offsets are stored ones unless they are called shown. One thread, one use. */
public final class TableSearch {

    private final Archive archive;
    private final ArchivePositions positions;
    private final TableName name;
    private final SortedMap<Integer, StreamTables.Stored> versions = new TreeMap<>();

    /** @param name the one that the table had at the end of the range, or has now */
    public TableSearch(Archive archive, TableName name) {
        this.archive = archive;
        this.positions = new ArchivePositions(archive);
        this.name = name;
    }

    public ArchivedTable changes(StartPosition start, StartPosition until) throws IOException {
        long from = positions.resolve(start);
        long to = positions.resolve(until);
        if (from > to) {
            throw new ArchiveException(
                    ArchiveException.Kind.OUT_OF_RANGE, "expected an end that is not before the start");
        }
        Predicate<StreamTables.Stored> isInEffect = stored -> stored.offset() < to;
        int tableId = identify(to, isInEffect);
        List<ArchiveFile> files = files(from, to);
        List<StreamTables.Stored> history = history(tableId, isInEffect);
        return table(
                files,
                from,
                to,
                history.isEmpty() ? history(tableId, any -> true).subList(0, 1) : history);
    }

    /** @param micros empty for the last transaction that the archive has */
    public ArchivedTable asOf(OptionalLong micros) throws IOException {
        long to = micros.isPresent() ? positions.firstCommitAt(micros.getAsLong() + 1) : positions.endOfTransactions();
        Predicate<StreamTables.Stored> isInEffect = stored -> stored.offset() < to
                || (stored.offset() == to && stored.version().origin().micros() <= micros.orElse(Long.MAX_VALUE));
        int tableId = identify(to, isInEffect);
        long from = archive.numbering().stored(lastBackfill(tableId, to).first());
        List<ArchiveFile> files = files(from, to);
        requireNoGap(files, from, to);
        List<StreamTables.Stored> history = history(tableId, isInEffect);
        for (int i = 1; i < history.size(); i++) {
            if (history.get(i).offset() >= from) {
                requireHarmless(history.get(i - 1).version(), history.get(i));
            }
        }
        ArchivedTable table = table(files, from, to, history);
        for (ArchivedTable.Era era : table.eras()) {
            requireKey(era.version());
        }
        requireKey(table.version());
        return table;
    }

    /** A sink's transform can change, so the versions count as the file at the end of the range has them. */
    private int identify(long to, Predicate<StreamTables.Stored> isInEffect) throws IOException {
        ArchiveFile atEnd = fileAt(to);
        learn(atEnd);
        if (archive.newest().lastVersion() > atEnd.lastVersion()) {
            learn(archive.newest());
        }
        List<StreamTables.Stored> all = List.copyOf(versions.values());
        return new StreamTables(0, all.stream().filter(isInEffect).toList())
                .named(name)
                .or(() -> new StreamTables(0, all).named(name))
                .orElseThrow(() -> new ArchiveException(
                        ArchiveException.Kind.NOT_FOUND,
                        "the archive has no table " + name.text()
                                + "; the events of a partitioned table can have the names of its partitions"))
                .tableId();
    }

    private void learn(ArchiveFile file) throws IOException {
        IndexReader.versionsIn(archive, file)
                .forEach(stored -> versions.putIfAbsent(stored.version().number(), stored));
    }

    private List<StreamTables.Stored> history(int tableId, Predicate<StreamTables.Stored> isInEffect) {
        return versions.values().stream()
                .filter(stored -> stored.version().tableId() == tableId
                        && !stored.version().isPreview())
                .filter(isInEffect)
                .toList();
    }

    private ArchiveFile fileAt(long offset) throws IOException {
        return archive.describe(archive.at(offset).orElseThrow());
    }

    private ArchiveFile.Backfill lastBackfill(int tableId, long to) throws IOException {
        try (Walk<ArchiveFile> files = archive.filesBackFrom(to)) {
            for (Optional<ArchiveFile> file = files.next(); file.isPresent(); file = files.next()) {
                Optional<ArchiveFile.Backfill> found = file.get().backfills().stream()
                        .filter(one -> one.end() <= shown(to) && hadName(tableId, one))
                        .max(Comparator.comparingLong(ArchiveFile.Backfill::first));
                if (found.isPresent()) {
                    return found.get();
                }
            }
        }
        throw unknown("the archive has no backfill of it that had finished by then");
    }

    private boolean hadName(int tableId, ArchiveFile.Backfill backfill) {
        List<StreamTables.Stored> then = versions.values().stream()
                .filter(stored -> shown(stored.offset()) <= backfill.end())
                .toList();
        return new StreamTables(0, then)
                .named(backfill.table())
                .filter(table -> table.tableId() == tableId)
                .isPresent();
    }

    /** Also learns the versions that retention had deleted before the end of the range. */
    private List<ArchiveFile> files(long from, long to) throws IOException {
        if (from == to) {
            ArchiveFile file = fileAt(to);
            archive.bytesOf(file.from(), file.to());
            return List.of(file);
        }
        archive.bytesOf(from, to);
        List<ArchiveFile> files = new ArrayList<>();
        try (Walk<ArchiveFile> walk = archive.files(from, to)) {
            for (Optional<ArchiveFile> file = walk.next(); file.isPresent(); file = walk.next()) {
                if (files.isEmpty()
                        || file.get().lastVersion() > files.getLast().lastVersion()) {
                    learn(file.get());
                }
                files.add(file.get());
            }
        }
        return files;
    }

    /** The changes that a gap has lost can be older than its event, so one at the very end counts too. */
    private void requireNoGap(List<ArchiveFile> files, long from, long to) throws IOException {
        List<Long> gaps = new ArrayList<>(fileAt(to).gaps());
        files.reversed().forEach(file -> gaps.addAll(file.gaps()));
        for (long gap : gaps) {
            if (gap >= shown(from) && gap <= shown(to)) {
                throw unknown("changes were lost in the gap at offset " + FileName.offset(gap));
            }
        }
    }

    private void requireHarmless(TableVersion before, StreamTables.Stored after) throws ArchiveException {
        for (TableChange change : TableChange.between(before, after.version())) {
            if (!isHarmless(change, before, after.version())) {
                throw unknown("its rows may have changed without events ("
                        + change.kind().word() + " at offset " + FileName.offset(shown(after.offset())) + ")");
            }
        }
    }

    private static boolean isHarmless(TableChange change, TableVersion before, TableVersion after) {
        Optional<TableColumn> now = after.column(change.column());
        Optional<ColumnType> was =
                now.flatMap(column -> before.column(column.id())).map(TableColumn::type);
        return switch (change.kind()) {
            case TABLE_RENAMED,
                    ANCESTORS_CHANGED,
                    COLUMN_DROPPED,
                    COLUMN_RENAMED,
                    NULLABILITY_CHANGED,
                    REPLICA_IDENTITY_CHANGED -> true;
            case COLUMN_ADDED -> DuckValues.ofOldRows(now.orElseThrow()).isPresent();
            case LABELS_CHANGED ->
                now.orElseThrow().type().labels().containsAll(was.orElseThrow().labels());
            case TYPE_CHANGED ->
                was.orElseThrow().hasSameTexts(now.orElseThrow().type());
            default -> false;
        };
    }

    private void requireKey(TableVersion version) throws ArchiveException {
        boolean tellsOldKeys = version.replicaIdentity() != TableVersion.ReplicaIdentity.INDEX
                || version.identityColumns().containsAll(version.key());
        if (version.key().isEmpty() || !tellsOldKeys) {
            throw new ArchiveException(
                    ArchiveException.Kind.NOT_WHOLE,
                    "the rows of " + name.text()
                            + " cannot be followed, because it has no key, or the archive or the replica identity leaves that out");
        }
    }

    private ArchivedTable table(List<ArchiveFile> files, long from, long to, List<StreamTables.Stored> history) {
        List<ArchivedTable.Era> eras = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            TableVersion version = history.get(i).version();
            long first = Math.max(from, history.get(i).offset());
            long end = i + 1 < history.size() ? history.get(i + 1).offset() : to;
            if (first < end && !version.isDropped()) {
                eras.add(new ArchivedTable.Era(version, shown(first), shown(end)));
            }
        }
        TableVersion last = history.get(history.size() - 1).version();
        return new ArchivedTable(
                files.stream().map(file -> file.events().name()).toList(),
                shown(from),
                shown(to),
                eras.isEmpty() ? List.of(new ArchivedTable.Era(last, shown(to), shown(to))) : eras,
                last);
    }

    private ArchiveException unknown(String reason) {
        return new ArchiveException(
                ArchiveException.Kind.NOT_WHOLE,
                "the rows of " + name.text() + " at that time are not known, because " + reason
                        + "; a backfill makes them known from its end on");
    }

    private long shown(long offset) {
        return archive.numbering().shown(offset);
    }
}
