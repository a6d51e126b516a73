package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The newest version of each table at the end of one connection's events, stored or not. It does no IO. One thread. */
final class KnownTables {

    /** No commit waits longer for a standby, and no transaction id is used again sooner. */
    private static final long INVISIBLE_MICROS = TimeUnit.HOURS.toMicros(12);

    private record Place(long catalog, int oid) {

        static Place of(TableVersion version) {
            return new Place(version.origin().catalog(), version.origin().oid());
        }
    }

    private final String systemId;
    private final BooleanSupplier storesIdentities;
    private final Map<Integer, TableVersion> current = new TreeMap<>();

    /** The newest preview of each table. */
    private final Map<Integer, TableVersion> previews = new HashMap<>();

    private final Map<Place, Integer> idsByPlace = new HashMap<>();

    /** The table that took each name last. It may have been renamed or dropped since. */
    private final Map<TableName, Integer> idsByName = new HashMap<>();

    /** The end of the snapshot in which the catalog was last read for a change of each table, by oid. */
    private final Map<Integer, Long> describedAt = new HashMap<>();

    /** The transaction of the last truncate of each table in the stream, by oid. */
    private final Map<Integer, Integer> truncatedBy = new HashMap<>();

    private final DerivedTables derived = new DerivedTables();

    private int lastNumber;

    /** @param storesIdentities tells whether versions may have a {@link RowIdentity} */
    KnownTables(String systemId, StreamTables stored, BooleanSupplier storesIdentities) {
        this.storesIdentities = storesIdentities;
        this.systemId = systemId;
        stored.all().forEach(one -> add(one.version()));
    }

    DerivedTables derived() {
        return derived;
    }

    int lastNumber() {
        return lastNumber;
    }

    /** Returns the oids of the tables that are not known to be dropped. */
    Set<Integer> oids() {
        return current.values().stream()
                .filter(version -> !version.isDropped())
                .map(version -> version.origin().oid())
                .collect(Collectors.toSet());
    }

    void add(TableVersion version) {
        lastNumber = version.number();
        if (version.isDerived()) {
            derived.add(version);
            return;
        }
        if (version.isDropped()) {
            idsByPlace.remove(Place.of(version));
        } else {
            idsByPlace.put(Place.of(version), version.tableId());
        }
        if (version.isPreview()) {
            previews.put(version.tableId(), version);
            return;
        }
        current.put(version.tableId(), version);
        forgetTruncate(version);
        if (version.isDropped()) {
            idsByName.putIfAbsent(version.name(), version.tableId());
        } else {
            idsByName.put(version.name(), version.tableId());
        }
    }

    /** Notes the files of a table that needs no new version, so that a truncate and a later alteration do not look like a rewrite. */
    TableVersion keep(Migration unchanged) {
        TableVersion was = unchanged.before().orElseThrow();
        forgetTruncate(unchanged.after());
        current.put(
                was.tableId(),
                NextVersion.copy(
                        was, was.number(), was.state(), unchanged.after().origin()));
        return was;
    }

    /** A truncate explains the new file of a table without partitions only once. */
    private void forgetTruncate(TableVersion seen) {
        if (seen.origin().xid() == 0 && seen.origin().partitions().oids().isEmpty()) {
            truncatedBy.remove(seen.origin().oid());
        }
    }

    /** Changes nothing. The new version has the next number. */
    Migration compare(Sighting seen) {
        long catalog = catalogOf(seen.catalog());
        Optional<TableVersion> namesake =
                Optional.ofNullable(idsByName.get(seen.name())).map(current::get);
        // After a dump and restore only its name tells a table.
        Optional<TableVersion> restored = namesake.filter(was -> was.origin().catalog() != catalog
                && !was.isDropped()
                && was.name().equals(seen.name()));
        int tableId = Optional.ofNullable(
                        idsByPlace.get(new Place(catalog, seen.relation().oid())))
                .or(() -> restored.map(TableVersion::tableId))
                .orElse(lastNumber + 1);
        Optional<TableVersion> last = Optional.ofNullable(current.get(tableId));
        List<Integer> replaces =
                new ArrayList<>(last.map(TableVersion::replaces).orElse(List.of()));
        namesake.map(TableVersion::tableId).filter(other -> other != tableId).ifPresent(replaces::add);
        return new Migration(
                last,
                new NextVersion(
                                seen,
                                last,
                                lastNumber + 1,
                                catalog,
                                truncatedBy.getOrDefault(seen.relation().oid(), 0))
                        .make(tableId, replaces, storesIdentities.getAsBoolean()));
    }

