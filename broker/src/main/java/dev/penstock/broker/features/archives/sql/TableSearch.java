package dev.penstock.broker.features.archives.sql;

import dev.penstock.broker.features.archives.sql.ArchivedTable.Era;
import dev.penstock.broker.features.archives.sql.ArchivedTable.Part;
import dev.penstock.broker.features.archives.sql.RowRules.Obstacle;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchivePositions;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.archive.IndexReader;
import dev.penstock.storage.archive.Walk;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables.Stored;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what an archive has of a name. It reads the descriptions of the files that the query needs, and an index where the versions change.
 * Offsets are stored ones unless they are called shown. One thread, one use.
 */
public final class TableSearch {

    private final Archive archive;
    private final ArchivePositions positions;
    private final TableName name;

    /** A sink's transform can change, so each version counts as the first file has it that was read: that at the end of the range. */
    private final SortedMap<Integer, Stored> versions = new TreeMap<>();

    /** The names of the files of events, by their first offsets. */
    private final NavigableMap<Long, String> passed = new TreeMap<>();

    private final Set<FileName> learned = new HashSet<>();
    private final List<ArchiveFile.Backfill> backfills = new ArrayList<>();
    private final List<Beginning.Cut> gaps = new ArrayList<>();

    /** By the id of a table, the last offset of a file that hides more of it than the file at the end of the range. */
    private final Map<Integer, Long> hiddenUntil = new HashMap<>();

    /** By the number of a partition's version that does not tell its root, where the root's versions stop vouching for it. */
    private final Map<Integer, Long> vouchedUntil = new HashMap<>();

    private List<TableVersion> tablesFound = List.of();
    private OptionalLong endFound = OptionalLong.empty();
    private OptionalLong vouchedMicros = OptionalLong.empty();
    private long causeOffset = Beginning.NONE;

    /** @param name the one that the table had at that time. If no table had had it by then, it means the first one that gets it. */
    public TableSearch(Archive archive, TableName name) {
        this.archive = archive;
        this.positions = new ArchivePositions(archive);
        this.name = name;
    }

    // ---- the changes ----

    /** Finds the events of each table while it had the name, and the earlier ones of the first table that has had it. */
    public ArchivedTable changes(StartPosition start, StartPosition until) throws IOException {
        long from = positions.resolve(start);
        long to = positions.resolve(until);
        if (from > to) {
            throw new ArchiveException(
                    ArchiveException.Kind.OUT_OF_RANGE, "expected an end that is not before the start");
        }
        ArchiveFile atEnd = learnEnds(to);
        walkForward(from, to);
        List<String> files = filesOf(from, to, atEnd);
        TableVersion first = new TableNames(versions.values(), _ -> true)
                .firstWith(name)
                .orElseThrow(() -> new ArchiveException(
                        ArchiveException.Kind.NOT_FOUND, "the archive has no table " + name.text()));
        TableNames names = new TableNames(versions.values(), stored -> stored.offset() < to);
        List<Stored> meant = meant(names, first);
        List<Stored> inRange =
                meant.stream().filter(one -> endOf(names, one, to) > from).toList();
        List<Part> parts = inRange.stream()
                .filter(one -> one.version().isPublished())
                .collect(Collectors.groupingBy(one -> one.version().tableId()))
                .values()
                .stream()
                .map(history -> part(names, history, from, to))
                .sorted(Comparator.comparingInt(part -> -part.last().number()))
                .toList();
        TableVersion last = meant.isEmpty() ? first : meant.getLast().version();
        return new ArchivedTable(
                files, shown(from), shown(to), parts.isEmpty() ? List.of(empty(last, to)) : parts, lacks(inRange));
    }

    /** Also learns the versions that retention had deleted before the end of the range. */
    private void walkForward(long from, long to) throws IOException {
        int lastVersion = -1;
        try (Walk<ArchiveFile> walk = archive.files(from, to)) {
            for (Optional<ArchiveFile> next = walk.next(); next.isPresent(); next = walk.next()) {
                ArchiveFile file = next.get();
                if (file.lastVersion() > lastVersion) {
                    learn(file);
                }
                lastVersion = file.lastVersion();
                passed.put(file.from(), file.events().name());
            }
        }
    }

