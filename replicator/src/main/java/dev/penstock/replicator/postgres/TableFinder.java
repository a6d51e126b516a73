package dev.penstock.replicator.postgres;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the publication and its tables for the doctor. One thread. */
final class TableFinder {

    /** The placeholder is for {@link #LISTED_SCHEMAS}. */
    private static final String PUBLICATION = """
            select puballtables, pubinsert, pubupdate, pubdelete, pubtruncate, pubviaroot,
              coalesce(to_jsonb(p) ->> 'pubgencols', ''), {schemas}, listed.schemas, listed.tables, listed.restricted
            from pg_publication p cross join lateral (
              select array_agg(cast(n.nspname as text)) as schemas, array_agg(cast(c.relname as text)) as tables,
                bool_or(coalesce(to_jsonb(r) ->> 'prattrs', to_jsonb(r) ->> 'prqual') is not null) as restricted
              from pg_publication_rel r join pg_class c on c.oid = r.prrelid join pg_namespace n on n.oid = c.relnamespace
              where r.prpubid = p.oid) listed
            where pubname = ?
            """;

    private static final String LISTED_SCHEMAS = """
            array(select cast(n.nspname as text) from pg_publication_namespace s join pg_namespace n on n.oid = s.pnnspid
              where s.pnpubid = p.oid)""";

    /** The first version of Postgres that has {@code FOR TABLES IN SCHEMA}. */
    static final int PUBLISHES_SCHEMAS = 15;

    /**
     * One row for each published or requested table, and for each of its partitions. A partition is published if a
     * table above it is; a partitioned table, if all its partitions are. to_jsonb reads the columns of 15 and later
     * (column list, row filter); of the filter's expression only the numbers of its columns. From 18 on a whole row as
     * the identity includes generated columns.
     */
    private static final String TABLES = """
            with publication as (
              select oid, pubname, coalesce(to_jsonb(u) ->> 'pubgencols', '') = 's' as stored
              from pg_publication u where pubname = ?
            ), published as (
              select c.oid, to_jsonb(p) -> 'attnames' as columns
              from publication join pg_publication_tables p using (pubname)
              join pg_namespace n on n.nspname = p.schemaname
              join pg_class c on c.relnamespace = n.oid and c.relname = p.tablename
            ), chosen as (
              select oid from published
              union
              select c.oid
              from unnest(cast(? as text[]), cast(? as text[])) as t(s, r)
              join pg_namespace n on n.nspname = t.s
              join pg_class c on c.relnamespace = n.oid and c.relname = t.r
              where c.relkind not in ('i', 'I', 't', 'c')
            ), examined as (
              select oid from chosen
              union
              select l.relid from chosen join pg_class c on c.oid = chosen.oid and c.relkind = 'p'
                cross join lateral pg_partition_tree(c.oid) l where l.isleaf and l.relid <> c.oid
            )
            select n.nspname, c.relname, c.relkind, c.relpersistence = 'u', c.relreplident,
              k.names,
              exists (select from pg_attribute a where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
                and a.attlen = -1 and a.attstorage <> 'p' and a.attname <> all (k.names)),
              array(select cast(a.attname as text) from pg_attribute a where a.attrelid = c.oid and a.attnum > 0
                and not a.attisdropped and a.attgenerated <> '' order by a.attnum),
              array(select name from unnest(k.names) name
                where not case when p.columns is null then exists (
                    select from pg_attribute a where a.attrelid = c.oid and a.attname = name
                      and (a.attgenerated = '' or a.attgenerated = 's' and (select stored from publication)))
                  else jsonb_exists(p.columns, name) end),
              array(select distinct cast(a.attname as text)
                from publication u join pg_publication_rel r on r.prpubid = u.oid and r.prrelid = c.oid
                cross join lateral regexp_matches(to_jsonb(r) ->> 'prqual', ':varattno (\\d+)', 'g') m
                join pg_attribute a on a.attrelid = c.oid and a.attnum = cast(m[1] as int)
                where a.attname <> all (k.names)),
              c.relkind = 'r' and exists (select from pg_inherits where inhparent = c.oid),
              row_security_active(c.oid), has_schema_privilege(n.oid, 'usage'),
              has_table_privilege(c.oid, 'select') or not exists (
                select from pg_attribute a where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
                  and case when p.columns is null then a.attgenerated = '' else jsonb_exists(p.columns, a.attname) end
                  and not has_column_privilege(c.oid, a.attnum, 'select')),
              pg_has_role(c.relowner, 'usage'),
              p.oid is not null
              or exists (select from pg_partition_ancestors(c.oid) a join published on published.oid = a.relid)
              or c.relkind = 'p' and (
                select coalesce(bool_and(published.oid is not null), false)
                from pg_partition_tree(c.oid) l left join published on published.oid = l.relid where l.isleaf),
              array(select quote_ident(s.nspname) || '.' || quote_ident(leaf.relname)
                from pg_partition_tree(c.oid) l join pg_class leaf on leaf.oid = l.relid
                join pg_namespace s on s.oid = leaf.relnamespace
                where c.relkind = 'p' and c.relreplident = 'f' and l.isleaf and leaf.relreplident <> 'f' order by 1)
            from examined
            join pg_class c on c.oid = examined.oid
            join pg_namespace n on n.oid = c.relnamespace
            left join published p on p.oid = c.oid
            cross join lateral (
              select case when c.relreplident = 'f' then array(
                select cast(a.attname as text) from pg_attribute a
                where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
                  and (a.attgenerated = '' or cast(current_setting('server_version_num') as int) >= 180000)
                order by a.attnum)
              else array(
                select cast(a.attname as text)
                from pg_index i
                cross join lateral unnest(i.indkey) with ordinality x(attnum, place)
                join pg_attribute a on a.attrelid = c.oid and a.attnum = x.attnum
                where i.indrelid = c.oid and i.indimmediate and i.indisvalid and x.place <= i.indnkeyatts
                  and (c.relreplident = 'd' and i.indisprimary or c.relreplident = 'i' and i.indisreplident)
                order by x.place) end as names) k
            order by 1, 2
            """;

