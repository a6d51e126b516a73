package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.VersionLog;
import dev.penstock.replicator.pgoutput.Projection;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Gives the events of one connection their table versions, and puts new versions and their events into its batches. One thread. */
public final class TableVersions {

    /** The versions of one view of the catalog that are proposed at a time. The next view brings the others. */
    private static final int MAX_AT_ONCE = 2_000;

    /** The stream has a commit a moment before the catalog shows it. */
    private static final long MARKER_SEEN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** What a view of the catalog has to add to the log. */
    public enum News {
        NOTHING,
        VERSIONS,
        EVENTS
    }

    /** @param earlierKey present if an excluded column has become a part of the primary key only after the announcement */
    public record Exclusion(Projection projection, Optional<List<String>> earlierKey) {}

    /** The transaction of a marker, which has no events of its own. */
    public record Marker(SourcePosition at, long commitMicros, int xid, Lsn end) {}

    private final SourceSession session;
    private final BatchAssembler batches;
    private final KnownTables known;
    private final BooleanSupplier storesIdentities;

    /** The oids of the tables that were announced before versions could have identities. Their first change after that gives them one. */
    private final Set<Integer> withoutIdentity = new HashSet<>();

    /** By oid. They get a version that comes from the catalog without a new announcement. */
    private final Map<Integer, TableRenderer> renderers = new HashMap<>();

    /** By oid, for the columns of the last announcement. */
    private final Map<Integer, AnnouncedAttributes> attributes = new HashMap<>();

    /** By oid, the version that the next events of each announced table get. */
    private final Map<Integer, TableVersion> present = new HashMap<>();

    /** When the last look began that found nothing in the catalog that the versions lack. */
    private OptionalLong unchangedNanos = OptionalLong.empty();

    /** @param systemId of the Postgres cluster */
    public TableVersions(VersionLog log, SourceSession session, BatchAssembler batches, String systemId) {
        this.session = session;
        this.batches = batches;
        this.storesIdentities = () -> log.mayStore(Feature.ROW_IDENTITIES);
        this.known = new KnownTables(systemId, log.tables(), storesIdentities);
    }

    /** Returns the number of the newest version that was made, which the log may not have yet. */
    public int lastNumber() {
        return known.lastNumber();
    }

    /** Returns the oids of the tables that are not known to be dropped. */
    public Set<Integer> oids() {
        return known.oids();
    }

    // ---- what the stream announces ----

    /** Finds the columns of an announcement that these entries of the source's definition may mean. */
    public Exclusion exclusion(List<ExcludedColumn> excluded, Relation sent, int xid, CatalogView view) {
        return new ExcludedAttributes(excluded, known.at(view, sent.oid()), sent, xid, view).find();
    }

    /** Gives a newly announced table its version, before a change that the log does not have yet. The caller adds that change next. */
    public void before(TableRenderer table, SourcePosition at, long commitMicros, int xid, long nowNanos)
            throws SourceFault {
        Relation relation = table.relation();
        boolean getsIdentity =
                !withoutIdentity.isEmpty() && storesIdentities.getAsBoolean() && withoutIdentity.remove(relation.oid());
        if (table.version() == TableVersion.NONE || getsIdentity) {
            if (!storesIdentities.getAsBoolean()) {
                withoutIdentity.add(relation.oid());
            }
            CatalogView view = session.describeAfter(xid, relation);
            attributes.put(relation.oid(), new AnnouncedAttributes(session, known.at(view, relation.oid()), xid, view));
            Sighting seen = new Sighting(relation, table.keyColumns(), view, at.commitLsn(), commitMicros, xid);
            Migration migration = known.compare(seen);
            TableVersion version = apply(migration, at, commitMicros, xid, nowNanos);
            table.setVersion(version.number());
            present.put(relation.oid(), version);
            renderers.put(relation.oid(), table);

            known.described(relation.oid(), view);
            seen.shape().flatMap(shape -> preview(shape, view)).ifPresent(this::add);
            previewRelatives(migration);
        }
    }

    /** Returns for each column that Postgres has sent the numbers that it may have in the catalog. It follows {@link #before}. */
    public List<List<Integer>> attributesOf(Relation sent) throws SourceFault {
        AnnouncedAttributes announced = attributes.get(sent.oid());
        return announced == null ? List.of() : announced.numbers(sent);
    }

    /** Returns the version that the next events of an announced table get. It follows {@link #before}. */
    public Optional<TableVersion> versionOf(Relation relation) {
        return Optional.ofNullable(present.get(relation.oid()));
    }

