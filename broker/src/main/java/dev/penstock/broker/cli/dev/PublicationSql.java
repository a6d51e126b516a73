package dev.penstock.broker.cli.dev;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The SQL that derives the publication from the resource file and the present tables. It lists each table, because Postgres would refuse the
 * updates of a table without a key in a publication {@code FOR ALL TABLES}. Pure.
 *
 * @param name of the publication, the slot, the event trigger and the schema of its function; needs no quotes
 */
record PublicationSql(String name, Selection selection) {
    private static final String QUOTED = "\"(?:[^\"]|\"\")++\"";
    private static final Pattern SCHEMA_AND_TABLE = Pattern.compile("(" + QUOTED + "|[^.\"][^.]*+)\\.(.+)");

    /** Says why the table {@code c} must not be published. Each partition has a replica identity of its own. */
    private static final String PROBLEM = """
            with recursive parts (oid) as (
              select c.oid union select inhrelid from pg_inherits join parts on inhparent = parts.oid where c.relkind = 'p')
            select min(case
              when t.relpersistence <> 'p' then 'it is unlogged'
              when t.relreplident <> 'f' and i.indrelid is null
                then 'Postgres would refuse its updates; give it a primary key or REPLICA IDENTITY FULL'
              when current_setting('server_version_num')::int >= 180000 and exists (
                  select from pg_attribute a where a.attrelid = t.oid and a.attgenerated::text <> all (sent.kinds) and not a.attisdropped
                    and (t.relreplident = 'f' or a.attnum = any (i.indkey)))
                then 'Postgres would refuse its updates, because its replica identity has a generated column that is not sent'
              end)
            from pg_class t
            left join pg_index i on i.indrelid = t.oid and i.indisvalid and i.indimmediate
              and case t.relreplident when 'd' then i.indisprimary when 'i' then i.indisreplident end
            where t.oid = any (array(table parts)) and t.relkind = 'r'
            """;

    /**
     * @param patterns names and patterns of the wanted tables, as a source takes them; empty for all
     * @param original the name of production's publication, which the migrations may have created here as well
     */
    record Selection(List<String> patterns, String original) {
        static final Selection ALL = new Selection(List.of(), "");
    }

    /** Lists the tables that are wanted or published. The column {@code wrong} says that one must be taken out or put in. {@code pubgencols} came with Postgres 18. */
    String tables() {
        return """
                select c.oid, n.nspname, c.relname, c.relkind = 'p' as partitioned, r.oid is not null as published, why.problem,
                  (r.oid is not null) = (why.problem is not null) as wrong
                from pg_class c
                join pg_namespace n on n.oid = c.relnamespace
                join pg_publication p on p.pubname = '%s' and not p.puballtables
                left join pg_publication_rel r on r.prpubid = p.oid and r.prrelid = c.oid
                cross join lateral (select array['', coalesce(to_jsonb(p) ->> 'pubgencols', '')] as kinds) sent
                cross join lateral (select coalesce((%s),
                  case when r.oid is null and not pg_has_role(c.relowner, 'usage') then 'the role does not own it' end) as problem) why
                where (c.relkind = 'r' or c.relkind = 'p' and p.pubviaroot) and c.relpersistence <> 't'
                  and n.nspname not in ('pg_catalog', 'information_schema')
                  and (r.oid is not null or %s and not (p.pubviaroot and c.relispartition and %s))
                """.formatted(
                        name,
                        PROBLEM,
                        matches(selection.patterns(), "select c.oid"),
                        matches(selection.patterns(), "select inhparent from pg_inherits where inhrelid = c.oid"));
    }

    /** Returns a row if partitions have yet to get the name of their root, as they have in production's publication. */
    String lacksRootNames() {
        return """
                select 1 from pg_publication where pubname = '%s' and not pubviaroot
                  and exists (select from pg_publication where pubname = %s and pubviaroot)
                """.formatted(name, literal(selection.original()));
    }