    /** The last changes of a partition can have a version that was read after it was detached, or its root was renamed or dropped. */
    private List<Stored> meant(TableNames names, TableVersion first) {
        List<Stored> meant = new ArrayList<>();
        Set<Integer> tables = new HashSet<>();
        for (Stored stored : names.all()) {
            TableVersion version = stored.version();
            boolean wasMeant = tables.remove(version.tableId());
            if (isMeant(version, first) || (wasMeant && version.has(TableTrait.EARLY_ANCESTORS))) {
                meant.add(stored);
                tables.add(version.tableId());
            } else {
                names.listedUntil(name, version).ifPresent(end -> {
                    meant.add(stored);
                    vouchedUntil.put(version.number(), end);
                });
            }
        }
        return meant;
    }

    private boolean isMeant(TableVersion version, TableVersion first) {
        boolean isOfFirst = (first.name().equals(name) && version.tableId() == first.tableId())
                || TableNames.isBelow(TableNames.oidOf(name, first).orElseThrow(), version);
        return TableNames.oidOf(name, version).isPresent() || (isOfFirst && version.number() < first.number());
    }

    /** A partition that is not published has been detached, or else the others say that they are not all. */
    private List<String> lacks(List<Stored> inRange) {
        return inRange.stream()
                .map(Stored::version)
                .filter(version -> !version.isDropped())
                .flatMap(version -> {
                    boolean isPart = !version.name().equals(name)
                            && TableNames.oidOf(name, version).isPresent();
                    return isPart && !version.isPublished()
                            ? Stream.empty()
                            : RowRules.unsent(version)
                                    .or(() -> isPart ? RowRules.obstacleOfWhole(version) : Optional.empty())
                                    .stream();
                })
                .map(Obstacle::cause)
                .distinct()
                .toList();
    }

    // ---- the rows at a time ----

    /** @param micros empty for the last transaction that the archive has */
    public ArchivedTable asOf(OptionalLong micros) throws IOException {
        try {
            return rowsAt(micros);
        } catch (ArchiveException refusal) {
            if (refusal.kind() != ArchiveException.Kind.NOT_WHOLE) {
                throw refusal;
            }
            throw new ArchiveException(refusal.kind(), refusal.getMessage() + NearestTimes.of(archive, name, this));
        }
    }

    /** Returns the tables that had the name at the refused time, as far as the search has got. */
    List<TableVersion> tablesFound() {
        return tablesFound;
    }

    /** Returns the offset at which the refused time lies, if the search has got so far. */
    OptionalLong endFound() {
        return endFound;
    }

    /** Returns the last time before the cause of the refusal, which can have another cause against it. */
    OptionalLong timeBeforeCause() throws IOException {
        return causeOffset > 0 ? OptionalLong.of(positions.earlierMicros(causeOffset)) : vouchedMicros;
    }

    ArchivedTable rowsAt(OptionalLong micros) throws IOException {
        long to = micros.isPresent() ? positions.firstCommitAt(micros.getAsLong() + 1) : positions.endOfTransactions();
        Predicate<Stored> isInEffect = stored -> stored.offset() < to
                || (stored.offset() == to && stored.version().origin().micros() <= micros.orElse(Long.MAX_VALUE));
        endFound = OptionalLong.of(to);
        ArchiveFile atEnd = learnEnds(to);
        hiddenUntil.clear();
        List<Beginning> beginnings = walkBack(tablesAt(isInEffect), isInEffect, to);
        for (Beginning one : beginnings) {
            if (!one.isKnown()) {
                long offset = one.cut().offset();
                // Before its first version, another table may have had the name.
                Stored first = versions.get(one.table().tableId());
                causeOffset = offset < 0 && first != null ? first.offset() : offset;
                throw unknown(
                        one.table(),
                        one.cut().reason() + (offset < 0 ? "" : " at offset " + FileName.offset(shown(offset))),
                        "a backfill of " + one.table().name().text() + " makes them known from its end on");
            }
        }
        long from = beginnings.stream().mapToLong(Beginning::first).min().orElseThrow();
        List<String> files = filesOf(from, to, atEnd);
        TableNames names = new TableNames(versions.values(), isInEffect);
        List<Part> parts = beginnings.stream()
                .map(one -> part(names, names.history(one.table().tableId()), one.first(), to))
                .toList();
        if (micros.isPresent()) {
            refuseIfInDoubt(micros.getAsLong(), from, to);
        }
        return new ArchivedTable(files, shown(from), shown(to), parts, List.of());
    }

