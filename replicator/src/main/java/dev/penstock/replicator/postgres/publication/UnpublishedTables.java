package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the relations that a filter may name although they have no events. It locks none of them. Stateless. */
final class UnpublishedTables {
    private static final String RELATIONS = """
            with sent as (select cast(unnest(cast(? as bigint[])) as oid) as oid)
            select n.nspname, c.relname, rn.nspname, root.relname, case
                when c.relkind not in ('r', 'p') then 'NO_TABLE'
                when c.relpersistence = 'u' then 'UNLOGGED'
                when c.relispartition and exists (
                  select from pg_partition_ancestors(c.oid) a where cast(a.relid as oid) in (select oid from sent))
                  then 'BY_ROOT'
                when c.relkind = 'p' and c.oid in (
                  select cast(a.relid as oid) from sent cross join lateral pg_partition_ancestors(sent.oid) a)
                  then 'BY_PARTITIONS'
                else 'TABLE' end
            from pg_class c
            join pg_namespace n on n.oid = c.relnamespace
            left join pg_class root on root.oid = case when c.relispartition then cast(pg_partition_root(c.oid) as oid) end
            left join pg_namespace rn on rn.oid = root.relnamespace
            where c.relkind in ('r', 'p', 'v', 'm', 'f') and n.nspname !~ '^pg_' and n.nspname <> 'information_schema'
              and c.oid not in (select oid from sent)
            """;

    /** The limit keeps the query cheap in a database with a great many tables of which few are published. */
    private static final String SOME = RELATIONS + "limit 5000";

    private static final String MATCHING = RELATIONS + """
            and c.relkind in ('r', 'p') and c.relpersistence = 'p' and exists (
              select from unnest(cast(? as text[]), cast(? as text[])) as t(s, r) where n.nspname like t.s and c.relname like t.r)
            """;

    /**
     * Changes with the relations and their identities; the digest of the published tables has the schemas and partitions. It uses values and
     * not {@code xmin}, because jobs refresh views and truncate unlogged tables all day.
     */
    static final String DIGEST = """
            select concat(count(*), ':', sum(hashtext(cast(
                row(c.oid, c.relname, c.relnamespace, c.relkind, c.relpersistence, c.relispartition, c.relreplident,
                    exists (select %s), c.relnatts) as text))))
            from pg_class c where c.relkind in ('r', 'p', 'v', 'm', 'f') and c.relpersistence <> 't' and c.oid >= 16384
            """.formatted(TableShapeSql.FROM_IDENTITY_INDEX);

    private UnpublishedTables() {}

    /** @param published oids of the published tables */
    static Map<String, Unpublished> read(Connection admin, Collection<Long> published) throws SQLException {
        return query(admin, SOME, (Object) published.toArray(Long[]::new));
    }

    /** Reads all tables that these patterns select, unless they are unlogged. */
    static Map<String, Unpublished> matching(Connection admin, Collection<Long> published, List<TablePattern> patterns)
            throws SQLException {
        if (patterns.isEmpty()) {
            return Map.of();
        }
        return query(
                admin,
                MATCHING,
                published.toArray(Long[]::new),
                patterns.stream().map(TablePattern::schemaLike).toArray(String[]::new),
                patterns.stream().map(TablePattern::tableLike).toArray(String[]::new));
    }

    private static Map<String, Unpublished> query(Connection admin, String sql, Object... parameters)
            throws SQLException {
        return Queries.list(admin, sql, UnpublishedTables::entry, parameters).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first));
    }

    private static Map.Entry<String, Unpublished> entry(ResultSet row) throws SQLException {
        String root = row.getString(4) == null ? "" : TableName.text(row.getString(3), row.getString(4));
        return Map.entry(
                TableName.text(row.getString(1), row.getString(2)),
                new Unpublished(Kind.valueOf(row.getString(5)), root));
    }
}
