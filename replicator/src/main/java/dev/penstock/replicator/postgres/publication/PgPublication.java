package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.CatalogDigest;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.rows.ValueTrials;
import dev.penstock.storage.model.CaptureFacts;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.ReplicaIdentities;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the publication covers, and its creation, on the plain connection. One thread. */
public final class PgPublication {

    /**
     * Tables that inherit from a published one, without partitions, which are published with it. FOR TABLE includes
     * existing children, but no later ones. If no child is published, that is intended.
     */
    private static final String CHILDREN = """
            select cn.nspname, c.relname, pn.nspname, p.relname
            from pg_catalog.pg_publication u
            join pg_catalog.pg_publication_rel r on r.prpubid = u.oid
            join pg_catalog.pg_class p on p.oid = r.prrelid and p.relkind = 'r'
            join pg_catalog.pg_namespace pn on pn.oid = p.relnamespace
            join pg_catalog.pg_inherits i on i.inhparent = p.oid
            join pg_catalog.pg_class c on c.oid = i.inhrelid and c.relkind = 'r'
            join pg_catalog.pg_namespace cn on cn.oid = c.relnamespace
            where u.pubname = ? and not u.puballtables
              and not exists (select from pg_catalog.pg_publication_rel o where o.prpubid = u.oid and o.prrelid = c.oid)
              and exists (select from pg_catalog.pg_inherits s
                join pg_catalog.pg_publication_rel o on o.prrelid = s.inhrelid and o.prpubid = u.oid
                where s.inhparent = p.oid)
            limit 1000
            """;

    private final PgSettings settings;
    private final Connection admin;
    private final PgTableShapes shapes;
    private final CatalogDigest relations;
    private final ValueTrials trials;
    private @Nullable Basis basis;
    private Coverage publishedTables = new Coverage(List.of(), List.of());

    /** What the last coverage was derived from, apart from the relations that are not published. */
    private record Basis(CatalogView view, Set<String> known, List<String> patterns, List<String> oldValues) {}

    public PgPublication(PgSettings settings, Connection admin) {
        this.settings = settings;
        this.admin = admin;
        this.shapes = new PgTableShapes(admin, settings);
        this.relations = new CatalogDigest(admin);
        this.trials = new ValueTrials(settings, admin);
    }

    public OptionalLong publicationOid() throws SourceFault {
        try (PreparedStatement statement =
                admin.prepareStatement("select oid from pg_catalog.pg_publication where pubname = ?")) {
            statement.setString(1, settings.publication());
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up publication '" + settings.publication() + "'");
        }
    }

    public List<String> publishedTables() throws SourceFault {
        try {
            return shapes.published(Set.of()).published().stream()
                    .map(table -> table.name().text())
                    .sorted()
                    .toList();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up what publication '" + settings.publication() + "' covers");
        }
    }

    /** Lists tables only after a change or a failure, because providers bill for the bytes. */
    public Coverage coverage(Set<String> known, List<TablePattern> patterns) throws SourceFault {
        Basis last = basis;
        basis = null;
        try {
            CatalogView view = shapes.published(Set.of(), last != null)
                    .orElseGet(() -> Objects.requireNonNull(last).view());
            Basis next = new Basis(
                    view,
                    Set.copyOf(known),
                    patterns.stream().map(TablePattern::text).toList(),
                    settings.capture().get().definition().oldValues());
            boolean unchanged = !relations.hasChanged(digest()) && next.equals(last);
            if (!unchanged) {
                refresh(view, known, patterns);
            }
            basis = next;
            return publishedTables;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up what publication '" + settings.publication() + "' covers");
        }
    }

    /** The guard also depends on the schemas of other publications, and on the roles to which the source's role belongs. */
    private String digest() throws SQLException {
        boolean hasSchemas = admin.getMetaData().getDatabaseMajorVersion() >= TableShapeSql.PUBLISHES_SCHEMAS;
        return "select concat((" + UnpublishedTables.DIGEST
                + "), (select sum(hashtext(cast(xmin as text))) from pg_auth_members)"
                + (hasSchemas ? ", (select sum(hashtext(cast(oid as text))) from pg_publication_namespace))" : ")");
    }

