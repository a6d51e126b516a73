package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.catalog.PgCatalog;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.render.JsonForm;
import dev.penstock.replicator.render.NumberForms;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Reads which columns the events of published tables have. Stateless. */
public final class ColumnFinder {

    /** For each attribute of a table its declared dimensions. */
    private static final String STORAGE = """
            select cast(c.oid as bigint), array_agg(cast(a.attndims as int) order by a.attnum)
            from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0
            join pg_namespace n on n.oid = c.relnamespace
            where c.oid = any (cast(? as oid[]))
            group by c.oid, n.nspname, c.relname order by n.nspname, c.relname
            """;

    private static final String LABELS =
            "select cast(enumtypid as bigint), enumlabel from pg_catalog.pg_enum order by enumtypid, enumsortorder";

    private ColumnFinder() {}

    /**
     * A published column.
     *
     * @param dimensions with which an array was declared. Postgres does not enforce them
     * @param mayBeUnchanged whether an update can lack it, because Postgres does not send a large value again
     */
    public record Column(
            String name, boolean nullable, JsonForm form, int dimensions, boolean isKey, boolean mayBeUnchanged) {

        /** Makes a column outside the key that every update has. */
        public Column(String name, boolean nullable, JsonForm form) {
            this(name, nullable, form, 0, false, false);
        }
    }

    /** Columns by table, in their order; empty if the publication has no tables or does not exist. Blocks. */
    public static Map<String, List<Column>> find(PgSettings settings, NumberForms forms) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings);
                PreparedStatement storage = admin.prepareStatement(STORAGE)) {
            Map<Integer, TableShape> shapes = new PgTableShapes(admin, settings)
                    .published(Set.of()).published().stream()
                            .collect(Collectors.toMap(TableShape::oid, table -> table));
            Map<Integer, TypeDefinition> types = new PgCatalog(settings, admin)
                    .types(shapes.values().stream()
                            .flatMap(table -> table.relation().columns().stream())
                            .map(Relation.Column::type)
                            .distinct()
                            .toList());
            Map<Integer, List<String>> enums = enums(admin);
            Map<String, List<Column>> tables = new LinkedHashMap<>();
            storage.setString(1, Queries.array(shapes.keySet()));
            try (ResultSet row = storage.executeQuery()) {
                while (row.next()) {
                    TableShape table = Objects.requireNonNull(shapes.get((int) row.getLong(1)));
                    tables.put(
                            table.name().text(), columns(table, row, type -> JsonForm.of(type, types, enums, forms)));
                }
            }
            return tables;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of publication '" + settings.publication() + "'");
        }
    }

    private static Map<Integer, List<String>> enums(Connection admin) throws SQLException {
        Map<Integer, List<String>> enums = new LinkedHashMap<>();
        try (PreparedStatement statement = admin.prepareStatement(LABELS);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                enums.computeIfAbsent((int) row.getLong(1), type -> new ArrayList<>())
                        .add(row.getString(2));
            }
        }
        return enums;
    }

    private static List<Column> columns(TableShape table, ResultSet storage, IntFunction<JsonForm> forms)
            throws SQLException {
        Integer[] dimensions = (Integer[]) storage.getArray(2).getArray();
        boolean hasOldRow =
                table.identity() == Relation.Identity.FULL && !table.key().partitioned();
        return table.publishedAttributes().stream()
                .map(one -> new Column(
                        one.column().name(),
                        !one.notNull(),
                        forms.apply(one.column().type()),
                        dimensions[one.number() - 1],
                        table.isKey(one),
                        one.toastable() && !table.isKey(one) && !hasOldRow))
                .toList();
    }
}