    /** The source notices a migration only after it, so the next one may have happened by this time already. */
    private void refuseIfInDoubt(long micros, long from, long to) throws IOException {
        learnSuccessors(to);
        for (Doubt doubt : Doubt.after(name, tablesFound, new TableNames(versions.values(), _ -> true))) {
            long vouched = doubt.vouchedUntil(archive, from, micros);
            if (vouched < micros) {
                vouchedMicros = vouched == Long.MIN_VALUE ? OptionalLong.empty() : OptionalLong.of(vouched);
                throw unknown(doubt.table(), doubt.reason(), "Postgres does not tell the time of a migration");
            }
        }
    }

    /** Retention may have deleted the next versions of the tables from the newest file. */
    private void learnSuccessors(long to) throws IOException {
        TableNames ever = new TableNames(versions.values(), _ -> true);
        long until = tablesFound.stream()
                .flatMap(table -> ever.history(table.tableId()).stream()
                        .filter(one -> one.version().number() > table.number())
                        .limit(1))
                .mapToLong(Stored::offset)
                .reduce(to, Math::max);
        if (until > to
                && !IndexReader.versionsIn(archive, archive.newest()).stream()
                        .map(stored -> stored.version().number())
                        .collect(Collectors.toSet())
                        .containsAll(
                                tablesFound.stream().map(TableVersion::number).toList())) {
            walkForward(to, until);
        }
    }

    /** Returns the tables that have the rows of the name. Throws if no backfill could tell these rows. */
    private List<TableVersion> tablesAt(Predicate<Stored> isInEffect) throws ArchiveException {
        TableNames then = new TableNames(versions.values(), isInEffect);
        TableNames ever = new TableNames(versions.values(), _ -> true);
        TableName nameThen = then.firstWith(name).isPresent()
                ? name
                : ever.firstWith(name)
                        .flatMap(later -> then.formerName(name, later))
                        .orElse(name);
        List<TableVersion> tables = then.parts(nameThen);
        tablesFound = tables;
        for (TableVersion table : tables) {
            Optional<Obstacle> obstacle = RowRules.obstacle(table)
                    .or(() -> table.name().equals(nameThen) ? Optional.empty() : RowRules.obstacleOfWhole(table))
                    .or(() -> foundLater(table, ever));
            if (obstacle.isPresent()) {
                causeOffset = then.history(table.tableId()).getLast().offset();
                throw unknown(
                        table,
                        obstacle.get().cause(),
                        "to know them from now on, " + obstacle.get().cure() + ", and take a backfill");
            }
        }
        return tables;
    }

    /** An earlier release has stored no traits, but a version with the same membership had the same actions and the same row filter. */
    private static Optional<Obstacle> foundLater(TableVersion table, TableNames ever) {
        return ever.history(table.tableId()).stream()
                .map(Stored::version)
                .filter(later -> later.origin().terms().membership()
                                == table.origin().terms().membership()
                        && !later.has(TableTrait.UNSENT_PARTS))
                .flatMap(later -> RowRules.unsent(later).stream())
                .findFirst();
    }

    /** Reads descriptions, the newest first, until each table has its backfill or one cannot have any. */
    private List<Beginning> walkBack(List<TableVersion> tables, Predicate<Stored> isInEffect, long to)
            throws IOException {
        List<Beginning> found = beginnings(tables, isInEffect);
        Optional<ArchiveFile> later = Optional.empty();
        try (Walk<ArchiveFile> walk = archive.filesBackFrom(to)) {
            for (Optional<ArchiveFile> next = walk.next(); next.isPresent(); later = next, next = walk.next()) {
                ArchiveFile file = next.get();
                boolean hasNews = note(file, to);
                if (later.isPresent() && later.get().lastVersion() > file.lastVersion()) {
                    hasNews |= learn(later.get());
                }
                found = hasNews ? beginnings(tables, isInEffect) : found;
                if (isFinal(found, file)) {
                    found = learn(file) ? beginnings(tables, isInEffect) : found;
                    if (isFinal(found, file)) {
                        return found;
                    }
                }
            }
        }
        return later.isPresent() && learn(later.get()) ? beginnings(tables, isInEffect) : found;
    }

    private static boolean isFinal(List<Beginning> found, ArchiveFile oldest) {
        return found.stream().allMatch(one -> one.isFinalFrom(oldest.from()))
                || found.stream().anyMatch(one -> !one.isKnown() && one.isFinalFrom(oldest.from()));
    }

