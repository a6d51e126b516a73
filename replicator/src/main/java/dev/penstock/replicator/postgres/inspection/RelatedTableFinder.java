package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.replicator.feed.RelatedTable.Column;
import dev.penstock.replicator.feed.RelatedTable.ForeignKey;
import dev.penstock.replicator.feed.RelatedTable.Index;
import dev.penstock.replicator.feed.RelatedTable.Leaf;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.publication.Locales;
import dev.penstock.replicator.postgres.publication.PublishedTables;
import dev.penstock.replicator.postgres.publication.TableFinder;
import dev.penstock.replicator.postgres.publication.TableIdentities;
import dev.penstock.replicator.postgres.publication.UnloggedTables;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads single tables with their foreign keys, indexes and partitions from the catalog. It blocks, and serves one thread. */
public final class RelatedTableFinder implements AutoCloseable {
    private static final String INDEX_COLUMNS = names("i.indrelid", "(cast(i.indkey as int2[]))[0:i.indnkeyatts - 1]");

    /** The table and its partitions. */
    private static final String FAMILY = """
            with top(oid) as (select cast(? as oid)),
                 family(oid) as (select unnest(cast(? as oid[])))
            """;

    private static final String INDEXES = FAMILY + """
            select cast(i.indrelid as bigint), %s, i.indisunique
            from family join pg_index i on i.indrelid = family.oid where i.indisvalid and i.indpred is null
            """.formatted(INDEX_COLUMNS);

    /** A partition counts as its partitioned table, because many schemas declare a foreign key on each partition alone. */
    private static final String FOREIGN_KEYS =
            FAMILY + """
            select distinct cs.nspname, c.relname, %s, ps.nspname, p.relname, %s
            from top cross join pg_constraint f
            join pg_class c on c.oid = case when f.conrelid in (table family) then top.oid
                                            else coalesce(cast(pg_partition_root(f.conrelid) as oid), f.conrelid) end
            join pg_class p on p.oid = case when f.confrelid in (table family) then top.oid
                                            else coalesce(cast(pg_partition_root(f.confrelid) as oid), f.confrelid) end
            join pg_namespace cs on cs.oid = c.relnamespace
            join pg_namespace ps on ps.oid = p.relnamespace
            where f.contype = 'f' and (f.conrelid in (table family) or f.confrelid in (table family))
            order by 1, 2, 3, 4, 5, 6
            """.formatted(names("f.conrelid", "f.conkey"), names("f.confrelid", "f.confkey"));

    private final PgSettings settings;
    private final Connection admin;
    private final PgTableShapes shapes;

    public RelatedTableFinder(PgSettings settings) throws SourceFault {
        this.settings = settings;
        this.admin = PgConnections.admin(settings);
        this.shapes = new PgTableShapes(admin, settings);
    }

    /** Returns the SQL for the names of the columns with these numbers, in their order. */
    private static String names(String table, String numbers) {
        return "array(select coalesce(cast(a.attname as text), '') from unnest(" + numbers
                + ") with ordinality k(number, place)" + " left join pg_attribute a on a.attrelid = " + table
                + " and a.attnum = k.number order by k.place)";
    }

    public Optional<RelatedTable> find(TableName name) throws SourceFault {
        try {
            CatalogView view = shapes.withPartitions(shapes.named(name));
            TableShape table = view.table(name).orElse(null);
            return table == null || Set.of("pg_catalog", "information_schema").contains(name.schema())
                    ? Optional.empty()
                    : Optional.of(table(table, view));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the foreign keys of a table");
        }
    }

    /** Returns the publication, without the tables that it lacks, but with all unlogged ones. */
    public PublicationFacts publication() throws SourceFault {
        String name = settings.publication();
        try {
            CatalogView view = shapes.published(Set.of());
            Map<String, PublicationFacts.Table> tables = new PublishedTables(shapes, view).facts();
            return TableFinder.publication(admin, name)
                    .map(found -> new PublicationFacts(name, found.allTables(), found.leftOut(), tables, Map.of()))
                    .orElseGet(() -> new PublicationFacts(name, false, List.of(), Map.of(), Map.of()))
                    .withUnlogged(UnloggedTables.read(admin, name, Optional.empty(), List.of("*.*")))
                    .withIdentities(
                            new TableIdentities(admin, name, view.tables().values())
                                    .ofPublication(view, settings.capture().get()));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up publication '" + name + "'");
        }
    }

    public String timeZone() throws SourceFault {
        try {
            return Locales.timeZone(admin);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the time zone");
        }
    }

    private RelatedTable table(TableShape table, CatalogView view) throws SQLException {
        long oid = Integer.toUnsignedLong(table.oid());
        String family = Queries.array(view.tables().keySet());
        TableRights rights = TableRights.read(admin, Set.of(table.oid())).getOrDefault(table.oid(), TableRights.NONE);
        Map<Integer, List<Index>> indexes = Queries.list(
                        admin,
                        INDEXES,
                        row -> Map.entry((int) row.getLong(1), new Index(Queries.texts(row, 2), row.getBoolean(3))),
                        oid,
                        family)
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        Collection<TableShape> below = table.hasChildren()
                ? shapes.describe(TableIdentities.withChildren(admin, Set.of(table.oid())), List.of())
                        .tables()
                        .values()
                : view.tables().values();
        TableIdentities identities = new TableIdentities(admin, settings.publication(), below);
        return new RelatedTable(
                table.name(),
                CatalogTable.Kind.of(table),
                table.attributes().stream()
                        .filter(one -> !one.isDropped())
                        .map(one -> new Column(
                                one.name(),
                                !one.notNull(),
                                !rights.unreadable().contains(one.name()),
                                one.nondeterministic(),
                                view.typeOf(one.column())
                                        .filter(type -> KeySpelling.ignoresCase(type)
                                                || KeySpelling.of(type, one.nondeterministic()) == KeySpelling.SEVERAL)
                                        .isPresent(),
                                view.typeOrText(one).name().equals("timestamptz")))
                        .toList(),
                table.keyColumns(),
                indexes.getOrDefault(table.oid(), List.of()),
                Queries.list(admin, FOREIGN_KEYS, RelatedTableFinder::foreignKey, oid, family),
                view.leaves(table).stream()
                        .sorted(TableShape.BY_NAME)
                        .map(leaf -> leaf(leaf, indexes, identities))
                        .toList(),
                rights.mayUseSchema(),
                rights.hidesRows(),
                below.stream()
                        .flatMap(one -> identities.rejectionOncePublished(one).stream())
                        .toList(),
                !settings.capture().get().tables().isEmpty());
    }

    private static ForeignKey foreignKey(ResultSet row) throws SQLException {
        return new ForeignKey(
                new TableName(row.getString(1), row.getString(2)),
                Queries.texts(row, 3),
                new TableName(row.getString(4), row.getString(5)),
                Queries.texts(row, 6));
    }

    private static Leaf leaf(TableShape leaf, Map<Integer, List<Index>> indexes, TableIdentities identities) {
        return new Leaf(
                leaf.name(),
                leaf.ancestors().stream()
                        .filter(one -> leaf.isPartition())
                        .map(TableVersion.Ancestor::name)
                        .toList(),
                leaf.identityColumns(),
                indexes.getOrDefault(leaf.oid(), List.of()),
                identities.published(leaf));
    }

    @Override
    public void close() {
        PgConnections.abort(admin);
    }
}
