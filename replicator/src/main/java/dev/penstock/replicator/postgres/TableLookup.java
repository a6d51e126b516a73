package dev.penstock.replicator.postgres;

import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.storage.model.TableName;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shape of a published table in the current transaction, as the stream announces it, and the order of its rows. */
final class TableLookup {

    /**
     * Row of pg_publication_tables for one table. The view opens all tables of the publication, and waits for a locked
     * one. prexcept exists from 19 on.
     */
    static final String PUBLISHED = """
            select
              array(select cast(a.attname as text) from pg_catalog.pg_attribute a
                where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
                  and case when own.prattrs is null
                    then a.attgenerated = '' or a.attgenerated = 's' and pg_catalog.to_jsonb(p) ->> 'pubgencols' = 's'
                    else a.attnum = any (own.prattrs) end
                order by a.attnum),
              coalesce(pg_catalog.pg_get_expr(own.prqual, own.prrelid), '')
            from pg_catalog.pg_publication p
            cross join pg_catalog.pg_class c
            join pg_catalog.pg_namespace n on n.oid = c.relnamespace
            left join pg_catalog.pg_publication_rel own on own.prpubid = p.oid and own.prrelid = c.oid
              and not p.puballtables
              and not exists (select from pg_catalog.pg_publication_namespace s
                where s.pnpubid = p.oid and s.pnnspid = c.relnamespace)
            cross join lateral (
              select pg_catalog.bool_or(a.oid = c.oid) as itself, pg_catalog.bool_or(a.oid <> c.oid) as root
              from (select c.oid union select relid from pg_catalog.pg_partition_ancestors(c.oid)) line(oid)
              join pg_catalog.pg_class a on a.oid = line.oid
              where p.puballtables
                or exists (select from pg_catalog.pg_publication_rel r where r.prpubid = p.oid and r.prrelid = a.oid)
                or exists (select from pg_catalog.pg_publication_namespace s
                  where s.pnpubid = p.oid and s.pnnspid = a.relnamespace)) published
            where p.pubname = ? and n.nspname = ? and c.relname = ? and c.relpersistence = 'p' and c.oid >= 16384
              and not exists (
                select from pg_catalog.pg_publication_rel r
                where r.prpubid = p.oid and pg_catalog.to_jsonb(r) ->> 'prexcept' = 'true'
                  and (r.prrelid = c.oid or r.prrelid in (select relid from pg_catalog.pg_partition_ancestors(c.oid))))
              and case when p.pubviaroot then c.relkind in ('r', 'p') and published.itself and not published.root
                else c.relkind = 'r' and (published.itself or published.root) end
            """;

    /** Before 15 there are no column lists, row filters and schemas, and the view opens no table. */
    private static final String PUBLISHED_14 = """
            select cast('{}' as text[]), '' from pg_catalog.pg_publication_tables
            where pubname = ? and schemaname = ? and tablename = ?
            """;

    private static final String TABLE = """
            select cast(c.oid as bigint), c.relkind, c.relreplident,
              (select cast(coalesce(sum(greatest(leaf.reltuples, 0)), 0) as bigint)
                from (select c.oid union select relid from pg_catalog.pg_partition_tree(c.oid)) p(oid)
                join pg_catalog.pg_class leaf on leaf.oid = p.oid)
            from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
            where n.nspname = ? and c.relname = ?
            """;

    /**
     * Columns by number, with their place in the key of the replica identity's index, or -1. Operators are those of the
     * type's B-tree (strategies 2 and 4), for a domain those of its base type; read for key columns only, since a table
     * may have 1,600 others.
     */
    private static final String COLUMNS = """
            with keys as (
              select i.indisreplident, k.attnum, case when k.place <= i.indnkeyatts then k.place end as place
              from pg_catalog.pg_index i cross join lateral pg_catalog.unnest(i.indkey) with ordinality k(attnum, place)
              where i.indrelid = cast(? as pg_catalog.oid) and (i.indisprimary or i.indisreplident))
            select a.attname, cast(a.atttypid as bigint), pg_catalog.format_type(a.atttypid, a.atttypmod),
              coalesce((select pg_catalog.quote_ident(s.nspname) || '.' || pg_catalog.quote_ident(l.collname)
                from pg_catalog.pg_collation l join pg_catalog.pg_namespace s on s.oid = l.collnamespace
                where l.oid = a.attcollation), ''),
              coalesce(case when a.attnum in (select attnum from keys) then (with recursive made(id) as (
                  select a.atttypid
                  union all
                  select t.typbasetype from made join pg_catalog.pg_type t on t.oid = made.id where t.typbasetype <> 0)
                select pg_catalog.array_agg('operator(' || pg_catalog.quote_ident(s.nspname) || '.' || o.oprname || ')'
                  order by p.amopstrategy)
                from made
                join pg_catalog.pg_opclass c on c.opcintype = made.id and c.opcdefault
                join pg_catalog.pg_am m on m.oid = c.opcmethod and m.amname = 'btree'
                join pg_catalog.pg_amop p on p.amopfamily = c.opcfamily and p.amoplefttype = made.id
                  and p.amoprighttype = made.id and p.amopstrategy in (2, 4)
                join pg_catalog.pg_operator o on o.oid = p.amopopr
                join pg_catalog.pg_namespace s on s.oid = o.oprnamespace and s.nspname <> 'pg_catalog') end, '{<=,>=}'),
              a.attgenerated <> '',
              coalesce((select place from keys where indisreplident and keys.attnum = a.attnum), -1), a.atttypmod
            from pg_catalog.pg_attribute a
            where a.attrelid = cast(? as pg_catalog.oid) and a.attnum > 0 and not a.attisdropped
            order by a.attnum
            """;

