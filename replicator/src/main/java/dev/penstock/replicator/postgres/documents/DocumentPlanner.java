package dev.penstock.replicator.postgres.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.catalog.PgCatalog;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.rows.TableLookup;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableArgument;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks the tables of a definition up in the catalog, and admits only the columns and rows that are published. For one use. */
final class DocumentPlanner {

    private static final String TABLE = """
            select cast(c.oid as bigint),
                   cast(cast(p.xmin as text) as bigint)
                       + coalesce((select cast(r.oid as bigint) from pg_publication_rel r where prrelid = c.oid and prpubid = p.oid), 0),
                   array(select cast(attname as text) from pg_index join pg_attribute on attrelid = indrelid and attnum = indkey[0]
                         where indisvalid and indpred is null
                           and indrelid = any (c.oid || array(select cast(relid as oid) from pg_partition_tree(c.oid)))),
                   not (pubinsert and pubupdate and pubdelete and pubtruncate) as lacks_actions
            from pg_class c left join pg_publication p on p.pubname = ? where c.oid = cast(? as regclass)
            """;

    /** Without its schema, the {@code =} between two values of citext would be that of text. */
    private static final String EQUALITY = """
            select t.typname, 'operator(' || cast(o.oprnamespace as regnamespace) || '.=)'
            from pg_operator o join pg_type t on t.oid = o.oprleft and t.oid = o.oprright and t.typnamespace = o.oprnamespace
            where o.oprname = '=' and t.oid >= 16384 and t.typtype = 'b'
            """;

    /** For each unique index that some columns cover, whether it is one WITHOUT OVERLAPS. */
    private static final String COVERED_INDEXES = """
            select indisexclusion from pg_index where indrelid = cast(? as oid) and indisunique and indisvalid and indpred is null
                and (cast(indkey as int2[]))[0 : indnkeyatts - 1] <@ array(select attnum from pg_attribute where attrelid = indrelid and attname = any (?))
            """;

    private record Found(int oid, long membership, Set<String> indexed) {}

    /** @param senders the tables whose replica identities decide what its events have */
    private record Published(Set<String> columns, String rowFilter, List<TableShape> senders) {}

    private final DocumentDefinition definition;
    private final PgSettings settings;
    private final Connection connection;
    private final TableLookup lookup;
    private final PgTableShapes shapes;
    private final List<Long> leftOut = new ArrayList<>();
    private final List<JoinedTable> tables = new ArrayList<>();
    private final List<DocumentSql.Access> access = new ArrayList<>();
    private final List<String> leftOutOfOrder = new ArrayList<>();

    DocumentPlanner(DocumentDefinition definition, PgSettings settings, Connection connection) {
        this.definition = definition;
        this.settings = settings;
        this.connection = connection;
        this.lookup = new TableLookup(settings, connection);
        this.shapes = new PgTableShapes(connection, settings, PgTableShapes.Sizes.OF_ALL);
    }

    DocumentSql plan() throws SQLException, SourceFault, BackfillRefused {
        add(definition.root(), -1);
        Set<Integer> own = tables.stream()
                .flatMap(table -> table.columns().stream())
                .map(column -> column.type().oid())
                .filter(oid -> Integer.compareUnsigned(oid, TypeRenderers.FIRST_ASSIGNED_OID) >= 0)
                .collect(Collectors.toSet());
        Map<Integer, TypeDefinition> types = own.isEmpty() ? Map.of() : new PgCatalog(settings, connection).types(own);
        return new DocumentSql(
                new DocumentPlan(definition.table(), tables, types, leftOut, leftOutOfOrder),
                access,
                equality(),
                Instant.EPOCH);
    }

