package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.replicator.feed.RelatedTable.Column;
import dev.penstock.replicator.feed.RelatedTable.ForeignKey;
import dev.penstock.replicator.feed.RelatedTable.Index;
import dev.penstock.replicator.feed.RelatedTable.Leaf;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads single tables with their foreign keys, indexes and partitions from the catalog. It blocks, and serves one thread. */
public final class RelatedTableFinder implements AutoCloseable {
    private static final String INDEX_COLUMNS = names("i.indrelid", "(cast(i.indkey as int2[]))[0:i.indnkeyatts - 1]");

    private static final String TABLE = """
            select cast(c.oid as bigint),
                   case when c.relkind not in ('r', 'p') or c.relpersistence <> 'p' then 'NOT_LOGGED'
                        when c.relkind = 'p' then 'PARTITIONED' else 'TABLE' end,
                   coalesce((select %s from pg_index i where i.indrelid = c.oid and (i.indisprimary or i.indisreplident)
                             order by i.indisprimary desc limit 1), '{}'),
                   has_schema_privilege(n.oid, 'USAGE'), row_security_active(c.oid)
            from pg_class c join pg_namespace n on n.oid = c.relnamespace
            where n.nspname = cast(? as text) and c.relname = cast(? as text) and c.relkind in ('r', 'p', 'v', 'm', 'f')
              and n.nspname not in ('pg_catalog', 'information_schema')
            """.formatted(INDEX_COLUMNS);

    private static final String COLUMNS = """
            select attname, not attnotnull, has_column_privilege(attrelid, attnum, 'SELECT')
            from pg_attribute where attrelid = cast(? as oid) and attnum > 0 and not attisdropped order by attnum
            """;

    /** The table and its partitions. */
    private static final String FAMILY = """
            with top(oid) as (select cast(? as oid)),
                 family(oid) as (select oid from top union select cast(relid as oid) from top, pg_partition_tree(top.oid))
            """;

    private static final String INDEXES = FAMILY + """
            select cast(i.indrelid as bigint), %s, i.indisunique
            from family join pg_index i on i.indrelid = family.oid where i.indisvalid and i.indpred is null
            """.formatted(INDEX_COLUMNS);

    private static final String LEAVES = FAMILY + """
            select cast(c.oid as bigint), n.nspname, c.relname,
                   array(select format('%%I.%%I', s.nspname, p.relname) from pg_partition_ancestors(c.oid) up
                         join pg_class p on p.oid = up.relid join pg_namespace s on s.oid = p.relnamespace where p.oid <> c.oid),
                   case when c.relreplident = 'f'
                        then array(select cast(attname as text) from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped)
                        else coalesce((select %s from pg_index i where i.indrelid = c.oid and i.indimmediate
                                       and (c.relreplident = 'd' and i.indisprimary or c.relreplident = 'i' and i.indisreplident)), '{}') end
            from family join pg_class c on c.oid = family.oid join pg_namespace n on n.oid = c.relnamespace
            where c.relkind <> 'p' order by 2, 3
            """.formatted(INDEX_COLUMNS);

    /** A partition counts as its partitioned table, because many schemas declare a foreign key on each partition alone. */
    private static final String FOREIGN_KEYS =
            FAMILY + """
            select distinct cs.nspname, c.relname, %s, ps.nspname, p.relname, %s
            from top cross join pg_constraint f
            join pg_class c on c.oid = case when f.conrelid in (table family) then top.oid
                                            else coalesce(cast(pg_partition_root(f.conrelid) as oid), f.conrelid) end
            join pg_class p on p.oid = case when f.confrelid in (table family) then top.oid
                                            else coalesce(cast(pg_partition_root(f.confrelid) as oid), f.confrelid) end
            join pg_namespace cs on cs.oid = c.relnamespace
            join pg_namespace ps on ps.oid = p.relnamespace
            where f.contype = 'f' and (f.conrelid in (table family) or f.confrelid in (table family))
            order by 1, 2, 3, 4, 5, 6
            """.formatted(names("f.conrelid", "f.conkey"), names("f.confrelid", "f.confkey"));

    private static final String PUBLICATION = """
            select puballtables,
                   array_remove(array[case when not pubinsert then 'insert' end, case when not pubupdate then 'update' end,
                                      case when not pubdelete then 'delete' end, case when not pubtruncate then 'truncate' end], null)
            from pg_publication where pubname = ?
            """;

    private interface RowMapper<T> {
        T of(ResultSet row) throws SQLException;
    }

    private final PgSettings settings;
    private final Connection admin;

    public RelatedTableFinder(PgSettings settings) throws SourceFault {
        this.settings = settings;
        this.admin = PgConnections.admin(settings);
    }

    /** Returns the SQL for the names of the columns with these numbers, in their order. */
    private static String names(String table, String numbers) {
        return "array(select coalesce(cast(a.attname as text), '') from unnest(" + numbers
                + ") with ordinality k(number, place)" + " left join pg_attribute a on a.attrelid = " + table
                + " and a.attnum = k.number order by k.place)";
    }

    public Optional<RelatedTable> find(TableName name) throws SourceFault {
        try {
            return query(TABLE, row -> table(name, row), name.schema(), name.table()).stream()
                    .findFirst();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the foreign keys of a table");
        }
    }

    /** Returns the publication, without the tables that it lacks. */
    public PublicationFacts publication() throws SourceFault {
        String name = settings.publication();
        try {
            Map<String, PublicationFacts.Table> tables =
                    PublishedTables.read(admin, name).facts();
            return query(
                            PUBLICATION,
                            row -> new PublicationFacts(
                                    name, row.getBoolean(1), FactFinder.texts(row, 2), tables, Map.of()),
                            name)
                    .stream()
                    .findFirst()
                    .orElseGet(() -> new PublicationFacts(name, false, List.of(), Map.of(), Map.of()));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up publication '" + name + "'");
        }
    }

    private RelatedTable table(TableName name, ResultSet table) throws SQLException {
        long oid = table.getLong(1);
        Map<Long, List<Index>> indexes = query(
                        INDEXES,
                        row -> Map.entry(row.getLong(1), new Index(FactFinder.texts(row, 2), row.getBoolean(3))),
                        oid)
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return new RelatedTable(
                name,
                CatalogTable.Kind.valueOf(table.getString(2)),
                query(COLUMNS, row -> new Column(row.getString(1), row.getBoolean(2), row.getBoolean(3)), oid),
                FactFinder.texts(table, 3),
                indexes.getOrDefault(oid, List.of()),
                query(FOREIGN_KEYS, RelatedTableFinder::foreignKey, oid),
                query(LEAVES, row -> leaf(row, indexes), oid),
                table.getBoolean(4),
                table.getBoolean(5));
    }

    private static ForeignKey foreignKey(ResultSet row) throws SQLException {
        return new ForeignKey(
                new TableName(row.getString(1), row.getString(2)),
                FactFinder.texts(row, 3),
                new TableName(row.getString(4), row.getString(5)),
                FactFinder.texts(row, 6));
    }

    private static Leaf leaf(ResultSet row, Map<Long, List<Index>> indexes) throws SQLException {
        return new Leaf(
                new TableName(row.getString(2), row.getString(3)),
                FactFinder.texts(row, 4).stream().map(TableName::parse).toList(),
                FactFinder.texts(row, 5),
                indexes.getOrDefault(row.getLong(1), List.of()));
    }

    private <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (PreparedStatement statement = admin.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<T> all = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    all.add(mapper.of(row));
                }
            }
            return all;
        }
    }

    @Override
    public void close() {
        PgConnections.abort(admin);
    }
}