    /** The same for a table of documents. */
    Migration compare(DocumentPlan plan, Lsn lsn, long micros) {
        return derived.compare(plan, lastNumber + 1, lsn, micros);
    }

    /** Returns a preview of the table if the catalog has names for it that no version has yet. */
    Optional<TableVersion> preview(Sighting inCatalog) {
        Migration ahead = compare(inCatalog);
        TableVersion now = ahead.after();
        boolean isKnown = Stream.concat(ahead.before().stream(), Stream.ofNullable(previews.get(now.tableId())))
                .anyMatch(version -> version.hasSameNames(now));
        return isKnown
                ? Optional.empty()
                : Optional.of(NextVersion.copy(now, now.number(), TableVersion.State.PREVIEW, now.origin()));
    }

    /** Returns the last versions of the tables that were asked for and that the catalog lacks. */
    List<TableVersion> goneFrom(CatalogView view, Set<Integer> asked) {
        return asked.stream()
                .sorted()
                .filter(oid -> view.table(oid).isEmpty() && !isAheadOf(view, oid))
                .flatMap(oid -> at(view, oid).stream())
                .toList();
    }

    /** Returns whether a table that is not published needs a version that says so. */
    boolean hasLeft(TableShape table, CatalogView view) {
        return at(view, table.oid()).filter(TableVersion::isPublished).isPresent();
    }

    void truncated(int oid, int xid) {
        truncatedBy.put(oid, xid);
    }

    void described(int oid, CatalogView view) {
        describedAt.put(oid, view.snapshot().xmax());
    }

    /** Returns whether the table's version has something that the view is too old for, from the stream or from a later view. */
    boolean isAheadOf(CatalogView view, int oid) {
        return describedAt.getOrDefault(oid, 0L) > view.snapshot().xmax()
                || at(view, oid)
                        .map(TableVersion::origin)
                        .filter(origin -> origin.xid() != 0
                                && !view.snapshot().sees(origin.xid())
                                && view.micros() - origin.micros() < INVISIBLE_MICROS)
                        .isPresent();
    }

    /**
     * Returns the oids of the tables that this one has replaced, of those that a new table is named after, and of the oldest other table
     * in the family of each ancestor.
     */
    Set<Integer> relativesOf(TableVersion table) {
        Predicate<TableVersion> isOther = other -> other.tableId() != table.tableId()
                && !other.isDropped()
                && other.origin().catalog() == table.origin().catalog();
        Stream<TableVersion> replaced = table.replaces().stream()
                .flatMap(id -> Stream.ofNullable(current.get(id)))
                .filter(isOther);
        Stream<TableVersion> family = table.ancestors().stream()
                .flatMap(ancestor -> current.values().stream()
                        .filter(isOther)
                        .filter(other -> isOfFamily(other, ancestor.oid()))
                        .limit(1));
        Stream<TableVersion> original = table.tableId() != table.number()
                ? Stream.empty()
                : current.values().stream()
                        .filter(isOther)
                        .filter(other -> other.name()
                                        .schema()
                                        .equals(table.name().schema())
                                && table.name().table().contains(other.name().table()));
        return Stream.concat(Stream.concat(replaced, original), family)
                .map(other -> other.origin().oid())
                .collect(Collectors.toSet());
    }

    private static boolean isOfFamily(TableVersion table, int root) {
        return table.origin().oid() == root || table.ancestors().stream().anyMatch(ancestor -> ancestor.oid() == root);
    }

    /** Returns whether another table has the name of this one, as far as the versions tell. */
    boolean isNameTaken(TableShape table) {
        return Optional.ofNullable(idsByName.get(table.name()))
                .map(current::get)
                .filter(other -> other.origin().oid() != table.oid()
                        && !other.isDropped()
                        && other.name().equals(table.name()))
                .isPresent();
    }

    Optional<TableVersion> at(CatalogView view, int oid) {
        return Optional.ofNullable(idsByPlace.get(new Place(catalogOf(view), oid)))
                .map(current::get);
    }

    private long catalogOf(CatalogView view) {
        return (long) systemId.hashCode() << Integer.SIZE | Integer.toUnsignedLong(view.databaseOid());
    }
}
