package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.CatalogTable.Collation;
import dev.penstock.replicator.feed.CatalogTable.Column;
import dev.penstock.replicator.feed.CatalogTable.Kind;
import dev.penstock.replicator.feed.CatalogTable.Presence;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the tables of one name, with the types of their columns, from the catalog. Stateless. */
public final class CatalogTableFinder {

    /** A database with a schema for each tenant may have thousands; a few are enough to see that a name is ambiguous. */
    private static final String TABLES = """
            select n.nspname, cast(c.oid as bigint),
              case when c.relkind not in ('r', 'p') or c.relpersistence <> 'p' then 'NOT_LOGGED'
                when c.relkind = 'p' then 'PARTITIONED' else 'TABLE' end,
              p.tablename is not null
            from pg_catalog.pg_class c
            join pg_catalog.pg_namespace n on n.oid = c.relnamespace
            left join pg_catalog.pg_publication_tables p
              on p.pubname = ? and p.schemaname = n.nspname and p.tablename = c.relname
            where c.relname = ? and ? in ('', cast(n.nspname as text)) and c.relkind in ('r', 'p', 'v', 'm', 'f')
              and c.relpersistence <> 't' and n.nspname not in ('pg_catalog', 'information_schema')
            order by n.nspname <> 'public', p.tablename is null, n.nspname
            limit 8
            """;

    /** The provider of a database's collation has a column only from Postgres 15 on. */
    private static final String COLUMNS = """
            select a.attname, base.typname, base.in_array,
              array(select cast(enumlabel as text) from pg_catalog.pg_enum where enumtypid = base.oid order by enumsortorder),
              a.attnum,
              case when not coalesce(o.collisdeterministic, true) then 'NONDETERMINISTIC'
                when rule.provider = 'b' then 'CODE_POINTS'
                when rule.provider <> 'c' then 'LANGUAGE'
                when rule.ctype in ('C', 'POSIX') and rule.ordering in ('C', 'POSIX') then 'C'
                when rule.ordering ~* '^(C|POSIX|C[.]utf-?8)$' then 'CODE_POINTS'
                else 'LANGUAGE' end,
              pg_catalog.scale(cast(cast(0 as money) as numeric))
            from pg_catalog.pg_class c
            join pg_catalog.pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
            join pg_catalog.pg_database d on d.datname = pg_catalog.current_database()
            left join pg_catalog.pg_collation o on o.oid = a.attcollation and o.collprovider <> 'd'
            cross join lateral (select
              coalesce(cast(o.collprovider as text), pg_catalog.to_jsonb(d) ->> 'datlocprovider', 'c') as provider,
              coalesce(cast(o.collcollate as text), cast(d.datcollate as text)) as ordering,
              coalesce(cast(o.collctype as text), cast(d.datctype as text)) as ctype) rule
            cross join lateral (
              with recursive step(oid, in_array, depth) as (
                select a.atttypid, false, 0
                union all
                select case when t.typtype = 'd' then t.typbasetype else t.typelem end, in_array or t.typtype <> 'd', depth + 1
                from step join pg_catalog.pg_type t on t.oid = step.oid
                where t.typtype = 'd' or t.typcategory = 'A')
              select t.oid, t.typname, in_array
              from step join pg_catalog.pg_type t on t.oid = step.oid
              order by depth desc limit 1) base
            where c.oid = cast(? as oid)
            order by a.attnum
            """;

    private CatalogTableFinder() {}

    /**
     * Returns at most eight tables: first the one in the schema public, then the published ones. Blocks.
     *
     * @param schema empty = any
     */
    public static List<CatalogTable> find(PgSettings settings, String schema, String table) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings);
                PreparedStatement statement = admin.prepareStatement(TABLES)) {
            statement.setString(1, settings.publication());
            statement.setString(2, table);
            statement.setString(3, schema);
            PgTableShapes shapes = new PgTableShapes(admin, settings.publication());
            List<CatalogTable> tables = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    tables.add(new CatalogTable(
                            new TableName(row.getString(1), table),
                            Kind.valueOf(row.getString(3)),
                            row.getBoolean(4),
                            columns(admin, shapes, row.getLong(2))));
                }
            }
            return tables;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of a table");
        }
    }

    private static List<Column> columns(Connection admin, PgTableShapes shapes, long oid) throws SQLException {
        TableShape shape =
                shapes.describe(Set.of((int) oid), List.of()).tables().get((int) oid);
        try (PreparedStatement statement = admin.prepareStatement(COLUMNS)) {
            statement.setLong(1, oid);
            List<Column> columns = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    columns.add(new Column(
                            row.getString(1),
                            row.getString(2),
                            row.getBoolean(3),
                            FactFinder.texts(row, 4),
                            presence(shape, row.getInt(5)),
                            Collation.valueOf(row.getString(6)),
                            row.getInt(7)));
                }
            }
            return columns;
        }
    }

    /** A view has no shape. Deletes of a partitioned table have what the replica identity of the partition has. */
    private static Presence presence(@Nullable TableShape table, int number) {
        if (table == null || number > table.attributes().size()) {
            return Presence.NOT_IN_DELETES;
        }
        TableShape.Attribute attribute = table.attributes().get(number - 1);
        return switch (attribute.presence()) {
            case PUBLISHED ->
                attribute.column().identity() || table.key().partitioned()
                        ? Presence.ALL_EVENTS
                        : Presence.NOT_IN_DELETES;
            case GENERATED -> Presence.GENERATED;
            case NOT_LISTED, DROPPED -> Presence.NOT_LISTED;
        };
    }
}
