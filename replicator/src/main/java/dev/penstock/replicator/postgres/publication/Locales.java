package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.Collation;
import dev.penstock.storage.model.DatabaseLocale;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the time zone and the collations by which a database compares values. Stateless. */
public final class Locales {

    /** The name of a {@link Collation}, for a query that has {@link #JOINS}. */
    public static final String COLLATION = """
            case when not coalesce(o.collisdeterministic, true) then 'NONDETERMINISTIC'
                 when rule.provider = 'b' then 'CODE_POINTS'
                 when rule.provider <> 'c' then 'LANGUAGE'
                 when rule.ctype in ('C', 'POSIX') and rule.ordering in ('C', 'POSIX') then 'C'
                 when rule.ordering ~* '^(C|POSIX|C[.]utf-?8)$' then 'CODE_POINTS'
                 else 'LANGUAGE' end
            """;

    /** They find the collation of the attribute {@code a}. The provider of a database's collation has a column only from Postgres 15 on. */
    public static final String JOINS = """
            join pg_catalog.pg_database d on d.datname = pg_catalog.current_database()
            left join pg_catalog.pg_collation o on o.oid = a.attcollation and o.collprovider <> 'd'
            cross join lateral (select
                coalesce(cast(o.collprovider as text), pg_catalog.to_jsonb(d) ->> 'datlocprovider', 'c') as provider,
                coalesce(cast(o.collcollate as text), cast(d.datcollate as text)) as ordering,
                coalesce(cast(o.collctype as text), cast(d.datctype as text)) as ctype) rule
            """;

    private static final String OF_DATABASE =
            "select " + COLLATION + " from (select cast(0 as oid) as attcollation) a " + JOINS;

    /** The default collation has the oid 100, and the objects of users begin at 16384. */
    private static final String OF_COLUMNS = "select n.nspname, c.relname, a.attname, " + COLLATION + """
            from pg_catalog.pg_class c
            join pg_catalog.pg_namespace n on n.oid = c.relnamespace
            join pg_catalog.pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
            """ + JOINS
            + "where c.oid >= 16384 and c.relkind in ('r', 'p') and a.attcollation not in (0, 100)";

    private record OfColumn(String table, String column, Collation collation) {}

    private Locales() {}

    static DatabaseLocale read(Connection admin, Set<String> tables) throws SQLException {
        List<OfColumn> columns = Queries.list(
                admin,
                OF_COLUMNS,
                row -> new OfColumn(
                        TableName.text(row.getString(1), row.getString(2)),
                        row.getString(3),
                        Collation.valueOf(row.getString(4))));
        return new DatabaseLocale(
                timeZone(admin),
                Queries.list(admin, OF_DATABASE, row -> Collation.valueOf(row.getString(1)))
                        .get(0),
                columns.stream()
                        .filter(one -> tables.contains(one.table()))
                        .collect(Collectors.groupingBy(
                                OfColumn::table, Collectors.toMap(OfColumn::column, OfColumn::collation))));
    }

    /**
     * Our own session cannot tell the database's zone, because the driver sets one when it connects. If the role may not read the server's
     * files, the zone of the log stands in, to which initdb gives the same value.
     */
    public static String timeZone(Connection admin) throws SQLException {
        boolean readsFiles = Queries.list(
                        admin,
                        "select has_table_privilege('pg_file_settings', 'select') and has_function_privilege('pg_show_all_file_settings()', 'execute')",
                        row -> row.getBoolean(1))
                .get(0);
        String ofFile =
                "(select setting from pg_file_settings where lower(name) = 'timezone' and applied order by seqno desc limit 1)";
        return Queries.script(admin, """
                select coalesce((select substr(entry, 10) from pg_db_role_setting, unnest(setconfig) entry
                    where setrole = 0 and setdatabase in (0, (select oid from pg_database where datname = current_database()))
                    and starts_with(lower(entry), 'timezone=') order by setdatabase desc limit 1), %s, current_setting('log_timezone'))
                """.formatted(readsFiles ? ofFile : "null"))
                .get(0);
    }
}
