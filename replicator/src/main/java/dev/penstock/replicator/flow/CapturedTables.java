package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Applies the source's definition to the tables that one connection announces, before anything of their changes is rendered. One thread. */
final class CapturedTables {

    private final Supplier<CaptureFilter> definition;
    private final SourceSession session;
    private final TableVersions versions;
    private final Set<Integer> skipped = new HashSet<>();

    /** By oid, for the tables with excluded columns. */
    private final Map<Integer, TableVersions.Exclusion> exclusions = new HashMap<>();

    /** By oid, the names that the tables have had here, which the stored versions get only a moment later. */
    private final Map<Integer, Set<TableName>> seenNames = new HashMap<>();

    CapturedTables(Supplier<CaptureFilter> definition, SourceSession session, TableVersions versions) {
        this.definition = definition;
        this.session = session;
        this.versions = versions;
    }

    /** Returns the table without its excluded columns, or nothing if the source does not store it. */
    Optional<Relation> announce(Relation sent, int xid) throws SourceFault {
        CaptureFilter filter = definition.get();
        skipped.remove(sent.oid());
        exclusions.remove(sent.oid());
        if (filter.takesAll()) {
            return Optional.of(sent);
        }
        CatalogView view = session.describeAfter(xid, sent);
        Set<TableName> names = seenNames.computeIfAbsent(sent.oid(), _ -> new HashSet<>());
        names.addAll(filter.namesOf(sent, view.table(sent.oid())));
        if (!filter.takes(names)) {
            skipped.add(sent.oid());
            return Optional.empty();
        }
        List<ExcludedColumn> excluded = filter.excludedFrom(names);
        if (excluded.isEmpty()) {
            return Optional.of(sent);
        }
        TableVersions.Exclusion exclusion = versions.exclusion(excluded, sent, xid, view);
        exclusions.put(sent.oid(), exclusion);
        return Optional.of(exclusion.projection().relation());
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
            return new ToastTable(stored, table.identity(), versions.attributesOf(stored), Set.of(), membership);
        }
        Projection projection = exclusion.projection();
        return new ToastTable(
                projection.sent(),
                table.identity().stream().map(projection::sentIndex).toList(),
                exclusion.numbers(),
                projection.dropped(),
                membership);
    }
}