    private final PgSettings settings;
    private final Connection connection;
    private final PgCatalog catalog;
    private boolean scans;

    TableLookup(PgSettings settings, Connection connection) {
        this.settings = settings;
        this.connection = connection;
        this.catalog = new PgCatalog(settings, connection);
    }

    /**
     * @param keyColumns places in the relation of the primary key's columns, else the identity index's, in key order
     * @param order order of these columns
     * @param rowFilter row filter of the publication; empty = none
     * @param shape everything that decides the form and the set of the rows
     * @param partitioned true if the rows are in partitions
     */
    record DatabaseState(
            Relation relation,
            KeyFacts key,
            Map<Integer, TypeDefinition> types,
            List<Integer> keyColumns,
            KeyOrderSql order,
            String rowFilter,
            String shape,
            long estimate,
            boolean partitioned) {}

    private record Published(List<String> columns, String rowFilter) {}

    private record Named(int oid, char kind, char identity, long estimate) {}

    private record Column(KeyOrderSql.Column sql, int type, boolean generated, int identityPlace, int modifier) {
        String name() {
            return sql.name();
        }
    }

    DatabaseState find(String schema, String table) throws SourceFault, BackfillRefused {
        String name = schema + "." + table;
        try {
            Named named = named(schema, table)
                    .orElseThrow(() -> new BackfillRefused("table " + name + " does not exist"
                            + (table.indexOf('.') < 0
                                    ? ""
                                    : ": there is no " + SqlText.table(new TableName(schema, table))
                                            + "; a schema with a dot in its name has to be written in double quotes")));
            Published published = published(schema, table).orElseThrow(() -> unpublished(schema, table, named.kind()));
            KeyFacts key = catalog.keys(named.oid()).orElse(new KeyFacts(List.of(), false));
            return facts(schema, table, named, published, key);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up table " + name);
        }
    }

    /** Returns the publication's filter on the table's rows, which may be empty, or nothing if the table is not published. */
    Optional<String> rowFilter(TableName table) throws SQLException {
        return published(table.schema(), table.table()).map(Published::rowFilter);
    }

    /** @param key the columns of the primary key or of the identity's index */
    KeyOrderSql order(int oid, List<String> key) throws SQLException {
        return new KeyOrderSql(columns(oid).stream()
                .map(Column::sql)
                .filter(column -> key.contains(column.name()))
                .sorted(Comparator.comparingInt(column -> key.indexOf(column.name())))
                .toList());
    }

    /** Makes it accept tables whose rows a backfill could not match with their changes. */
    TableLookup forScan() {
        scans = true;
        return this;
    }

    private BackfillRefused unpublished(String schema, String table, char kind) {
        if (kind != 'r' && kind != 'p') {
            return new BackfillRefused(schema + "." + table + " is no table: only tables have changes that follow");
        }
        String alter = "ALTER PUBLICATION " + SqlFaults.quoted(settings.publication());
        return new BackfillRefused("table " + schema + "." + table + " is not in publication '" + settings.publication()
                + "', so that its changes would not follow: "
                + (kind == 'p'
                        ? "if its partitions are, start a backfill of each, or " + alter
                                + " SET (publish_via_partition_root = true)"
                        : alter + " ADD TABLE " + SqlFaults.quoted(schema) + "." + SqlFaults.quoted(table)));
    }

