package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.PartitionIdentity;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes tables for all who need their keys, replica identities or place in the publication. A role needs no privilege for it. One thread. */
public final class PgTableShapes {

    private static final String OIDS = """
            select cast(c.oid as bigint) from unnest(cast(? as text[]), cast(? as text[])) named(s, t)
            join pg_namespace n on n.nspname = named.s join pg_class c on c.relnamespace = n.oid and c.relname = named.t
            """;

    private static final String ROW_FILTER = """
            select pg_get_expr(prqual, prrelid) from pg_publication_rel r join pg_publication p on p.oid = prpubid
            where pubname = ? and prrelid = cast(? as oid) and prqual is not null
            """;

    private static final Pattern FILTERED_ATTRIBUTE = Pattern.compile(":varattno (\\d+)");

    /** In the order of the letters in the column {@code actions}. */
    private static final List<TableTrait> LEFT_OUT_ACTIONS =
            List.of(TableTrait.NO_INSERTS, TableTrait.NO_UPDATES, TableTrait.NO_DELETES, TableTrait.NO_TRUNCATES);

    /** Each costs a round trip. The other new partitions of one view count as filled. */
    private static final int MOST_NEW_PARTITIONS = 32;

    /** The tables for which a description looks for {@link EmptyPartitions}. */
    public enum Sizes {
        NONE,
        OF_PUBLISHED,
        OF_ALL
    }

    private final Connection connection;
    private final String publication;
    private final Supplier<CaptureFilter> capture;
    private final PgColumnTypes types;
    private final EmptyPartitions empty;
    private final Sizes sizes;
    private final CatalogDigest digest;
    private @Nullable TableShapeSql sql;

    /** Describes tables as Postgres sends them in a publication. */
    public PgTableShapes(Connection connection, String publication) {
        this(connection, publication, () -> CaptureFilter.ALL, Sizes.NONE);
    }

    /** Describes tables as a source stores them. */
    public PgTableShapes(Connection connection, PgSettings source) {
        this(connection, source, Sizes.NONE);
    }

    public PgTableShapes(Connection connection, PgSettings source, Sizes sizes) {
        this(connection, source.publication(), source.capture(), sizes);
    }

    PgTableShapes(Connection connection, String publication, Supplier<CaptureFilter> capture, Sizes sizes) {
        this.connection = connection;
        this.publication = publication;
        this.capture = capture;
        this.types = new PgColumnTypes(connection);
        this.empty = new EmptyPartitions(connection);
        this.sizes = sizes;
        this.digest = new CatalogDigest(connection);
    }