    /** Tells of a truncate in the stream, which explains the new files of the table's partitions. */
    public void truncated(TableRenderer table, int xid) {
        known.truncated(table.relation().oid(), xid);
    }

    /** A new partition or copy can have a column under a new name before any row of the older tables has announced that rename. */
    private void previewRelatives(Migration migration) throws SourceFault {
        Set<Integer> relatives = migration.needsVersion() ? known.relativesOf(migration.after()) : Set.of();
        if (!relatives.isEmpty()) {
            // Only names of one moment tell which columns correspond.
            Set<Integer> family = new HashSet<>(relatives);
            family.add(migration.after().origin().oid());
            CatalogView view = session.describe(family, List.of());
            view.tables().values().stream()
                    .filter(table -> !known.isAheadOf(view, table.oid()))
                    .forEach(table -> preview(table, view).ifPresent(this::add));
        }
    }

    /**
     * Returns the version for rows of a backfill at their marker. Returns nothing if the table has needed a new one: the
     * rows have to wait until that is stored.
     */
    public Optional<TableVersion> ofBackfill(Relation relation, List<String> key, Marker marker, long nowNanos)
            throws SourceFault {
        CatalogView view = session.describeAfter(marker.xid, relation);
        if (!view.snapshot().sees(marker.xid)) {
            session.awaitSeen(marker.xid, MARKER_SEEN_NANOS);
            view = session.describeAfter(marker.xid, relation);
        }
        Migration migration = known.compare(
                new Sighting(relation, key, view, marker.at.commitLsn(), marker.commitMicros, marker.xid));
        if (!migration.needsVersion()) {
            return Optional.of(known.keep(migration));
        }
        apply(migration, Optional.of(marker), nowNanos);
        batches.closeVersions(nowNanos);
        return Optional.empty();
    }

    /** Returns the most that any reader of the slot can have added to the log for this announcement, whenever it asked the catalog. */
    public News newsOf(TableRenderer table, int xid) throws SourceFault {
        CatalogView view = session.describe(
                Set.of(table.relation().oid()), table.relation().columns());
        Sighting announced =
                new Sighting(table.relation(), table.keyColumns(), view, view.walEnd(), view.micros(), xid);
        return news(Stream.concat(
                        Stream.of(announced),
                        announced.shape().map(shape -> Sighting.inCatalog(shape, view, view.walEnd())).stream())
                .map(known::compare));
    }

    // ---- tables of documents ----

    /** Gives a table of documents the version that its plan calls for. */
    public void derive(DocumentPlan plan, Marker marker, long nowNanos) {
        known.derived().replacedBy(plan).ifPresent(this::dropDerived);
        Migration migration = known.compare(plan, marker.at.commitLsn(), marker.commitMicros);
        if (migration.needsVersion()) {
            apply(migration, Optional.of(marker), nowNanos);
        }
        batches.closeVersions(nowNanos);
    }

    /** Returns the subject of the next documents of a table that was {@linkplain #derive derived}. */
    public EventSubject ofDocuments(TableName name) {
        return EventSubject.of(known.derived().live(name).orElseThrow());
    }

    /** Marks all other tables of documents as dropped. That has no event, so that copies of them stay. */
    public void keepDerived(Set<TableName> defined, long nowNanos) {
        for (TableVersion table : known.derived().live()) {
            if (!defined.contains(table.name()) && batches.mayCloseVersions()) {
                dropDerived(table);
                batches.closeVersions(nowNanos);
            }
        }
    }

    private void dropDerived(TableVersion table) {
        add(NextVersion.dropped(
                table,
                known.lastNumber() + 1,
                batches.lastAdded().commitLsn(),
                table.origin().micros()));
    }

    // ---- what only the catalog shows ----

    /** Compares a view with the versions. It adds nothing to the log, because the stream may not have reached the view yet. */
    public News compare(CatalogView view, Set<Integer> asked) {
        session.forgetViews();
        List<Migration> migrations = new ArrayList<>();
        for (TableShape table : tablesOf(view)) {
            Migration migration = known.compare(Sighting.inCatalog(table, view, view.walEnd()));
            if (migration.needsVersion()) {
                migrations.add(migration);
            } else {
                known.keep(migration);
            }
        }
        return known.goneFrom(view, asked).isEmpty() ? news(migrations.stream()) : News.EVENTS;
    }

    private static News news(Stream<Migration> migrations) {
        return migrations
                .filter(Migration::needsVersion)
                .map(migration -> migration.needsEvent() ? News.EVENTS : News.VERSIONS)
                .max(Comparator.naturalOrder())
                .orElse(News.NOTHING);
    }

