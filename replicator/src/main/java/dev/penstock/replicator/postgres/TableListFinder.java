package dev.penstock.replicator.postgres;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Reads the {@link TableList} of a database from its catalog. Stateless. */
public final class TableListFinder {

    /**
     * A table has the changes of its leaves: the table itself, or its partitions. So it is published if each leaf is,
     * under any name, and Postgres refuses updates of it if a leaf has no replica identity.
     */
    private static final String TABLES = """
            with listed as (
              select c.oid, n.nspname, c.relname, c.relkind, c.relpersistence, c.relreplident, c.reltuples, c.relispartition
              from pg_class c join pg_namespace n on n.oid = c.relnamespace
              where c.relkind in ('r', 'p') and c.relpersistence <> 't' and n.nspname not in ('pg_catalog', 'information_schema')
              order by c.relispartition, n.nspname <> 'public', n.nspname, c.relname
              limit ?
            ), sent as materialized (
              select coalesce(t.relid, c.oid) as oid
              from pg_publication_tables p
              join pg_namespace n on n.nspname = p.schemaname
              join pg_class c on c.relnamespace = n.oid and c.relname = p.tablename
              left join lateral pg_partition_tree(case when c.relkind = 'p' then c.oid end) t on true
              where p.pubname = ?
            ), leaves as materialized (
              select l.oid, bool_and(leaf.oid in (select oid from sent)) as published,
                bool_or(leaf.relkind = 'r' and leaf.relreplident <> 'f' and not exists (
                  select from pg_index i where i.indrelid = leaf.oid and i.indimmediate and i.indisvalid
                    and (leaf.relreplident = 'd' and i.indisprimary or leaf.relreplident = 'i' and i.indisreplident))) as keyless,
                sum(leaf.reltuples) filter (where leaf.reltuples >= 0) as tuples
              from listed l
              left join lateral pg_partition_tree(case when l.relkind = 'p' then l.oid end) t on t.isleaf
              join pg_class leaf on leaf.oid = coalesce(t.relid, l.oid)
              group by l.oid
            )
            select l.nspname, l.relname, e.published, l.relkind = 'p', pn.nspname, parent.relname,
              array(select cast(a.attname as text) from pg_index i
                cross join lateral unnest(i.indkey) with ordinality x(attnum, place)
                join pg_attribute a on a.attrelid = l.oid and a.attnum = x.attnum
                where i.indrelid = l.oid and x.place <= i.indnkeyatts
                  and case l.relreplident when 'i' then i.indisreplident else i.indisprimary end
                order by x.place),
              case l.relreplident when 'd' then 'default' when 'f' then 'full' when 'i' then 'index' else 'nothing' end,
              coalesce(cast(e.tuples as bigint), -1), l.relpersistence = 'u', e.keyless,
              columns.names, columns.types, columns.nullable
            from listed l
            join leaves e on e.oid = l.oid
            left join pg_inherits h on l.relispartition and h.inhrelid = l.oid
            left join pg_class parent on parent.oid = h.inhparent
            left join pg_namespace pn on pn.oid = parent.relnamespace
            cross join lateral (
              select coalesce(array_agg(cast(a.attname as text) order by a.attnum), '{}') as names,
                coalesce(array_agg(format_type(a.atttypid, a.atttypmod) order by a.attnum), '{}') as types,
                coalesce(array_agg(cast(not a.attnotnull as text) order by a.attnum), '{}') as nullable
              from pg_attribute a where a.attrelid = l.oid and a.attnum > 0 and not a.attisdropped) columns
            order by l.relispartition, l.nspname <> 'public', l.nspname, l.relname
            """;

    private TableListFinder() {}

    /** Blocks. */
    public static TableList find(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection());
                Statement session = admin.createStatement();
                PreparedStatement statement = admin.prepareStatement(TABLES)) {
            // The planner expects 1,000 rows of each function, and would compile the query for seconds.
            session.execute("SET jit = off");
            statement.setInt(1, TableList.MAX_TABLES + 1);
            statement.setString(2, settings.publication());
            List<TableList.Table> tables = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    tables.add(table(row));
                }
            }
            return new TableList(
                    settings.publication(),
                    TableFinder.publication(admin, settings.publication()).isPresent(),
                    tables.size() > TableList.MAX_TABLES,
                    tables.subList(0, Math.min(tables.size(), TableList.MAX_TABLES)));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "listing the tables");
        }
    }

    /** Reads the publication; empty if it does not exist. Blocks. */
    public static Optional<Publication> publication(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            return TableFinder.publication(admin, settings.publication());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up publication '" + settings.publication() + "'");
        }
    }

    private static TableList.Table table(ResultSet row) throws SQLException {
        List<String> names = FactFinder.texts(row, 12);
        List<String> types = FactFinder.texts(row, 13);
        List<String> nullable = FactFinder.texts(row, 14);
        return new TableList.Table(
                TableName.text(row.getString(1), row.getString(2)),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getString(5) == null
                        ? Optional.empty()
                        : Optional.of(TableName.text(row.getString(5), row.getString(6))),
                FactFinder.texts(row, 7),
                row.getString(8),
                row.getLong(9) < 0 ? OptionalLong.empty() : OptionalLong.of(row.getLong(9)),
                problem(row.getBoolean(10), row.getBoolean(11)),
                IntStream.range(0, names.size())
                        .mapToObj(i ->
                                new TableList.Column(names.get(i), types.get(i), Boolean.parseBoolean(nullable.get(i))))
                        .toList());
    }

    private static Optional<String> problem(boolean unlogged, boolean keyless) {
        if (unlogged) {
            return Optional.of("The table is unlogged, so its changes are not in the WAL.");
        }
        return keyless
                ? Optional.of(
                        "The table has no usable replica identity, so Postgres refuses its updates and deletes while it is"
                                + " published. Give it a primary key, or REPLICA IDENTITY FULL.")
                : Optional.empty();
    }
}