    public CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) throws SQLException {
        return read(sql().asked, oids, announced, 0);
    }

    public Optional<TableShape> table(int oid) throws SQLException {
        return describe(Set.of(oid), List.of()).table(oid);
    }

    /** Leaves out the names that nothing has. */
    public Set<Integer> oids(Collection<TableName> names) throws SQLException {
        return Set.copyOf(Queries.list(
                connection,
                OIDS,
                row -> (int) row.getLong(1),
                names.stream().map(TableName::schema).toArray(String[]::new),
                names.stream().map(TableName::table).toArray(String[]::new)));
    }

    public CatalogView named(TableName name) throws SQLException {
        return describe(oids(List.of(name)), List.of());
    }

    /** Returns a view that also has the partitions of all tables in this one. */
    public CatalogView withPartitions(CatalogView view) throws SQLException {
        Set<Integer> all = new HashSet<>(view.tables().keySet());
        view.tables().values().forEach(table -> table.partitions().forEach(one -> all.add(one.oid())));
        return all.size() == view.tables().size() ? view : describe(all, List.of());
    }

    /** Returns the row filter in SQL, or an empty text. Postgres locks the table to write it, so a shape does not have it. */
    public String rowFilter(TableShape table) throws SQLException {
        return table.membership().hasRowFilter()
                ? String.join(
                        "",
                        Queries.list(
                                connection,
                                ROW_FILTER,
                                row -> row.getString(1),
                                publication,
                                Integer.toUnsignedLong(table.oid())))
                : "";
    }

    /** Returns the tables that the publication lists, their partitions, and these others. */
    public CatalogView published(Set<Integer> others) throws SQLException {
        return read(sql().publishedOrAsked, others, List.of(), 0);
    }

    /** @param others the tables that are known. If there are some, the view tells which new partitions are empty. */
    public Optional<CatalogView> published(Set<Integer> others, boolean onlyIfAltered) throws SQLException {
        boolean altered = digest.hasChanged(sql().digest, publication, Queries.array(Set.of()));
        return altered || !onlyIfAltered
                ? Optional.of(
                        read(sql().publishedOrAsked, others, List.of(), others.isEmpty() ? 0 : MOST_NEW_PARTITIONS))
                : Optional.empty();
    }

    /** @param mostNew how many partitions that are not among the oids may be asked whether they are empty */
    private CatalogView read(String query, Set<Integer> oids, List<Relation.Column> announced, int mostNew)
            throws SQLException {
        CaptureFilter filter = capture.get();
        try (PreparedStatement statement =
                        prepare(query, oids, filter.definition().excluded());
                ResultSet row = statement.executeQuery()) {
            row.next();
            Snapshot snapshot = Snapshot.parse(row.getString("snapshot"));
            Lsn walEnd = Lsn.parse(row.getString("wal_end"));
            long micros = row.getLong("micros");
            int database = (int) row.getLong("database");
            Map<Integer, TableShape> tables = new TreeMap<>();
            int left = mostNew;
            do {
                if (row.getObject("oid") != null) {
                    int oid = (int) row.getLong("oid");
                    boolean asksSize = left > 0 && !oids.contains(oid) && mayBeEmptyPartition(row);
                    left -= asksSize ? 1 : 0;
                    TableShape table = table(row, asksSize && empty.isEmptyNow(oid));
                    tables.put(table.oid(), filter.applyTo(table, CatalogText.texts(row, "excluded")));
                }
            } while (row.next());
            Stream<Relation.Column> columns = tables.values().stream()
                    .flatMap(table -> table.attributes().stream())
                    .filter(one -> !one.isDropped())
                    .map(TableShape.Attribute::column);
            Map<CatalogView.TypeUse, ColumnType> used = types.of(Stream.concat(announced.stream(), columns));
            return new CatalogView(
                    snapshot,
                    walEnd,
                    micros,
                    database,
                    tables,
                    used,
                    types.composites(used.values()),
                    types.labels(used.values()));
        }
    }

    private static boolean mayBeEmptyPartition(ResultSet row) throws SQLException {
        return row.getBoolean("relispartition") && row.getBoolean("published") && row.getLong("tuples") <= 0;
    }

    private TableShape table(ResultSet row, boolean isEmpty) throws SQLException {
        Relation.Identity identity = switch (row.getString("relreplident")) {
            case "f" -> Relation.Identity.FULL;
            case "i" -> Relation.Identity.INDEX;
            case "n" -> Relation.Identity.NOTHING;
            default -> Relation.Identity.DEFAULT;
        };
        List<TableShape.Attribute> attributes = row.getArray("names") == null ? List.of() : attributes(row, identity);
        char kind = row.getString("relkind").charAt(0);
        return new TableShape(
                (int) row.getLong("oid"),
                new TableName(CatalogText.text(row, "schema"), CatalogText.text(row, "name")),
                kind,
                row.getBoolean("unlogged"),
                row.getBoolean("relispartition"),
                row.getBoolean("has_children"),
                row.getInt("keyed_ancestors"),
                membership(row, attributes),
                row.getArray("ancestor_oids") == null ? List.of() : ancestors(row),
                identity,
                names(numbers(row, "identity"), attributes),
                new SourceSession.KeyFacts(
                        names(numbers(row, "primary_key"), attributes), row.getBoolean("is_deferrable"), kind == 'p'),
                false,
                new PartitionIdentity(
                        row.getBoolean("has_full_leaf"),
                        row.getArray("leaf_key") == null
                                ? Optional.empty()
                                : Optional.of(names(numbers(row, "leaf_key"), attributes))),
                row.getLong("tuples"),
                row.getLong("files"),
                partitions(row),
                attributes,
                traits(row, isEmpty));
    }

    private static Set<TableTrait> traits(ResultSet row, boolean isEmpty) throws SQLException {
        Set<TableTrait> traits = EnumSet.noneOf(TableTrait.class);
        String actions = Objects.toString(row.getString("actions"), "");
        IntStream.range(0, actions.length())
                .filter(i -> actions.charAt(i) == 'f')
                .forEach(i -> traits.add(LEFT_OUT_ACTIONS.get(i)));
        if (row.getString("qual") != null) {
            traits.add(TableTrait.ROW_FILTER);
        }
        if (row.getBoolean("has_unlogged") || row.getBoolean("has_children")) {
            traits.add(TableTrait.UNSENT_PARTS);
        }
        if (row.getBoolean("of_root")) {
            traits.add(TableTrait.WHOLE_ROOT);
        }
        if (isEmpty) {
            traits.add(TableTrait.BEGINS_EMPTY);
        }
        return traits;
    }

    private static TableShape.Membership membership(ResultSet row, List<TableShape.Attribute> attributes)
            throws SQLException {
        String filter = Objects.toString(row.getString("qual"), "");
        List<Integer> filtered = FILTERED_ATTRIBUTE
                .matcher(filter)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .filter(number -> number > 0)
                .distinct()
                .toList();
        return new TableShape.Membership(
                row.getLong("terms"),
                row.getBoolean("published"),
                row.getBoolean("has_list"),
                !filter.isEmpty(),
                names(filtered, attributes),
                false);
    }

    private static List<String> names(List<Integer> numbers, List<TableShape.Attribute> attributes) {
        return numbers.stream().map(number -> attributes.get(number - 1).name()).toList();
    }

    private List<TableShape.Partition> partitions(ResultSet row) throws SQLException {
        boolean asksSizes = sizes == Sizes.OF_ALL || (sizes == Sizes.OF_PUBLISHED && row.getBoolean("published"));
        Set<Integer> created = Set.copyOf(numbers(row, "created"));
        List<Integer> attachedBy = numbers(row, "attach_xids");
        List<Integer> oids = numbers(row, "partitions");
        Long[] xids = (Long[]) row.getArray("new_file_xids").getArray();
        List<TableShape.Partition> partitions = new ArrayList<>();
        for (int i = 0; i < oids.size(); i++) {
            int oid = oids.get(i);
            boolean cameEmpty = attachedBy.get(i) == 0 && (created.contains(oid) || (asksSizes && empty.includes(oid)));
            boolean isLeaf = xids[i] != null;
            partitions.add(new TableShape.Partition(
                    oid, attachedBy.get(i), !cameEmpty, isLeaf, isLeaf ? xids[i].intValue() : 0));
        }
        return partitions;
    }

    private static List<TableVersion.Ancestor> ancestors(ResultSet row) throws SQLException {
        List<Integer> oids = numbers(row, "ancestor_oids");
        List<String> schemas = CatalogText.texts(row, "ancestor_schemas");
        List<String> names = CatalogText.texts(row, "ancestor_names");
        return IntStream.range(0, oids.size())
                .mapToObj(i -> new TableVersion.Ancestor(oids.get(i), new TableName(schemas.get(i), names.get(i))))
                .toList();
    }

    private static List<TableShape.Attribute> attributes(ResultSet row, Relation.Identity identity)
            throws SQLException {
        List<Integer> identityKey = numbers(row, "identity");
        List<String> names = CatalogText.texts(row, "names");
        List<Integer> types = numbers(row, "types");
        List<Integer> modifiers = numbers(row, "modifiers");
        List<Integer> xids = numbers(row, "xids");
        Boolean[] notNulls = (Boolean[]) row.getArray("not_nulls").getArray();
        Boolean[] nondeterministic =
                (Boolean[]) row.getArray("nondeterministic").getArray();
        Boolean[] generated = (Boolean[]) row.getArray("generated").getArray();
        Boolean[] toastable = (Boolean[]) row.getArray("toastable").getArray();
        String[] presences = (String[]) row.getArray("presences").getArray();
        String[] missingKinds = (String[]) row.getArray("missing_kinds").getArray();
        List<String> missingValues = CatalogText.texts(row, "missing_values");
        List<TableShape.Attribute> attributes = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            boolean inIdentity = identity == Relation.Identity.FULL || identityKey.contains(i + 1);
            attributes.add(new TableShape.Attribute(
                    i + 1,
                    new Relation.Column(names.get(i), inIdentity, types.get(i), modifiers.get(i)),
                    TableShape.Presence.valueOf(presences[i]),
                    generated[i],
                    toastable[i],
                    notNulls[i],
                    nondeterministic[i],
                    xids.get(i),
                    oldRows(TableColumn.OldRows.Kind.valueOf(missingKinds[i]), missingValues.get(i))));
        }
        return attributes;
    }

    private static TableColumn.OldRows oldRows(TableColumn.OldRows.Kind kind, String value) {
        return switch (kind) {
            case NULL -> TableColumn.OldRows.NULL;
            case VALUE -> new TableColumn.OldRows(kind, value);
            case UNKNOWN -> TableColumn.OldRows.UNKNOWN;
        };
    }

    private static List<Integer> numbers(ResultSet row, String column) throws SQLException {
        return Arrays.stream((Long[]) row.getArray(column).getArray())
                .map(Long::intValue)
                .toList();
    }

    private PreparedStatement prepare(String query, Set<Integer> oids, List<ExcludedColumn> excluded)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(query);
        statement.setString(1, publication);
        statement.setString(2, Queries.array(oids));
        statement.setString(
                3, Queries.array(excluded.stream().map(ExcludedColumn::oid).toList()));
        statement.setString(
                4, Queries.array(excluded.stream().map(ExcludedColumn::number).toList()));
        return statement;
    }

    private TableShapeSql sql() throws SQLException {
        if (sql == null) {
            sql = new TableShapeSql(connection.getMetaData().getDatabaseMajorVersion());
        }
        return sql;
    }
}
