package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState.Values;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.IdentityRules;
import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.rows.ValueTrials;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds columns whose values need care. Stateless. */
final class ValueFinder {

    /**
     * The bigint columns with large values. A role sees the statistics of columns that it
     * may read, once their table was analyzed. Only CASE keeps Postgres from reading the statistics of other types as numbers.
     */
    private static final String COLUMNS = """
            with chosen as (
              select c.oid, n.nspname, c.relname
              from pg_class c join pg_namespace n on n.oid = c.relnamespace
              where c.oid = any (cast(? as oid[]))
            ), typed as (
              select chosen.*, a.attname,
                case when t.typbasetype <> 0 then t.typbasetype else t.oid end as base
              from chosen join pg_attribute a on a.attrelid = chosen.oid and a.attnum > 0 and not a.attisdropped
              join pg_type t on t.oid = a.atttypid
            )
            select
              array(select nspname || '.' || relname || '.' || typed.attname from typed
                join pg_stats s on s.schemaname = nspname and s.tablename = relname and s.attname = typed.attname
                where case when typed.base = 20 then exists (
                  select from unnest(cast(cast(s.histogram_bounds as text) as text[])
                    || cast(cast(s.most_common_vals as text) as text[])) v
                  where abs(cast(v as numeric)) > 9007199254740991) end
                group by 1 order by 1)
            """;

    private ValueFinder() {}

    static Values values(Connection connection, PgSettings settings, List<String> wanted)
            throws SQLException, SourceFault {
        PgTableShapes shapes = new PgTableShapes(connection, settings);
        Set<Integer> named = shapes.oids(wanted.stream().map(TableName::parse).toList());
        CatalogView view = shapes.withPartitions(shapes.published(named));
        List<TableShape> tables = view.tables().values().stream()
                .filter(table -> table.published() || named.contains(table.oid()))
                .toList();
        List<String> keys = tables.stream()
                .flatMap(table -> leftOutOfOrder(table, view))
                .sorted()
                .toList();
        Map<String, String> unreadable = new ValueTrials(settings, connection).failures(view, tables, true);
        return Queries.list(
                        connection,
                        COLUMNS,
                        row -> new Values(keys, Queries.texts(row, 1), unreadable),
                        Queries.array(tables.stream().map(TableShape::oid).toList()))
                .get(0);
    }

    private static Stream<String> leftOutOfOrder(TableShape table, CatalogView view) {
        RowIdentity identity = IdentityRules.identity(table.relation(), table.keyColumns(), table.partitionIdentity());
        List<TableShape.Attribute> columns = table.publishedAttributes().stream()
                .filter(one -> identity.columns().contains(one.name()))
                .toList();
        Function<TableShape.Attribute, KeySpelling> spelling = one -> view.typeOf(one.column())
                .map(type -> KeySpelling.of(type, one.nondeterministic()))
                .orElse(KeySpelling.ONE);
        // Many whole rows have such a column, which slows a group down only if no other one tells them apart.
        boolean hasNoOther = columns.stream().map(spelling).noneMatch(KeySpelling.ONE::equals);
        return columns.stream()
                .filter(one -> table.keyColumns().isEmpty() ? hasNoOther : spelling.apply(one) == KeySpelling.SEVERAL)
                .map(one -> table.name().text() + "." + one.name());
    }
}