    /** Postgres locks a table to write its row filter, so this fails while such a table is locked, and leaves the connection usable. */
    private void refresh(CatalogView view, Set<String> known, List<TablePattern> patterns)
            throws SQLException, SourceFault {
        Queries.script(admin, "set lock_timeout = '50ms'");
        try {
            Coverage now = covers(view, known, patterns);
            // What was derived from an earlier result stays valid as long as it is the same object.
            publishedTables = now.equals(publishedTables) ? publishedTables : now;
        } catch (SQLException e) {
            if (SqlFaults.isLocked(e)) {
                Queries.script(admin, "reset lock_timeout");
            }
            throw e;
        }
        Queries.script(admin, "reset lock_timeout");
    }

    private Coverage covers(CatalogView view, Set<String> known, List<TablePattern> patterns)
            throws SQLException, SourceFault {
        PublishedTables published = new PublishedTables(shapes, view);
        Map<String, List<String>> columns = published.columns();
        Map<String, Long> oids = published.oids();
        Map<String, String> children = children();
        children.keySet().removeAll(columns.keySet());
        CaptureFilter filter = settings.capture().get();
        children.values().removeIf(parent -> !columns.containsKey(parent));
        Set<String> uncovered = new TreeSet<>(children.keySet());
        Set<String> left = new TreeSet<>(known);
        left.removeAll(columns.keySet());
        if (!left.isEmpty()) {
            uncovered.addAll(unsent(left));
        }
        uncovered.addAll(PatternFinder.lacking(admin, settings.publication(), oids.values(), patterns));
        ReplicaIdentities identities =
                new TableIdentities(admin, settings.publication(), view.tables().values()).ofPublication(view, filter);
        PublicationFacts facts =
                facts(view, published.facts(), UnpublishedTables.read(admin, oids.values()), identities, patterns);
        return new Coverage(
                true,
                List.copyOf(columns.keySet()),
                List.copyOf(uncovered),
                columns,
                published.oldValues(),
                oids,
                children,
                facts);
    }

    private PublicationFacts facts(
            CatalogView view,
            Map<String, PublicationFacts.Table> tables,
            Map<String, PublicationFacts.Unpublished> unpublished,
            ReplicaIdentities identities,
            List<TablePattern> patterns)
            throws SQLException, SourceFault {
        Optional<Publication> found = TableFinder.publication(admin, settings.publication());
        return new PublicationFacts(
                settings.publication(),
                found.filter(Publication::allTables).isPresent(),
                found.map(Publication::leftOut).orElse(List.of()),
                tables,
                unpublished,
                found.map(Publication::listed).orElse(List.of()),
                found.filter(Publication::isRestricted).isPresent() ? laterColumns(view) : Map.of(),
                UnloggedTables.read(
                        admin,
                        settings.publication(),
                        found,
                        patterns.stream().map(TablePattern::text).toList()),
                Locales.read(admin, tables.keySet()),
                identities,
                capture(view, found.map(Publication::tables).orElse(Set.of())));
    }

    /** A column that the source excludes is left out on purpose. */
    private Map<String, List<String>> laterColumns(CatalogView view) throws SQLException {
        CaptureFilter filter = settings.capture().get();
        Map<String, List<String>> later = ColumnList.later(admin, settings.publication());
        Map<String, List<String>> missed = new HashMap<>();
        for (TableShape table : view.published()) {
            List<String> columns =
                    new ArrayList<>(later.getOrDefault(table.name().text(), List.of()));
            filter.excludedFrom(filter.namesOf(table)).forEach(one -> columns.remove(one.column()));
            if (!columns.isEmpty()) {
                missed.put(table.name().text(), columns);
            }
        }
        return missed;
    }