    /** Tells of a look that began at this time, and has found nothing that the versions lack. */
    public void foundUnchanged(long askedNanos) {
        unchangedNanos = OptionalLong.of(askedNanos);
    }

    /** Returns the new version, which says so if its migration is known to be recent. */
    private TableVersion dated(Migration migration, long nowNanos) {
        boolean isWatched = unchangedNanos.isPresent()
                && nowNanos - unchangedNanos.getAsLong() <= TimeUnit.MICROSECONDS.toNanos(TableTrait.WATCHED_MICROS);
        return isWatched && migration.mayChangeRows() && storesIdentities.getAsBoolean()
                ? NextVersion.watched(migration.after())
                : migration.after();
    }

    /** Returns whether the view is too old for some table, so that another one is needed. */
    public boolean isOutdated(CatalogView view, Set<Integer> asked) {
        return Stream.concat(asked.stream(), view.tables().keySet().stream())
                .anyMatch(oid -> known.isAheadOf(view, oid));
    }

    /**
     * Stores the versions of a view that the stream has passed. A table gives up its name before another one takes it.
     *
     * @param marker the place for events. Without it, versions that need an event are left out.
     */
    public void store(CatalogView view, Set<Integer> asked, Optional<Marker> marker, long nowNanos) {
        Lsn lsn = marker.map(place -> place.at.commitLsn()).orElse(view.walEnd());
        int limit = known.lastNumber() + MAX_AT_ONCE;
        for (TableVersion gone : known.goneFrom(view, asked)) {
            if (known.lastNumber() < limit) {
                apply(
                        new Migration(
                                Optional.of(gone),
                                NextVersion.dropped(gone, known.lastNumber() + 1, lsn, view.micros())),
                        marker,
                        nowNanos);
            }
        }
        List<TableShape> left = tablesOf(view);
        while (!left.isEmpty()) {
            List<TableShape> waiting = left.stream().filter(known::isNameTaken).toList();
            boolean isCircle = waiting.size() == left.size();
            for (TableShape table : left.stream()
                    .filter(one -> isCircle || !known.isNameTaken(one))
                    .toList()) {
                if (known.lastNumber() < limit) {
                    apply(known.compare(Sighting.inCatalog(table, view, lsn)), marker, nowNanos);
                }
            }
            left = isCircle ? List.of() : waiting;
        }
        batches.closeVersions(nowNanos);
    }

    /** Stores the names of a view at once, wherever the stream is. */
    public void storePreviews(CatalogView view, long nowNanos) {
        session.forgetViews();
        for (TableShape table : tablesOf(view)) {
            preview(table, view).ifPresent(this::add);
            batches.closeVersionsIfMany(nowNanos);
        }
        batches.closeVersions(nowNanos);
    }

    private Optional<TableVersion> preview(TableShape table, CatalogView view) {
        return known.preview(Sighting.inCatalog(table, view, view.walEnd()));
    }

    private List<TableShape> tablesOf(CatalogView view) {
        return view.tables().values().stream()
                .filter(table ->
                        (table.published() || known.hasLeft(table, view)) && !known.isAheadOf(view, table.oid()))
                .toList();
    }

    private void apply(Migration migration, Optional<Marker> marker, long nowNanos) {
        if (marker.isPresent()) {
            Marker place = marker.get();
            apply(migration, place.at, place.commitMicros, place.xid, nowNanos);
            // Each event ends the transaction, because the next leader would not continue it.
            batches.endTransaction(place.end, nowNanos);
        } else if (migration.needsVersion() && !migration.needsEvent()) {
            add(dated(migration, nowNanos));
        }
        batches.closeVersionsIfMany(nowNanos);
    }

    /** Returns the table's version from here on. */
    private TableVersion apply(Migration migration, SourcePosition at, long commitMicros, int xid, long nowNanos) {
        if (!migration.needsVersion()) {
            return known.keep(migration);
        }
        TableVersion version = dated(migration, nowNanos);
        add(version);
        if (migration.needsEvent()) {
            batches.add(migration.event(at.schemaEventAfter(batches.lastAdded()), commitMicros, xid), nowNanos);
        }
        return version;
    }

    private void add(TableVersion version) {
        known.add(version);
        batches.describe(version);
        TableRenderer renderer = renderers.get(version.origin().oid());
        if (version.isDropped()) {
            renderers.remove(version.origin().oid());
            attributes.remove(version.origin().oid());
            present.remove(version.origin().oid());
        } else if (renderer != null && !version.isPreview()) {
            renderer.setVersion(version.number());
            present.put(version.origin().oid(), version);
        }
    }
}
