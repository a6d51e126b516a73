package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.render.JsonForm;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads which columns the events of published tables have. Stateless. */
public final class ColumnFinder {

    /** Before 15 the view has no columns, and all but generated ones are published. */
    private static final String COLUMNS = """
            select p.schemaname, p.tablename, a.attname, cast(a.atttypid as bigint), a.attnotnull, a.attndims, coalesce(k.has, false),
                   a.attstorage in ('x', 'e') and not coalesce(k.has, false)
                   and (c.relkind = 'p' or (c.reltoastrelid <> 0 and c.relreplident <> 'f'))
            from pg_catalog.pg_publication_tables p
            join pg_catalog.pg_namespace n on n.nspname = p.schemaname
            join pg_catalog.pg_class c on c.relnamespace = n.oid and c.relname = p.tablename
            join pg_catalog.pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
            cross join lateral (select pg_catalog.to_jsonb(p) -> 'attnames' as names) published
            left join lateral (select a.attnum = any ((cast(i.indkey as smallint[]))[0:i.indnkeyatts - 1]) as has
                                   from pg_catalog.pg_index i
                                  where i.indrelid = c.oid and (i.indisprimary or i.indisreplident)
                                  order by i.indisprimary desc limit 1) k on true
             where p.pubname = ?
              and case when names is null then a.attgenerated = '' else pg_catalog.jsonb_exists(names, cast(a.attname as text)) end
            order by 1, 2, a.attnum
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

    private record Found(
            String table,
            String name,
            int type,
            boolean nullable,
            int dimensions,
            boolean isKey,
            boolean mayBeUnchanged) {}

    /** Columns by table, in their order; empty if the publication has no tables or does not exist. Blocks. */
    public static Map<String, List<Column>> find(PgSettings settings, NumberForms forms) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings)) {
            List<Found> found = columns(admin, settings.publication());
            Map<Integer, TypeDefinition> types = new PgCatalog(settings, admin)
                    .types(found.stream().map(Found::type).distinct().toList());
            Map<Integer, List<String>> enums = enums(admin);
            Map<String, List<Column>> tables = new LinkedHashMap<>();
            for (Found column : found) {
                tables.computeIfAbsent(column.table(), table -> new ArrayList<>())
                        .add(new Column(
                                column.name(),
                                column.nullable(),
                                JsonForm.of(column.type(), types, enums, forms),
                                column.dimensions(),
                                column.isKey(),
                                column.mayBeUnchanged()));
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

    private static List<Found> columns(Connection admin, String publication) throws SQLException {
        List<Found> found = new ArrayList<>();
        try (PreparedStatement statement = admin.prepareStatement(COLUMNS)) {
            statement.setString(1, publication);
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    found.add(new Found(
                            TableName.text(row.getString(1), row.getString(2)),
                            row.getString(3),
                            (int) row.getLong(4),
                            !row.getBoolean(5),
                            row.getInt(6),
                            row.getBoolean(7),
                            row.getBoolean(8)));
                }
            }
        }
        return found;
    }
}