    private void add(DocumentTree tree, int parent) throws SQLException, BackfillRefused {
        Found found = find(tree.table());
        CatalogView view = shapes.withPartitions(shapes.describe(Set.of(found.oid), List.of()));
        TableShape shape =
                view.table(found.oid).filter(TableShape::isTable).orElseThrow(() -> refused(tree, "is not a table"));
        List<TableShape> leaves = shape.storesRows() ? List.of() : view.leaves(shape);
        if (!leaves.stream().allMatch(TableShape::storesRows)) {
            throw refused(tree, "has a foreign table as a partition, whose changes Postgres does not publish");
        }
        Published published = published(tree, shape, leaves);
        List<String> key = key(shape, published);
        List<String> own = parent < 0
                ? key
                : tree.on().stream().map(DocumentTree.Join::column).toList();
        Set<String> shown = new TreeSet<>(tree.columns().isEmpty() ? published.columns : tree.columns());
        shown.addAll(parent < 0 ? key : List.of());
        Set<String> read = new TreeSet<>(shown);
        read.addAll(key);
        read.addAll(tree.namedColumns());
        for (String name : read) {
            if (!published.columns.contains(name)) {
                throw refused(
                        tree,
                        "has no published column " + name
                                + ": change the definition, or restore or publish the column");
            }
        }
        boolean hasPlainKey =
                !key.isEmpty() && columns(shape, view, key).stream().allMatch(DocumentPlanner::isPlain);
        Optional<String> condition = condition(tree, found.oid);
        JoinedTable table = new JoinedTable(
                tables.size(),
                parent,
                tree,
                found.oid,
                columns(shape, view, read),
                Stream.concat(
                                columns(shape, view, shown).stream(),
                                tree.timer().stream().map(timer -> TimerSql.DUE_AT))
                        .toList(),
                key,
                oldRows(published.senders, own, hasPlainKey ? key : own),
                condition
                        .filter(where -> parent >= 0)
                        .map(where ->
                                published.rowFilter.isEmpty() ? where : "(" + published.rowFilter + ") and " + where)
                        .orElse(published.rowFilter),
                found.membership,
                shape.key().partitioned(),
                partitions(shape, leaves));
        check(table);
        if (tree.timer().isPresent()) {
            checkTimer(table, table.column(tree.timer().get().column()));
        }
        if (table.isRoot()) {
            List<String> nondeterministic = shape.columns(TableShape.Attribute::nondeterministic);
            leftOutOfOrder.addAll(KeySpelling.leftOutOfOrder(
                    columns(shape, view, key), column -> nondeterministic.contains(column.name())));
        }
        requireFittingJoin(table, shape);
        shape.publishedAttributes().stream()
                .filter(column -> !tree.columns().isEmpty() && !shown.contains(column.name()))
                .forEach(column -> leftOut.add(DocumentPlan.idOf(table, column.number())));
        tables.add(table);
        access.add(new DocumentSql.Access(lookup.order(found.oid, key), found.indexed, condition));
        for (DocumentTree joined : tree.with()) {
            add(joined, table.index());
        }
    }

    private Optional<String> condition(DocumentTree tree, int oid) throws SQLException {
        return tree.where().isEmpty()
                ? Optional.empty()
                : Optional.of(ConditionSql.of(tree.where().get(), oid, connection));
    }

    /** A join is a list of equal columns on the rows of one table, and anything else would drop rows. */
    private void requireFittingJoin(JoinedTable table, TableShape shape) throws SQLException, BackfillRefused {
        DocumentTree tree = table.tree();
        if (shape.hasChildren()) {
            throw refused(
                    tree,
                    "has tables that inherit from it, whose rows the "
                            + definition.root().noun() + " would lack: use those tables themselves, or partitions");
        }
        if (table.isRoot()) {
            return;
        }
        List<Boolean> own = coveredIndexes(table.oid(), table.joinColumns());
        if (own.contains(true)
                || coveredIndexes(
                                tables.get(table.parent()).oid(),
                                tree.on().stream()
                                        .map(DocumentTree.Join::parentColumn)
                                        .toList())
                        .contains(true)) {
            throw refused(
                    tree,
                    "is joined by a PERIOD, whose ranges overlap and need not be equal: join it by the other columns");
        }
        if (!tree.many() && own.isEmpty()) {
            throw refused(
                    tree,
                    "has no unique index on " + String.join(", ", table.joinColumns())
                            + " any more: restore it, or get an array with " + definition.rebuildCommand());
        }
    }

    private List<Boolean> coveredIndexes(int oid, List<String> columns) throws SQLException {
        return Queries.list(
                connection,
                COVERED_INDEXES,
                row -> row.getBoolean(1),
                Integer.toUnsignedLong(oid),
                columns.toArray(String[]::new));
    }

    private static void check(JoinedTable table) throws BackfillRefused {
        DocumentTree tree = table.tree();
        String alter = "ALTER TABLE " + tree.table().sql();
        if (table.joinColumns().isEmpty()) {
            throw refused(tree, "has no published key: " + alter + " ADD PRIMARY KEY (…)");
        }
        if (table.isRoot() && table.oldRows() == JoinedTable.OldRows.UNKNOWN) {
            throw refused(
                    tree,
                    "has a replica identity without its primary key: penstock sources replica-identity --table "
                            + TableArgument.of(tree.table().exactText()) + " helps");
        }
        for (String name : table.joinColumns()) {
            if (!isPlain(table.column(name))) {
                throw refused(
                        tree,
                        "has an array, a composite or JSON in the column " + name
                                + ", which cannot be a key or a join here");
            }
        }
        for (DocumentTree joined : tree.with()) {
            if (table.shown().stream().anyMatch(column -> column.name().equals(joined.name()))) {
                throw refused(
                        tree,
                        "has a column " + joined.name()
                                + ", which is also the name of a joined table: give that another name");
            }
        }
    }

    private static void checkTimer(JoinedTable root, TableColumn time) throws BackfillRefused {
        if (time.type().array() || !TimerSql.TYPES.contains(time.type().name())) {
            throw refused(
                    root.tree(),
                    "has the type " + time.type().declared() + " in the column " + time.name()
                            + ", but a timer needs timestamptz, timestamp or date");
        }
        if (root.columns().stream().anyMatch(column -> column.name().equals(Timer.DUE_AT))) {
            throw refused(
                    root.tree(),
                    "has a column " + Timer.DUE_AT
                            + ", which is the name of the due time in a firing: give the timer a list of columns without it");
        }
    }

