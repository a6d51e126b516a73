package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.catalog.PgCatalog;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.storage.model.TableArgument;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shape of a published table in the current transaction, as the stream announces it, and the order of its rows. */
public final class TableLookup {

    /** Operators are those of the type's B-tree (strategies 2 and 4), for a domain those of its base type. */
    private static final String KEY_ORDER = """
            select a.attname, pg_catalog.format_type(a.atttypid, a.atttypmod),
              coalesce((select pg_catalog.quote_ident(s.nspname) || '.' || pg_catalog.quote_ident(l.collname)
                from pg_catalog.pg_collation l join pg_catalog.pg_namespace s on s.oid = l.collnamespace
                where l.oid = a.attcollation), ''),
              coalesce((with recursive made(id) as (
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
                join pg_catalog.pg_namespace s on s.oid = o.oprnamespace and s.nspname <> 'pg_catalog'), '{<=,>=}')
            from pg_catalog.unnest(cast(? as text[])) with ordinality k(name, place)
            join pg_catalog.pg_attribute a on a.attname = k.name and a.attrelid = cast(? as pg_catalog.oid)
            order by k.place
            """;

    private final PgSettings settings;
    private final Connection connection;
    private final PgCatalog catalog;
    private final PgTableShapes shapes;

    public TableLookup(PgSettings settings, Connection connection) {
        this.settings = settings;
        this.connection = connection;
        this.shapes = new PgTableShapes(connection, settings);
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
            TableShape found,
            Relation relation,
            KeyFacts key,
            Map<Integer, TypeDefinition> types,
            List<Integer> keyColumns,
            KeyOrderSql order,
            String rowFilter,
            String shape,
            long estimate,
            boolean partitioned) {}

    DatabaseState find(TableName wanted, int oid) throws SourceFault, BackfillRefused {
        try {
            TableShape found = shapes.describe(Set.of(oid), List.of())
                    .table(wanted)
                    .orElseThrow(() -> new BackfillRefused(missing(wanted)));
            requirePublished(found, settings.publication());
            return facts(found);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up table " + wanted.schema() + "." + wanted.table());
        }
    }

    /** @param key the columns of the primary key or of the identity's index */
    public KeyOrderSql order(int oid, List<String> key) throws SQLException {
        return new KeyOrderSql(Queries.list(
                connection,
                KEY_ORDER,
                row -> new KeyOrderSql.Column(
                        row.getString(1), row.getString(2), row.getString(3), Queries.texts(row, 4)),
                key.toArray(String[]::new),
                Integer.toUnsignedLong(oid)));
    }

    static String missing(TableName wanted) {
        return "table " + wanted.schema() + "." + wanted.table() + " does not exist"
                + (wanted.table().indexOf('.') < 0
                        ? ""
                        : ": there is no " + SqlText.table(wanted)
                                + "; a schema with a dot in its name has to be written in double quotes");
    }

    /** Refuses a table whose changes are not sent under its own name and with its key. */
    static void requirePublished(TableShape table, String publication) throws BackfillRefused {
        String name = table.name().schema() + "." + table.name().table();
        if (!table.published()) {
            throw new BackfillRefused(unpublished(table, name, publication));
        }
        if (!table.publishedColumns().containsAll(table.keyColumns())) {
            throw new BackfillRefused("publication '" + publication + "' leaves out a column of the key of table "
                    + name + ": its rows cannot be matched with their changes");
        }
    }

    private static String unpublished(TableShape table, String name, String publication) {
        if (!table.isTable()) {
            return name + " is no table: only tables have changes that follow";
        }
        boolean isSent = table.membership().terms() != 0;
        if (isSent && table.key().partitioned() && table.partitions().isEmpty()) {
            return "table " + name + " has no partitions, and so no rows";
        }
        if (isSent && !table.key().partitioned() && table.isPartition()) {
            return "the changes of partition " + name + " have the name of a table above it: start a backfill of "
                    + table.ancestors().getLast().name().text();
        }
        if (isSent && table.key().partitioned()) {
            return "the changes of table " + name
                    + " have the names of its partitions: start the backfill again, which then copies those";
        }
        return "table " + name + " is not in publication '" + publication + "', so that its changes would not follow: "
                + (table.key().partitioned() ? "if its partitions are, start a backfill of each, or " : "")
                + "run penstock sources add-table SOURCE "
                + TableArgument.of(table.name().exactText());
    }

    /** Refuses a table whose rows a backfill could not match with their changes. */
    static void requireMatchable(TableShape table) throws BackfillRefused {
        String name = table.name().schema() + "." + table.name().table();
        String alter = " ALTER TABLE " + table.name().sql();
        if (table.keyColumns().isEmpty()) {
            throw new BackfillRefused("table " + name
                    + " has no primary key, by which its rows could be read in order and matched with their changes:"
                    + alter + " ADD PRIMARY KEY (…);"
                    + " only a backfill for one copy in Postgres, without a condition, needs no key");
        }

        if (table.identity() == Relation.Identity.INDEX
                && !table.identityIndex().containsAll(table.keyColumns())) {
            throw new BackfillRefused("the replica identity of table " + name
                    + " is an index without all of the primary key, so that a change of a row's key cannot be seen:"
                    + " penstock sources replica-identity --table "
                    + TableArgument.of(table.name().exactText()) + " helps");
        }
    }

    private DatabaseState facts(TableShape table) throws SQLException, SourceFault {
        Relation relation = table.relation();
        List<Integer> own = relation.columns().stream()
                .map(Relation.Column::type)
                .filter(type -> Integer.compareUnsigned(type, TypeRenderers.FIRST_ASSIGNED_OID) >= 0)
                .toList();
        KeyOrderSql order = order(table.oid(), table.keyColumns());
        String rowFilter = shapes.rowFilter(table);
        return new DatabaseState(
                table,
                relation,
                table.eventKey(),
                own.isEmpty() ? Map.of() : catalog.types(own),
                table.keyColumns().stream()
                        .map(table.publishedColumns()::indexOf)
                        .toList(),
                order,
                rowFilter,
                relation + " " + table.eventKey() + " " + order + " " + rowFilter + " "
                        + table.membership().terms(),
                Math.max(0, table.estimatedRows()),
                table.key().partitioned());
    }
}
