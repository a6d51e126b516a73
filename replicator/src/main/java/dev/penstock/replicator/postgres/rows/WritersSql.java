package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.Writers;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import java.util.List;
import java.util.stream.Stream;

/** The query for the {@link Writers} of some tables. It needs no privilege, and no writer waits for it. Stateless. */
public final class WritersSql {
    /** The number of values that it selects. */
    static final int VALUES = 3;

    /**
     * A writer keeps its lock on the table until it is visible, also when it is prepared. A standby does not know these locks, so there each
     * unfinished transaction counts.
     *
     * <p>The slot decodes with catalogs that are no older than its {@code catalog_xmin}, so it sends all changes if the rows of the publication
     * are older. That proves nothing where a deleted row can publish a table: the entry of a partition's root, or from Postgres 19 on an
     * exception from all tables. Other ways to publish rows, such as {@code ATTACH PARTITION}, wait for the writers themselves.
     */
    private static final String QUERY = """
            with named(oid) as (select unnest(cast(cast($1 as regclass[]) as oid[]))),
            above(oid) as (select cast(relid as oid) from named, pg_partition_ancestors(oid) where relid <> oid),
            below(oid) as (table named union select cast(relid as oid) from named, pg_partition_tree(oid)),
            published(is_old) as (select exists (
                select from pg_publication p, pg_replication_slots s
                where pubname = %s and slot_name = %s and catalog_xmin is not null
                    and not (pubviaroot and exists (table above))
                    and not (puballtables and cast(current_setting('server_version_num') as int) >= 190000)
                    and not exists (
                        select from (select p.xmin
                            union all select xmin from pg_publication_rel where prpubid = p.oid and prrelid in (table above union table below)
                            %s) entries(xid)
                        where age(xid) between 0 and age(catalog_xmin)))),
            locks as materialized (select * from pg_locks where granted),
            writers(xid) as (
                select transactionid from locks where locktype = 'transactionid' and mode = 'ExclusiveLock' and virtualtransaction in (
                    select virtualtransaction from locks where mode = 'RowExclusiveLock' and relation in (table below)
                        and database = (select oid from pg_database where datname = current_database()))
                union all
                select cast(later as xid) from pg_snapshot_xmin(pg_current_snapshot()) oldest,
                    generate_series(0, age(cast(oldest as xid)) - 1) n, cast(cast(cast(cast(oldest as text) as bigint) + n as text) as xid8) later
                where pg_is_in_recovery() and not (table published) and pg_xact_status(later) = 'in progress')
            select array_to_string(array(select xid from writers order by age(xid) desc), ' '),
                cast(is_old and current_setting('synchronous_standby_names') = '' as text), %s
            from published""";

    private static final String SCHEMAS = "union all select xmin from pg_publication_namespace where pnpubid = p.oid";

    private WritersSql() {}

    static String preparation(PgSettings settings, boolean hasSchemas, String digest) {
        return "prepare writers(text[]) as "
                + QUERY.formatted(
                        Queries.literal(settings.publication()),
                        Queries.literal(settings.slot()),
                        hasSchemas ? SCHEMAS : "",
                        digest);
    }

    /** @param tables as SQL writes them */
    public static String of(List<String> tables) {
        return ReadingSql.execute("writers", tables);
    }

    public static Writers parse(List<String> values) {
        return new Writers(
                Stream.of(values.get(0).split(" ", -1))
                        .filter(xid -> !xid.isEmpty())
                        .map(Integer::parseUnsignedInt)
                        .toList(),
                Boolean.parseBoolean(values.get(1)),
                values.get(2));
    }
}