    private DatabaseState facts(String schema, String table, Named named, Published published, KeyFacts key)
            throws SQLException, SourceFault, BackfillRefused {
        List<Column> all = columns(named.oid());
        List<String> keyNames = key.primaryKey().isEmpty() ? identityIndex(schema, table, all) : key.primaryKey();
        List<Column> columns = all.stream()
                .filter(column -> published.columns().isEmpty()
                        ? !column.generated()
                        : published.columns().contains(column.name()))
                .toList();
        List<String> names = columns.stream().map(Column::name).toList();
        List<Integer> keyColumns = keyNames.stream().map(names::indexOf).toList();
        if (keyColumns.contains(-1)) {
            throw new BackfillRefused("publication '" + settings.publication() + "' leaves out a column of the"
                    + " key of table " + schema + "." + table + ": its rows cannot be matched with their changes");
        }
        List<Relation.Column> described = columns.stream()
                .map(column -> new Relation.Column(
                        column.name(), inIdentity(named, key, column), column.type(), column.modifier()))
                .toList();
        Relation.Identity identity = identity(named.identity());
        if (!scans
                && identity == Relation.Identity.INDEX
                && !keyColumns.stream().allMatch(i -> described.get(i).identity())) {
            throw new BackfillRefused("the replica identity of table " + schema + "." + table
                    + " is an index without all of the primary key, so that a change of a row's key cannot be seen:"
                    + " ALTER TABLE " + SqlFaults.quoted(schema) + "." + SqlFaults.quoted(table)
                    + " REPLICA IDENTITY DEFAULT, or FULL");
        }
        Relation relation = new Relation(named.oid(), schema, table, identity, described);
        Set<Integer> own = new java.util.TreeSet<>();
        for (Column column : columns) {
            if (Integer.compareUnsigned(column.type(), TypeRenderers.FIRST_ASSIGNED_OID) >= 0) {
                own.add(column.type());
            }
        }
        Map<Integer, TypeDefinition> types = own.isEmpty() ? new HashMap<>() : catalog.types(own);
        return new DatabaseState(
                relation,
                key,
                types,
                keyColumns,
                new KeyOrderSql(
                        keyColumns.stream().map(i -> columns.get(i).sql()).toList()),
                published.rowFilter(),
                named.oid() + " " + named.identity() + " " + columns + " " + key + " " + published,
                named.estimate(),
                named.kind() == 'p');
    }

    /** Key of a table without a primary key: a unique index without nulls. */
    private List<String> identityIndex(String schema, String table, List<Column> columns) throws BackfillRefused {
        List<String> names = columns.stream()
                .filter(column -> column.identityPlace() > 0)
                .sorted(Comparator.comparingInt(Column::identityPlace))
                .map(Column::name)
                .toList();
        if (names.isEmpty() && !scans) {
            String quoted = SqlFaults.quoted(schema) + "." + SqlFaults.quoted(table);
            throw new BackfillRefused(
                    "table " + schema + "." + table
                            + " has no primary key, by which its rows could be"
                            + " read in order and matched with their changes: ALTER TABLE " + quoted
                            + " ADD PRIMARY KEY (…), or"
                            + " REPLICA IDENTITY USING INDEX one that is unique and never null; only a backfill for one copy in Postgres, without a condition, needs no key");
        }
        return names;
    }

    private static boolean inIdentity(Named named, KeyFacts key, Column column) {
        return switch (named.identity()) {
            case 'f' -> true;
            case 'i' -> column.identityPlace() > 0;
            case 'd' -> !key.deferrable() && key.primaryKey().contains(column.name());
            default -> false;
        };
    }

    static Relation.Identity identity(char code) {
        return switch (code) {
            case 'f' -> Relation.Identity.FULL;
            case 'i' -> Relation.Identity.INDEX;
            case 'n' -> Relation.Identity.NOTHING;
            default -> Relation.Identity.DEFAULT;
        };
    }

    private Optional<Named> named(String schema, String table) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(TABLE)) {
            statement.setString(1, schema);
            statement.setString(2, table);
            try (ResultSet row = statement.executeQuery()) {
                return row.next()
                        ? Optional.of(new Named(
                                (int) row.getLong(1),
                                row.getString(2).charAt(0),
                                row.getString(3).charAt(0),
                                row.getLong(4)))
                        : Optional.empty();
            }
        }
    }

    private Optional<Published> published(String schema, String table) throws SQLException {
        String sql = connection.getMetaData().getDatabaseMajorVersion() < 15 ? PUBLISHED_14 : PUBLISHED;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, settings.publication());
            statement.setString(2, schema);
            statement.setString(3, table);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                Array names = row.getArray(1);
                return Optional.of(new Published(Arrays.asList((String[]) names.getArray()), row.getString(2)));
            }
        }
    }

    private List<Column> columns(int oid) throws SQLException {
        List<Column> columns = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(COLUMNS)) {
            statement.setLong(1, Integer.toUnsignedLong(oid));
            statement.setLong(2, Integer.toUnsignedLong(oid));
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    columns.add(new Column(
                            new KeyOrderSql.Column(
                                    row.getString(1), row.getString(3), row.getString(4), List.of((String[])
                                            row.getArray(5).getArray())),
                            (int) row.getLong(2),
                            row.getBoolean(6),
                            row.getInt(7),
                            row.getInt(8)));
                }
            }
        }
        return columns;
    }
}
