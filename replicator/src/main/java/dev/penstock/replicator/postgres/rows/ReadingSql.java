package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The statements before and after a read of rows or documents. They are prepared in SQL, so that they can share a round trip with statements
 * that name a table, and are still planned only once. Names of tables are given as SQL writes them. Stateless.
 */
public final class ReadingSql {

    /** A digest of the rows of the catalog that describe some tables. Each alteration gives one a new {@code xmin}, or removes one. */
    private static final String DIGEST = """
            with recursive named as (select cast(cast($1 as regclass[]) as oid[]) as oids),
            tree as (select oids, oids || array(select cast(relid as oid) from unnest(oids) t, pg_partition_tree(t)
                union select cast(relid as oid) from unnest(oids) t, pg_partition_ancestors(t)) as family from named),
            attributes as (select xmin as xid, atttypid, attcollation from pg_attribute
                where attrelid = any (cast((select oids from named) as oid[])) and attnum > 0),
            used(oid) as (
                select atttypid from attributes
                union
                select unnest((select array[typbasetype, typelem] || array(select atttypid from pg_attribute where attrelid = typrelid and attnum > 0)
                    from pg_type where oid = used.oid)) from used where oid >= 10000),
            types as (select xmin as xid, oid, typrelid, typnamespace from pg_type where oid = any (array(select oid from used))),
            collations as (select xmin as xid, collnamespace from pg_collation where oid = any (array(select attcollation from attributes)))
            select (select concat(oids, count(*), ':', sum(hashtextextended(cast(xid as text), 0))) from (
                select xid from attributes
                union all select xid from types
                union all select xid from collations
                union all select xmin from pg_namespace
                    where oid = any (array(select typnamespace from types union all select collnamespace from collations))
                union all select xmin from pg_attribute where attrelid = any (array(select typrelid from types)) and attnum > 0
                union all select xmin from pg_enum where enumtypid = any (array(select oid from types))
                union all select xmin from pg_class where oid = any (family)
                union all select xmin from pg_index where indrelid = any (family)
                union all select xmin from pg_inherits where inhparent = any (oids)
                union all select xmin from pg_publication_rel where prrelid = any (family)
                union all select xmin from pg_publication %s) altered)
            from tree""";

    private static final String SCHEMAS = "union all select xmin from pg_publication_namespace";

    private ReadingSql() {}

    /** Returns what a connection has to run before the other statements. */
    public static String preparation(PgSettings settings, Connection connection) throws SQLException {
        boolean hasSchemas = connection.getMetaData().getDatabaseMajorVersion() >= TableShapeSql.PUBLISHES_SCHEMAS;
        String digest = "(" + DIGEST.formatted(hasSchemas ? SCHEMAS : "") + ")";
        return "prepare look(text[]) as select cast(pg_current_snapshot() as text), " + digest
                + ", cast(cast($1[1] as regclass) as oid); prepare mark(text[], text, text) as " + emit("$3")
                + " where $2 = " + digest + "; " + WritersSql.preparation(settings, hasSchemas, digest);
    }

    /** Selects the snapshot, the digest of the tables, and the oid of the first one. */
    public static String look(List<String> tables) {
        return execute("look", tables);
    }

    static String execute(String statement, List<String> tables) {
        return tables.stream()
                .map(Queries::literal)
                .collect(Collectors.joining(", ", "execute " + statement + "(array[", "])"));
    }

    public static String mark(String content) {
        return emit(Queries.literal(content));
    }

    /** Writes the marker and selects one value, unless the table has another digest. */
    static String markIfUnaltered(String table, String digest, String content) {
        return "execute mark(array[" + Queries.literal(table) + "], " + Queries.literal(digest) + ", "
                + Queries.literal(content) + ")";
    }

    private static String emit(String content) {
        return "select pg_logical_emit_message(true, '" + RowReader.MARKER_PREFIX + "', cast(" + content + " as text))";
    }
}