    private TableFinder() {}

    static Optional<Publication> publication(Connection connection, String name) throws SQLException {
        boolean hasSchemas = connection.getMetaData().getDatabaseMajorVersion() >= PUBLISHES_SCHEMAS;
        try (PreparedStatement statement =
                connection.prepareStatement(PUBLICATION.replace("{schemas}", hasSchemas ? LISTED_SCHEMAS : "null"))) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                List<String> schemas = FactFinder.texts(row, 9);
                List<String> tables = FactFinder.texts(row, 10);
                return Optional.of(new Publication(
                        row.getBoolean(1),
                        row.getBoolean(2),
                        row.getBoolean(3),
                        row.getBoolean(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        row.getString(7),
                        FactFinder.texts(row, 8),
                        IntStream.range(0, tables.size())
                                .mapToObj(i -> new TableName(schemas.get(i), tables.get(i)))
                                .collect(Collectors.toUnmodifiableSet()),
                        row.getBoolean(11)));
            }
        }
    }

    static List<Table> tables(Connection connection, String publication, List<String> wanted) throws SQLException {
        List<Table> tables = new ArrayList<>();
        List<TableName> names = wanted.stream().map(TableName::parse).toList();
        try (PreparedStatement statement = connection.prepareStatement(TABLES)) {
            statement.setString(1, publication);
            statement.setArray(
                    2, array(connection, names.stream().map(TableName::schema).toList()));
            statement.setArray(
                    3, array(connection, names.stream().map(TableName::table).toList()));
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    tables.add(table(row));
                }
            }
        }
        return tables;
    }

    /** Tables whose UPDATEs and DELETEs Postgres refuses as soon as they are published. */
    static List<String> broken(Connection connection, String publication, List<String> wanted) throws SQLException {
        return tables(connection, publication, wanted).stream()
                .filter(table -> !table.mayBePublished())
                .map(Table::name)
                .toList();
    }

    private static java.sql.Array array(Connection connection, List<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.toArray());
    }

    private static Table table(ResultSet row) throws SQLException {
        return new Table(
                TableName.text(row.getString(1), row.getString(2)),
                row.getString(3).charAt(0),
                row.getBoolean(4),
                row.getString(5).charAt(0),
                FactFinder.texts(row, 6),
                row.getBoolean(7),
                FactFinder.texts(row, 8),
                FactFinder.texts(row, 9),
                FactFinder.texts(row, 10),
                row.getBoolean(11),
                row.getBoolean(12),
                row.getBoolean(13),
                row.getBoolean(14),
                row.getBoolean(15),
                row.getBoolean(16),
                FactFinder.texts(row, 17));
    }
}