    String useRootNames() {
        return "alter publication " + name + " set (publish_via_partition_root = true)";
    }

    /** Returns the names of a table's columns. */
    String columns(String table) {
        return "select attname from pg_attribute join pg_class w on w.oid = attrelid join pg_namespace s on s.oid = w.relnamespace"
                + " where attnum > 0 and not attisdropped and " + condition(table, "s", "w");
    }

    /** Returns a row if a table of this name or pattern is published, by itself or through its root. */
    String published(String pattern) {
        return """
                select 1 from pg_class c, pg_publication p
                where p.pubname = '%s' and %s
                  and (p.puballtables or exists (select from pg_publication_rel where prpubid = p.oid
                    and prrelid = any (c.oid || array(select relid::oid from pg_partition_ancestors(c.oid)))))
                limit 1
                """.formatted(name, matches(List.of(pattern), "select c.oid"));
    }

    /**
     * Changes the publication within a migration's own transaction, so that no row escapes and no update is refused. It touches only tables
     * that the migration has locked, so it never waits. A copy in a restored dump does nothing, because nobody reads its publication.
     */
    String trigger() {
        String body = """
                declare
                  one record;
                begin
                  if tg_tag like '%%PUBLICATION' or not exists (
                      select from pg_replication_slots where slot_name = '%1$s' and database = current_database()
                      union all select from pg_stat_activity where application_name = '%1$s' and datname = current_database()) then
                    return;
                  end if;
                  if exists (%3$s) then
                    %4$s;
                  end if;
                  for one in select * from (%2$s) t where wrong and oid = any (array(
                      select relation from pg_locks where pid = pg_backend_pid() and mode = 'AccessExclusiveLock')) loop
                    if one.published then
                      execute format('alter publication %1$s drop table only %%I.%%I', one.nspname, one.relname);
                    else
                      execute format('alter publication %1$s add table only %%I.%%I', one.nspname, one.relname);
                    end if;
                  end loop;
                exception when others then
                  raise warning 'penstock dev cannot follow this statement: %%', sqlerrm;
                end
                """.formatted(name, tables(), lacksRootNames(), useRootNames());
        return """
                drop schema if exists %1$s cascade;
                create schema %1$s;
                create function %1$s.follow() returns event_trigger language plpgsql security definer
                  set search_path = pg_catalog, pg_temp set jit = off as %2$s;
                create event trigger %1$s on ddl_command_end execute function %1$s.follow()
                """.formatted(name, literal(body));
    }

    /** The name of a table also selects its partitions and its children, as it does in a statement of production. */
    private static String matches(List<String> patterns, String tableQuery) {
        return patterns.isEmpty() ? "true" : """
                exists (with recursive above (oid) as (%s union select inhparent from pg_inherits join above on inhrelid = above.oid)
                  select from pg_class w join pg_namespace s on s.oid = w.relnamespace where w.oid = any (array(table above)) and (%s))
                """.formatted(tableQuery, anyOf(patterns));
    }

    private static String anyOf(Collection<String> patterns) {
        return patterns.stream()
                .map(pattern -> " or " + condition(pattern, "s", "w"))
                .collect(Collectors.joining("", "false", ""));
    }

    private static String condition(String pattern, String schemaAlias, String tableAlias) {
        Matcher parts = SCHEMA_AND_TABLE.matcher(pattern);
        boolean hasSchema = parts.matches();
        return schemaAlias + ".nspname " + comparison(hasSchema ? parts.group(1) : "public") + " and " + tableAlias
                + ".relname " + comparison(hasSchema ? parts.group(2) : pattern);
    }

    private static String comparison(String part) {
        return part.matches(QUOTED)
                ? "= " + literal(part.substring(1, part.length() - 1).replace("\"\"", "\""))
                : "like " + literal(part.replaceAll("[\\\\%_]", "\\\\$0").replace('*', '%'));
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
