package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the shapes of tables from the catalog, for which a role needs no privilege. One thread. */
final class PgTableShapes {

    private final Connection connection;
    private final String publication;
    private final PgColumnTypes types;
    private @Nullable TableShapeSql sql;
    private String lastSnapshot = "";
    private String lastDigest = "";

    PgTableShapes(Connection connection, String publication) {
        this.connection = connection;
        this.publication = publication;
        this.types = new PgColumnTypes(connection);
    }

    CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) throws SQLException {
        return read(sql().asked, oids, announced);
    }

    Optional<CatalogView> published(Set<Integer> others, boolean onlyIfAltered) throws SQLException {
        return wasAltered() || !onlyIfAltered
                ? Optional.of(read(sql().publishedOrAsked, others, List.of()))
                : Optional.empty();
    }

    /** In an idle database this costs next to nothing, because no transaction has ended. */
    private boolean wasAltered() throws SQLException {
        String snapshot = text(connection.prepareStatement("select cast(pg_current_snapshot() as text)"));
        String digest = snapshot.equals(lastSnapshot) ? lastDigest : text(prepare(sql().digest, Set.of()));
        boolean altered = !digest.equals(lastDigest);
        lastSnapshot = snapshot;
        lastDigest = digest;
        return altered;
    }

    private static String text(PreparedStatement statement) throws SQLException {
        try (statement;
                ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getString(1);
        }
    }

    private CatalogView read(String query, Set<Integer> oids, List<Relation.Column> announced) throws SQLException {
        try (PreparedStatement statement = prepare(query, oids);
                ResultSet row = statement.executeQuery()) {
            row.next();
            Snapshot snapshot = Snapshot.parse(row.getString("snapshot"));
            Lsn walEnd = Lsn.parse(row.getString("wal_end"));
            long micros = row.getLong("micros");
            int database = (int) row.getLong("database");
            Map<Integer, TableShape> tables = new TreeMap<>();
            do {
                if (row.getObject("oid") != null) {
                    TableShape table = table(row);
                    tables.put(table.oid(), table);
                }
            } while (row.next());
            Stream<Relation.Column> columns =
                    tables.values().stream().flatMap(table -> table.relation().columns().stream());
            return new CatalogView(
                    snapshot, walEnd, micros, database, tables, types.of(Stream.concat(announced.stream(), columns)));
        }
    }

    private static TableShape table(ResultSet row) throws SQLException {
        Relation.Identity identity =
                TableLookup.identity(row.getString("relreplident").charAt(0));
        List<TableShape.Attribute> attributes = row.getArray("names") == null ? List.of() : attributes(row, identity);
        List<String> key = numbers(row, "primary_key").stream()
                .map(number -> attributes.get(number - 1).column().name())
                .toList();
        return new TableShape(
                (int) row.getLong("oid"),
                new TableName(CatalogText.text(row, "schema"), CatalogText.text(row, "name")),
                row.getBoolean("published"),
                row.getBoolean("has_list"),
                row.getArray("ancestor_oids") == null ? List.of() : ancestors(row),
                identity,
                new SourceSession.KeyFacts(key, row.getBoolean("is_deferrable"), row.getBoolean("partitioned")),
                row.getLong("files"),
                partitions(row),
                attributes);
    }

    private static List<TableShape.Partition> partitions(ResultSet row) throws SQLException {
        Set<Integer> attached = Set.copyOf(numbers(row, "attached"));
        List<Integer> oids = numbers(row, "partitions");
        Long[] xids = (Long[]) row.getArray("new_file_xids").getArray();
        List<TableShape.Partition> partitions = new ArrayList<>();
        for (int i = 0; i < oids.size(); i++) {
            boolean isLeaf = xids[i] != null;
            partitions.add(new TableShape.Partition(
                    oids.get(i), attached.contains(oids.get(i)), isLeaf, isLeaf ? xids[i].intValue() : 0));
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
                    notNulls[i],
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

    private PreparedStatement prepare(String query, Set<Integer> oids) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(query);
        statement.setString(1, publication);
        statement.setString(2, PgCatalog.array(oids));
        return statement;
    }

    private TableShapeSql sql() throws SQLException {
        if (sql == null) {
            sql = new TableShapeSql(connection.getMetaData().getDatabaseMajorVersion());
        }
        return sql;
    }
}