    /** Postgres takes such a value back as an event has it. */
    private static boolean isPlain(TableColumn column) {
        return column.type().substitute().equals("text")
                && !Set.of("json", "jsonb").contains(column.type().name());
    }

    private static List<TableColumn> columns(TableShape shape, CatalogView view, Collection<String> names) {
        return shape.publishedAttributes().stream()
                .filter(attribute -> names.contains(attribute.column().name()))
                .map(attribute -> new TableColumn(
                        attribute.number(),
                        attribute.column().name(),
                        view.typeOf(attribute.column()).orElseThrow(),
                        attribute.notNull(),
                        List.of(),
                        TableColumn.OldRows.NULL))
                .toList();
    }

    private static List<String> key(TableShape shape, Published published) {
        // The key of documents has the columns of an index in the order of the table.
        List<String> key = shape.eventKey().primaryKey().isEmpty() ? shape.columns(shape::isKey) : shape.keyColumns();
        return published.columns.containsAll(key) ? key : List.of();
    }

    private static JoinedTable.OldRows oldRows(List<TableShape> senders, List<String> joinColumns, List<String> key) {
        if (senders.stream().allMatch(table -> table.identity() == Relation.Identity.FULL)) {
            return JoinedTable.OldRows.WHOLE;
        }
        // Postgres refuses updates and deletes in a table without an identity.
        List<List<String>> identities = senders.stream()
                .map(TableShape::identityColumns)
                .filter(columns -> !columns.isEmpty())
                .toList();
        if (identities.stream().allMatch(columns -> columns.containsAll(joinColumns))) {
            return JoinedTable.OldRows.JOIN_COLUMNS;
        }
        return identities.stream().allMatch(columns -> columns.containsAll(key))
                ? JoinedTable.OldRows.LINKS
                : JoinedTable.OldRows.UNKNOWN;
    }

    private static List<JoinedTable.Partition> partitions(TableShape shape, List<TableShape> leaves) {
        Set<Integer> attached = shape.partitions().stream()
                .filter(TableShape.Partition::mayHaveBroughtRows)
                .map(TableShape.Partition::oid)
                .collect(Collectors.toSet());
        return leaves.stream()
                .map(leaf -> new JoinedTable.Partition(
                        Integer.toUnsignedLong(leaf.oid()),
                        leaf.files(),
                        attached.contains(leaf.oid())
                                || leaf.ancestors().stream().anyMatch(above -> attached.contains(above.oid()))))
                .toList();
    }

    /** A partitioned table is published under its own name, or else each partition is, with columns and a filter of its own. */
    private Published published(DocumentTree tree, TableShape shape, List<TableShape> leaves)
            throws SQLException, BackfillRefused {
        Set<String> columns = new HashSet<>(shape.publishedColumns());
        if (shape.published() || leaves.isEmpty()) {
            return new Published(
                    columns,
                    rowFilter(tree, shape),
                    Stream.concat(Stream.of(shape), leaves.stream()).toList());
        }
        List<String> filters = new ArrayList<>();
        for (TableShape leaf : leaves) {
            String filter = rowFilter(tree, leaf);
            columns.retainAll(leaf.publishedColumns());
            if (!filter.isEmpty()) {
                filters.add("(tableoid <> " + Integer.toUnsignedString(leaf.oid()) + " or (" + filter + "))");
            }
        }
        return new Published(columns, String.join(" and ", filters), leaves);
    }

    private String rowFilter(DocumentTree tree, TableShape table) throws SQLException, BackfillRefused {
        if (table.published()) {
            return shapes.rowFilter(table);
        }
        throw refused(
                tree,
                "is not published: run penstock sources add-table SOURCE "
                        + TableArgument.of(tree.table().exactText()));
    }

    private static BackfillRefused refused(DocumentTree tree, String fact) {
        return new BackfillRefused(tree.table().text() + " " + fact);
    }

    private Found find(TableName name) throws SQLException, BackfillRefused {
        try (PreparedStatement statement = connection.prepareStatement(TABLE)) {
            statement.setString(1, settings.publication());
            statement.setString(2, name.sql());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                if (row.getBoolean("lacks_actions")) {
                    throw new BackfillRefused("the publication leaves out some changes: ALTER PUBLICATION "
                            + TableName.quoted(settings.publication())
                            + " SET (publish = 'insert, update, delete, truncate')");
                }
                return new Found((int) row.getLong(1), row.getLong(2), Set.copyOf(List.of((String[])
                        row.getArray(3).getArray())));
            }
        }
    }

    private Map<String, String> equality() throws SQLException {
        Map<String, String> operators = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(EQUALITY);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                operators.put(row.getString(1), row.getString(2));
            }
        }
        return operators;
    }
}
