package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.model.StreamTables.Stored;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Says which tables a name means after some versions. The source can learn that a table has taken a name before it learns that another one has
 * given that up, so the newest version counts. Offsets are stored ones. Immutable.
 */
public final class TableNames {

    private static final Comparator<TableVersion> BY_CLAIM = Comparator.comparing(TableVersion::isPublished)
            .thenComparing(version -> !version.isDropped())
            .thenComparingInt(TableVersion::number);

    private final List<Stored> all;
    private final Map<Integer, List<Stored>> byTable = new TreeMap<>();

    /** The versions whose events have each name. */
    private final Map<TableName, List<Stored>> claims = new HashMap<>();

    /** @param versions by rising number */
    public TableNames(Collection<Stored> versions, Predicate<Stored> isInEffect) {
        all = versions.stream()
                .filter(stored -> !stored.version().isPreview())
                .filter(isInEffect)
                .toList();
        for (Stored stored : all) {
            TableVersion version = stored.version();
            byTable.computeIfAbsent(version.tableId(), _ -> new ArrayList<>()).add(stored);
            if (version.isPublished()) {
                claims.computeIfAbsent(version.name(), _ -> new ArrayList<>()).add(stored);
            }
        }
    }

    List<Stored> all() {
        return all;
    }

    /** Returns the versions of a table, the oldest first. */
    List<Stored> history(int tableId) {
        return byTable.getOrDefault(tableId, List.of());
    }

    /** Returns the oid of the table, or of the one above it, that has this name in a version. */
    static Optional<Integer> oidOf(TableName name, TableVersion version) {
        return version.name().equals(name)
                ? Optional.of(version.origin().oid())
                : version.ancestors().stream()
                        .filter(ancestor -> ancestor.name().equals(name))
                        .map(TableVersion.Ancestor::oid)
                        .findFirst();
    }

    static boolean isBelow(int oid, TableVersion version) {
        return version.ancestors().stream().anyMatch(ancestor -> ancestor.oid() == oid);
    }

    /** Returns the oldest version of a table that has this name, or is a partition of one that has it. */
    Optional<TableVersion> firstWith(TableName name) {
        return all.stream()
                .map(Stored::version)
                .filter(version -> oidOf(name, version).isPresent())
                .findFirst();
    }

    /**
     * Returns the offset up to which the published table of this name lists a table among its partitions, if it does so where that one's version
     * begins. Both are published only when the publication has just begun to name the partitions.
     */
    Optional<Long> listedUntil(TableName name, TableVersion partition) {
        Predicate<TableVersion> lists = whole -> whole.name().equals(name)
                && !whole.isDropped()
                && whole.origin()
                        .partitions()
                        .oids()
                        .contains(partition.origin().oid());
        return claimsOf(name).reversed().stream()
                .map(Stored::version)
                .filter(whole -> whole.number() < partition.number())
                .findFirst()
                .filter(lists)
                .map(whole -> history(whole.tableId()).stream()
                        .filter(later -> later.version().number() > whole.number() && !lists.test(later.version()))
                        .findFirst())
                .filter(end -> end.isEmpty() || end.get().version().number() > partition.number())
                .map(end -> end.map(Stored::offset).orElse(Long.MAX_VALUE));
    }

    /** Returns what these versions call the table that a later version gives this name. */
    Optional<TableName> formerName(TableName name, TableVersion later) {
        if (later.name().equals(name)) {
            return history(later.tableId()).reversed().stream()
                    .map(stored -> stored.version().name())
                    .findFirst();
        }
        int oid = oidOf(name, later).orElseThrow();
        return all.reversed().stream()
                .flatMap(stored -> stored.version().ancestors().stream())
                .filter(ancestor -> ancestor.oid() == oid)
                .map(TableVersion.Ancestor::name)
                .findFirst();
    }

    /** Returns the last versions of the tables that have the rows of this name: one table, or its partitions with the oldest first. */
    List<TableVersion> parts(TableName name) throws ArchiveException {
        List<TableVersion> latest = byTable.values().stream()
                .map(history -> history.getLast().version())
                .toList();
        List<TableVersion> named = latest.stream()
                .filter(version -> oidOf(name, version).isPresent())
                .toList();
        TableVersion newest = named.stream()
                .max(BY_CLAIM)
                .filter(version -> !version.isDropped())
                .orElseThrow(() -> new ArchiveException(
                        ArchiveException.Kind.NOT_FOUND,
                        "the archive has no table " + name.text() + " at that time"
                                + (firstWith(name).isPresent() ? ", because it had been dropped or renamed" : "")));
        if (newest.name().equals(name) || !newest.isPublished()) {
            return List.of(newest);
        }
        int oid = oidOf(name, newest).orElseThrow();
        Optional<TableVersion> inheritedFrom = named.stream()
                .filter(version -> version.isPublished()
                        && version.origin().oid() == oid
                        && version.origin().partitions().oids().isEmpty())
                .findFirst();
        return inheritedFrom.isPresent() ? List.of(inheritedFrom.get()) : partitions(name, oid, latest);
    }

    /** The source notices a migration of a partitioned table for each partition on its own. */
    private List<TableVersion> partitions(TableName name, int oid, List<TableVersion> latest) throws ArchiveException {
        List<TableVersion> published =
                latest.stream().filter(TableVersion::isPublished).toList();
        List<TableVersion> partitions =
                published.stream().filter(version -> isBelow(oid, version)).toList();
        boolean isUnsettled = published.stream()
                .anyMatch(
                        version -> isBelow(oid, version) != oidOf(name, version).isPresent()
                                || (version.has(TableTrait.EARLY_ANCESTORS) && hasBeenBelow(oid, version)));
        if (isUnsettled
                || partitions.stream().map(TableNames::columns).distinct().count() > 1) {
            throw new ArchiveException(
                    ArchiveException.Kind.NOT_WHOLE,
                    "the rows of " + name.text()
                            + " at that time are not known, because its partitions differ in their columns"
                            + " or in their root, as they do for a moment after a migration; ask for a later time, or for each partition");
        }
        return partitions;
    }

    private boolean hasBeenBelow(int oid, TableVersion table) {
        return history(table.tableId()).stream().anyMatch(stored -> isBelow(oid, stored.version()));
    }

    private static Set<List<String>> columns(TableVersion table) {
        return table.columns().stream()
                .map(column -> List.of(column.name(), column.type().sql()))
                .collect(Collectors.toSet());
    }

    /** Returns where a version ends, or else the given offset. Its events also end where another table takes its name. */
    long endOf(Stored stored, long otherwise) {
        TableVersion version = stored.version();
        long end = otherwise;
        for (List<Stored> others : List.of(history(version.tableId()), claimsOf(version.name()))) {
            for (Stored other : others) {
                end = other.version().number() > version.number() ? Math.min(end, other.offset()) : end;
            }
        }
        return end;
    }

    /** Returns the id of the table that alone had a name while a backfill of that name ran. A backfill knows no more of its table. */
    public Optional<Integer> readBy(TableName name, long first, long end) {
        Optional<Integer> reader = Optional.empty();
        for (Stored claim : claimsOf(name)) {
            int tableId = claim.version().tableId();
            if (claim.offset() >= first && claim.offset() <= end && reader.orElse(tableId) != tableId) {
                return Optional.empty();
            }
            reader = claim.offset() <= end ? Optional.of(tableId) : reader;
        }
        return reader;
    }

    private List<Stored> claimsOf(TableName name) {
        return claims.getOrDefault(name, List.of());
    }
}
