package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.OptionalLong;

/**
 * What the statistics of Postgres say about the WAL that REPLICA IDENTITY FULL adds for a table with its partitions.
 *
 * @param rows 0 if the table is empty or was never analyzed, in which case the sizes are unknown
 * @param rowBytes the average size of a row, without the values in TOAST
 * @param toastBytes the average size of a row's values in TOAST, which FULL writes too, even if an update leaves them unchanged
 * @param changes the updates and deletes that Postgres has counted
 * @param seconds the time since the counters were reset, or else since the server has started
 */
public record WalEstimate(String table, long rows, long rowBytes, long toastBytes, long changes, long seconds) {

    private static final long SECONDS_PER_DAY = 86_400;

    /**
     * A role sees the widths of only those columns that it may select, so the pages stand in unless it sees all. Only VACUUM counts the
     * pages of a TOAST table, which is why its file is measured. A row has a header of 24 bytes.
     */
    private static final String STATISTICS = """
            select coalesce(sum(tuples), 0), coalesce(sum(coalesce(tuples * (width + 24), heap)) / nullif(sum(tuples), 0), 0),
                   coalesce(sum(toast) / nullif(sum(tuples), 0), 0), coalesce(sum(changes), 0),
                   (select greatest(1, extract(epoch from now() - coalesce(stats_reset, pg_postmaster_start_time())))
                      from pg_stat_database where datname = current_database())
              from (select cast(greatest(c.reltuples, 0) as float8) as tuples,
                           (select sum(avg_width * (1 - null_frac)) from pg_stats
                             where schemaname = n.nspname and tablename = c.relname and not inherited
                               and has_table_privilege(c.oid, 'select')) as width,
                           cast(c.relpages as float8) * cast(current_setting('block_size') as int) as heap,
                           case when c.reltuples > 0 then coalesce(pg_relation_size(nullif(c.reltoastrelid, 0)), 0) end as toast,
                           pg_stat_get_tuples_updated(c.oid) + pg_stat_get_tuples_deleted(c.oid) as changes
                      from pg_class c join pg_namespace n on n.oid = c.relnamespace
                     where c.oid = any (cast(? as oid[])) and c.relkind = 'r') leaves
            """;

    static WalEstimate read(Connection connection, String table, Collection<Integer> oids) throws SQLException {
        return Queries.list(
                        connection,
                        STATISTICS,
                        row -> new WalEstimate(
                                table,
                                Math.round(row.getDouble(1)),
                                Math.round(row.getDouble(2)),
                                Math.round(row.getDouble(3)),
                                row.getLong(4),
                                Math.round(row.getDouble(5))),
                        Queries.array(oids))
                .getFirst();
    }

    /** Returns the bytes that FULL adds to each update and delete; empty without statistics. */
    public OptionalLong bytesPerChange() {
        return rows == 0 ? OptionalLong.empty() : OptionalLong.of(rowBytes + toastBytes);
    }

    /** Returns the bytes that FULL adds in a day at the counted rate; empty without statistics, or if nothing was counted. */
    public OptionalLong bytesPerDay() {
        return rows == 0 || changes == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.round((double) (rowBytes + toastBytes) * changes / seconds * SECONDS_PER_DAY));
    }
}