    private CaptureFacts capture(CatalogView view, Set<TableName> listed) throws SQLException, SourceFault {
        CaptureFilter filter = settings.capture().get();
        return new CaptureFacts(
                view.tables().values().stream()
                        .filter(table -> table.membership().isUnnamed() && listed.contains(table.name()))
                        .map(table -> table.name().text())
                        .toList(),
                view.tables().values().stream()
                        .filter(filter::hasOwnExclusions)
                        .flatMap(table ->
                                table.asExcluded(one -> one.presence() == TableShape.Presence.EXCLUDED).stream())
                        .toList(),
                trials.failures(view, view.published(), false));
    }

    private Map<String, String> children() throws SQLException {
        Map<String, String> children = new TreeMap<>();
        try (PreparedStatement statement = admin.prepareStatement(CHILDREN)) {
            statement.setString(1, settings.publication());
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    children.put(
                            TableName.text(row.getString(1), row.getString(2)),
                            TableName.text(row.getString(3), row.getString(4)));
                }
            }
        }
        return children;
    }

    /** Returns those of the tables that exist, that the source names, and whose changes are not sent under other names. */
    private List<String> unsent(Set<String> names) throws SQLException {
        Set<Integer> oids = shapes.oids(names.stream().map(TableName::parse).toList());
        if (oids.isEmpty()) {
            return List.of();
        }
        CatalogView view = shapes.withPartitions(shapes.describe(oids, List.of()));
        CaptureFilter filter = settings.capture().get();
        return oids.stream()
                .flatMap(oid -> view.table(oid).stream())
                .filter(table -> table.isTable() && !view.sends(table) && filter.takes(filter.namesOf(table)))
                .map(table -> table.name().text())
                .toList();
    }

    private WantedTables wanted(List<String> tables) throws SourceFault {
        WantedTables wanted;
        try {
            wanted = PatternFinder.wanted(admin, tables, Optional.empty());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the tables to be published");
        }
        if (!wanted.unmatched().isEmpty()) {
            throw new SourceFault.Retry(
                    "table_missing",
                    "no table matches " + String.join(", ", wanted.unmatched())
                            + ": correct the list of tables, or create one");
        }
        return wanted;
    }

    private int majorVersion() throws SourceFault {
        try {
            return admin.getMetaData().getDatabaseMajorVersion();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "asking for the version");
        }
    }

    public void createPublication(List<String> tables) throws SourceFault {
        WantedTables wanted = wanted(tables);
        String sql = wanted.create(settings.publication(), majorVersion());
        try (Statement statement = admin.createStatement()) {
            List<String> broken = TableFinder.broken(admin, settings.publication(), wanted.tables());
            if (!broken.isEmpty()) {
                throw new SourceFault.Retry(
                        "publication_missing",
                        "publication '" + settings.publication()
                                + "' is not created, because Postgres would refuse the application's own UPDATEs"
                                + " and DELETEs of " + String.join(", ", broken)
                                + " from then on: penstock doctor says what helps each table");
            }
            statement.execute(sql);
        } catch (SQLException e) {
            String state = e.getSQLState() == null ? "" : e.getSQLState();
            if (state.equals("42710")) {
                return; // another node was faster
            }
            if (state.equals("42501")) {
                throw new SourceFault.Retry(
                        "publication_missing",
                        "publication '" + settings.publication() + "' does not exist and role '" + settings.user()
                                + "' may not create it: as the owner of the tables run " + sql,
                        e);
            }
            if (state.equals("42P01") || state.equals("3F000")) {
                throw new SourceFault.Retry(
                        "table_missing",
                        Failure.of("a table to be published does not exist: correct the list of tables, or create it")
                                .citing(SqlFaults.reported(e)),
                        e);
            }
            throw SqlFaults.of(e, settings, "creating publication '" + settings.publication() + "'");
        }
    }
}