    /** The changes that a gap has lost can be older than its event, so one at the very end counts too. Returns whether there was anything. */
    private boolean note(ArchiveFile file, long to) {
        passed.put(file.from(), file.events().name());
        file.backfills().stream().filter(one -> one.end() <= shown(to)).forEach(backfills::add);
        file.gaps().stream()
                .filter(gap -> gap <= shown(to))
                .forEach(gap -> gaps.add(new Beginning.Cut(stored(gap), "changes were lost in the gap")));
        return !file.backfills().isEmpty() || !file.gaps().isEmpty();
    }

    private List<Beginning> beginnings(List<TableVersion> tables, Predicate<Stored> isInEffect) {
        TableNames names = new TableNames(versions.values(), isInEffect);
        List<Beginning.Backfill> read = backfills.stream()
                .flatMap(one -> names
                        .readBy(one.table(), stored(one.first()), stored(one.end()))
                        .map(tableId -> new Beginning.Backfill(tableId, stored(one.first())))
                        .stream())
                .toList();
        List<Beginning> found = new ArrayList<>();
        for (TableVersion table : tables) {
            List<Beginning.Cut> cuts = new ArrayList<>(gaps);
            Optional.ofNullable(hiddenUntil.get(table.tableId()))
                    .ifPresent(offset -> cuts.add(new Beginning.Cut(offset, "the archive had another transform")));
            found.add(Beginning.of(names.history(table.tableId()), read, cuts));
        }
        return found;
    }

    private ArchiveException unknown(TableVersion table, String cause, String cure) {
        String part = table.name().equals(name) ? "" : " (" + table.name().text() + ")";
        return new ArchiveException(
                ArchiveException.Kind.NOT_WHOLE,
                "the rows of " + name.text() + part + " at that time are not known, because " + cause + "; " + cure);
    }

    // ---- both ----

    /** Learns the versions at the end of the range and the later ones, and returns the file at that end. */
    private ArchiveFile learnEnds(long to) throws IOException {
        Optional<FileName> last = archive.at(to);
        ArchiveFile atEnd = archive.describe(last.isPresent() ? last.get() : archive.first());
        learn(atEnd);
        if (archive.newest().lastVersion() > atEnd.lastVersion()) {
            learn(archive.newest());
        }
        return atEnd;
    }

    /** Returns the names of the files of events that a walk has passed, or one for an empty range. Throws unless they are all there. */
    private List<String> filesOf(long from, long to, ArchiveFile atEnd) throws IOException {
        if (from == to) {
            long unused = archive.bytesOf(atEnd.from(), atEnd.to());
            return List.of(atEnd.events().name());
        }
        long unused = archive.bytesOf(from, to);
        return List.copyOf(
                passed.subMap(Objects.requireNonNull(passed.floorKey(from)), to).values());
    }

    /** Returns false if it has read the index of this file before. */
    private boolean learn(ArchiveFile file) throws IOException {
        if (!learned.add(file.name())) {
            return false;
        }
        for (Stored stored : IndexReader.versionsIn(archive, file)) {
            TableVersion here = stored.version();
            Stored known = versions.putIfAbsent(here.number(), stored);
            if (known != null && !here.columns().containsAll(known.version().columns())) {
                hiddenUntil.merge(here.tableId(), file.to() - 1, Math::max);
            }
        }
        return true;
    }

    private Part part(TableNames names, List<Stored> history, long from, long to) {
        List<Era> eras = history.stream()
                .map(one -> new Era(one.version(), shown(Math.max(from, one.offset())), shown(endOf(names, one, to))))
                .filter(era -> era.first() < era.end())
                .toList();
        TableVersion last = history.getLast().version();
        return eras.isEmpty() ? empty(last, to) : new Part(last, eras);
    }

    private long endOf(TableNames names, Stored stored, long to) {
        return Math.min(
                names.endOf(stored, to),
                vouchedUntil.getOrDefault(stored.version().number(), to));
    }

    private Part empty(TableVersion version, long at) {
        return new Part(version, List.of(new Era(version, shown(at), shown(at))));
    }

    private long shown(long offset) {
        return archive.numbering().shown(offset);
    }

    private long stored(long shown) {
        return archive.numbering().stored(shown);
    }
}
