package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState.Values;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds columns whose values need care. Stateless. */
final class ValueFinder {

    /**
     * Two arrays of columns of the published and requested tables. Values of the listed types, and of such arrays, can be
     * equal with different texts; ComparedValues handles all other such types. A role sees the statistics of columns that it
     * may read, once their table was analyzed. Only CASE keeps Postgres from reading the statistics of other types as numbers.
     */
    private static final String COLUMNS = """
            with chosen as (
              select c.oid, n.nspname, c.relname
              from pg_class c join pg_namespace n on n.oid = c.relnamespace
              where c.oid = any (cast(? as oid[]))
            ), typed as (
              select chosen.*, a.attname, a.attnum, a.attcollation, a.atttypid,
                case when t.typbasetype <> 0 then t.typbasetype else t.oid end as base
              from chosen join pg_attribute a on a.attrelid = chosen.oid and a.attnum > 0 and not a.attisdropped
              join pg_type t on t.oid = a.atttypid
            )
            select
              array(select nspname || '.' || relname || '.' || attname from typed join pg_type t on t.oid = base
                where concat(typed.oid, '.', attname) in (select unnest(cast(? as text[])))
                  and (t.typname in ('_float4', '_float8', '_bpchar', '_citext', '_interval', '_jsonb')
                    or exists (select from pg_collation l where l.oid = attcollation and not l.collisdeterministic))
                order by 1),
              array(select nspname || '.' || relname || '.' || typed.attname from typed
                join pg_stats s on s.schemaname = nspname and s.tablename = relname and s.attname = typed.attname
                where case when typed.base = 20 then exists (
                  select from unnest(cast(cast(s.histogram_bounds as text) as text[])
                    || cast(cast(s.most_common_vals as text) as text[])) v
                  where abs(cast(v as numeric)) > 9007199254740991) end
                group by 1 order by 1)
            """;

    private ValueFinder() {}

    static Values values(Connection connection, String publication, List<String> wanted) throws SQLException {
        PgTableShapes shapes = new PgTableShapes(connection, publication);
        Set<Integer> named = shapes.oids(wanted.stream().map(TableName::parse).toList());
        List<TableShape> tables = shapes.published(named).tables().values().stream()
                .filter(table -> table.published() || named.contains(table.oid()))
                .toList();
        String[] keys = tables.stream()
                .flatMap(table -> Stream.concat(table.keyColumns().stream(), table.identityIndex().stream())
                        .map(column -> Integer.toUnsignedString(table.oid()) + "." + column))
                .toArray(String[]::new);
        return Queries.list(
                        connection,
                        COLUMNS,
                        row -> new Values(Queries.texts(row, 1), Queries.texts(row, 2)),
                        Queries.array(tables.stream().map(TableShape::oid).toList()),
                        keys)
                .get(0);
    }
}
