package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Projection;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.toast.ToastTable;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the source's definition to the tables that one connection announces, before anything of their changes is rendered. One thread. */
final class CapturedTables {

    private static final Logger LOG = LoggerFactory.getLogger(CapturedTables.class);

    /** What Postgres has last sent about a table, and the transaction for which it was judged. */
    private record Announcement(Relation sent, int xid) {}

    private final Supplier<CaptureFilter> definition;
    private final SourceSession session;
    private final TableVersions versions;
    private final RootNames roots;
    /** By oid, the tables for which the decision can change without a new announcement. */
    private final Map<Integer, Announcement> watched = new HashMap<>();

    private final Set<Integer> skipped = new HashSet<>();

    /** By oid, for the tables with excluded columns. */
    private final Map<Integer, TableVersions.Exclusion> exclusions = new HashMap<>();

    /** By oid, the names that the tables have had here, which the stored versions get only a moment later. */
    private final Map<Integer, Set<TableName>> seenNames = new HashMap<>();

    CapturedTables(Supplier<CaptureFilter> definition, SourceSession session, TableVersions versions) {
        this.definition = definition;
        this.session = session;
        this.versions = versions;
        this.roots = new RootNames(session);
    }

    /** Returns the table without its excluded columns, or nothing if the source does not store it. */
    Optional<Relation> announce(Relation sent, int xid) throws SourceFault {
        CaptureFilter filter = definition.get();
        skipped.remove(sent.oid());
        exclusions.remove(sent.oid());
        watched.remove(sent.oid());
        List<TableVersion.Ancestor> lastRoots = roots.forget(sent.oid());
        if (filter.takesAll()) {
            return Optional.of(sent);
        }
        CatalogView view = session.describeAfter(xid, sent);
        Set<TableName> names = seenNames.computeIfAbsent(sent.oid(), _ -> new HashSet<>());
        Optional<TableShape> now = view.table(sent.oid());
        names.addAll(filter.namesOf(sent, now));
        if (now.isEmpty() && !lastRoots.isEmpty()) {
            names.addAll(filter.namesOf(sent.oid(), new TableName(sent.schema(), sent.name()), lastRoots));
        } else {
            names.addAll(namesOfParents(filter.possibleParents(sent, now)));
        }
        boolean isTaken = filter.takes(names);
        if ((!isTaken || filter.excludesAnyOf(sent.columns())) && now.isPresent() && roots.watch(now.get())) {
            watched.put(sent.oid(), new Announcement(sent, xid));
        }
        if (!isTaken) {
            skipped.add(sent.oid());
            if (now.isEmpty()) {
                LOG.warn(
                        "table {} was dropped before the source saw it, and its changes are not stored, because the source does not name it. If it was a partition of a table that the source stores, that table's stream lacks these changes",
                        TableName.text(sent.schema(), sent.name()));
            }
            return Optional.empty();
        }
        List<ExcludedColumn> excluded = filter.excludedFrom(names);
        if (excluded.isEmpty()) {
            return Optional.of(sent);
        }
        TableVersions.Exclusion exclusion = versions.exclusion(excluded, sent, xid, view);
        exclusions.put(sent.oid(), exclusion);
        if (exclusion.earlierKey().isPresent()) {
            watched.put(sent.oid(), new Announcement(sent, xid));
        }
        return Optional.of(exclusion.projection().relation());
    }

    /** Any table can have the columns of a partition and some more, so the further ones count only if the parent has them too. */
    private Set<TableName> namesOfParents(List<CaptureFilter.PossibleParent> parents) throws SourceFault {
        Set<TableName> names = new HashSet<>();
        for (CaptureFilter.PossibleParent parent : parents) {
            if (parent.appended().isEmpty()
                    || session.describe(Set.of(parent.oid()), List.of())
                            .table(parent.oid())
                            .filter(table -> table.columns(_ -> true).containsAll(parent.appended()))
                            .isPresent()) {
                names.addAll(parent.names());
            }
        }
        return names;
    }

    /** Returns the last announcement of a table if it has to be judged again before a change in this transaction. */
    Optional<Relation> outdated(int oid, int xid) throws SourceFault {
        Announcement last = watched.isEmpty() ? null : watched.get(oid);
        if (last == null) {
            return Optional.empty();
        }
        // Transactions do not commit in the order of their ids, so a key that looked newer than the stream may be in
        // effect.
        boolean mayHaveNewKey = last.xid != xid && earlierKey(oid).isPresent();
        return mayHaveNewKey || roots.haveChanged(oid, xid) ? Optional.of(last.sent) : Optional.empty();
    }

    /** Returns the key of a table whose key in the catalog has an excluded column and is newer than the stream. */
    Optional<List<String>> earlierKey(int oid) {
        return Optional.ofNullable(exclusions.get(oid)).flatMap(TableVersions.Exclusion::earlierKey);
    }

    boolean skips(int oid) {
        return !skipped.isEmpty() && skipped.contains(oid);
    }

    /** Returns a change without the excluded columns of its table. */
    RowChange stored(RowChange sent) throws MalformedMessageException, SourceFault.Stop {
        TableVersions.Exclusion exclusion = exclusions.isEmpty() ? null : exclusions.get(sent.relation());
        if (exclusion == null) {
            return sent;
        }
        Projection projection = exclusion.projection();
        if (projection.droppedKey().isPresent()) {
            String table =
                    TableName.text(projection.sent().schema(), projection.sent().name());
            throw new SourceFault.Stop(
                    SourceFault.KEY_EXCLUDED,
                    Failure.of("the excluded column " + projection.droppedKey().get()
                            + " has become a part of the key of " + table
                            + ", by which events identify their row; nothing is skipped, and the source continues here after"
                            + " penstock sources include-column"));
        }
        return projection.applyTo(sent);
    }

    /** Describes a table as Postgres sends it. It follows {@link TableVersions#before}. */
    ToastTable asSent(TableRenderer table) {
        Relation stored = table.relation();
        long membership = versions.versionOf(stored)
                .map(version -> version.origin().terms().membership())
                .orElse(0L);
        TableVersions.Exclusion exclusion = exclusions.get(stored.oid());
        if (exclusion == null) {
            return new ToastTable(stored, table.identity(), () -> versions.attributesOf(stored), Set.of(), membership);
        }
        Projection projection = exclusion.projection();
        return new ToastTable(
                projection.sent(),
                table.identity().stream().map(projection::sentIndex).toList(),
                () -> versions.attributesOf(projection.sent()),
                projection.dropped(),
                membership);
    }
}
