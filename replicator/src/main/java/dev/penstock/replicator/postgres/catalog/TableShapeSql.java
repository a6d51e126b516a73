package dev.penstock.replicator.postgres.catalog;

/**
 * The queries of {@link PgTableShapes}. They lock no table, as {@code pg_publication_tables} and {@code pg_partition_tree} would, so they
 * do not wait for a running migration. The first parameter of each is the publication, and the second an array of oids.
 * Those that describe tables then have the tables and the numbers of the excluded columns.
 */
public final class TableShapeSql {

    /** Columns that not all versions of Postgres have are read through JSON. */
    private static final String PUBLICATION = """
            with recursive publication as (
                select oid, puballtables, pubviaroot, to_jsonb(p) ->> 'pubgencols' = 's' as sends_generated,
                    concat(pubinsert, pubupdate, pubdelete, pubtruncate) as actions
                from pg_publication p where pubname = ?),
            schemas(oid, entry) as (%s),
            asked(oid) as (select unnest(cast(? as oid[]))),
            """;

    private static final String SCHEMAS =
            "select pnnspid, oid from pg_publication_namespace where pnpubid = (select oid from publication)";
    private static final String NO_SCHEMAS = "select cast(0 as oid), cast(0 as oid)";

    /** The first version of Postgres that has {@code FOR TABLES IN SCHEMA}. */
    public static final int PUBLISHES_SCHEMAS = 15;

    /** Selects from the index that is the replica identity of the table {@code c}, if Postgres can use it. */
    public static final String FROM_IDENTITY_INDEX = """
            from pg_index where indrelid = c.oid and indimmediate and indisvalid
                and (c.relreplident = 'd' and indisprimary or c.relreplident = 'i' and indisreplident)""";

    private static final String EXCLUDED =
            "excluded(oid, number) as (select * from unnest(cast(? as oid[]), cast(? as int2[]))),\n";

    private static final String ASKED = "wanted(oid) as (select oid from asked)\n";

    /** In a publication of all tables the listed ones are exceptions. */
    private static final String PUBLISHED_OR_ASKED = """
            listed(oid) as (select prrelid from pg_publication_rel where prpubid = (select oid from publication)),
            named(oid) as (
                select c.oid from pg_class c, publication p
                where c.relkind in ('r', 'p') and c.oid >= 16384
                  and case when p.puballtables then not c.relispartition and c.oid not in (select oid from listed)
                           else c.oid in (select oid from listed) or c.relnamespace in (select oid from schemas) end),
            covered(oid) as (
                select oid from named
                union
                select i.inhrelid from covered join pg_inherits i on i.inhparent = covered.oid
                where (select relispartition from pg_class where oid = i.inhrelid)),
            wanted(oid) as (select oid from asked union select oid from covered)
            """;

    /** Each alteration gives a row of the catalog a new {@code xmin}, or removes one. */
    private static final String DIGEST = """
            select concat(count(*), ':', sum(hashtext(cast(xid as text))), ':', (select sum(hashtext(cast(entry as text))) from schemas)) from (
                select unnest(array(select xmin from pg_attribute where attrelid = wanted.oid and attnum > 0
                                    union all select xmin from pg_index where indrelid = wanted.oid)) from wanted
                union all select xmin from pg_class where relkind in ('r', 'p') and relpersistence = 'p' and oid >= 16384
                union all select xmin from pg_type where typtype in ('d', 'e') and oid >= 16384
                union all select unnest(array(select xmin from pg_attribute where attrelid = c.oid)) from pg_class c where relkind = 'c'
                union all select xmin from pg_namespace
                union all select xmin from pg_inherits
                union all select xmin from pg_enum
                union all select xmin from pg_publication
                union all select xmin from pg_publication_rel) altered(xid)
            """;

    /**
     * One row for each table, or one without a table. Partitions have the missing values of their root, which count only if they agree.
     * The text of money depends on the session. A system column keeps the transaction and the command that created its table, and
     * {@code ATTACH PARTITION} alters all other columns. The command id 0 is that of a first command, but also that of every row that
     * a recovery or a standby has replayed. So it counts only if the rows that later steps of the creation write have kept their ids.
     * Three catalogs are asked, because the image of a page in the WAL preserves the ids of that page.
     */
    private static final String SHAPES = """
            select (select cast(pg_current_snapshot() as text)) as snapshot,
                   (select cast(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end as text)) as wal_end,
                   cast(extract(epoch from statement_timestamp()) * 1000000 as bigint) as micros,
                   (select cast(oid as bigint) from pg_database where datname = current_database()) as database, shape.*
            from (select) once left join wanted on true left join lateral (
                select cast(c.oid as bigint) as oid, c.relreplident, c.relkind, c.relpersistence = 'u' as unlogged, c.relispartition,
                    sent.terms, sent.published, sent.actions, sent.of_root, leaves.has_unlogged, list.qual, coalesce(leaves.tuples, -1) as tuples,
                    c.relkind = 'r' and exists (select from pg_inherits where inhparent = c.oid) as has_children,
                    (select count(*) from pg_index where c.relispartition and indisprimary
                        and indrelid = any (cast(ancestors.ancestor_oids as oid[]))) as keyed_ancestors,
                       leaves.files, leaves.partitions, leaves.attach_xids, leaves.created, leaves.new_file_xids,
                       (select bytes{nspname} from pg_namespace where oid = c.relnamespace) as schema, bytes{c.relname} as name,
                       array(select cast(unnest((cast(indkey as int2[]))[0 : indnkeyatts - 1]) as bigint)
                             from pg_index where indrelid = c.oid and indisprimary) as primary_key,
                       (select not indimmediate from pg_index where indrelid = c.oid and indisprimary) as is_deferrable,
                       array(select cast(unnest((cast(indkey as int2[]))[0 : indnkeyatts - 1]) as bigint) %s) as identity,
                       array(select bytes{attname} from excluded e join pg_attribute a on a.attrelid = e.oid and a.attnum = e.number
                      where e.oid = c.oid or e.oid = any (cast(ancestors.ancestor_oids as oid[]))) as excluded,
                list.numbers is not null as has_list, ancestors.*, attributes.*, leaf_identities.*
                from pg_class c
                left join lateral (
                    select r.oid, nullif(to_jsonb(r) -> 'prattrs', 'null') as numbers, to_jsonb(r) ->> 'prqual' as qual
                    from pg_publication_rel r where r.prrelid = c.oid and r.prpubid = (select oid from publication)
                        and c.relnamespace not in (select oid from schemas) offset 0) list on true
                left join lateral (
                    select 1 + abs(cast(hashtext(concat(p.actions, coalesce(entries.oldest, p.oid), ':',
                            case when list.qual is not null then list.oid end, entries.attachments)) as bigint)) as terms,
                        case when not p.pubviaroot then c.relkind = 'r'
                            when p.puballtables then not c.relispartition else not entries.of_ancestor end as published,
                        p.actions, c.relispartition and (p.puballtables or entries.of_root) as of_root
                    from publication p, lateral (
                        select min(entry) as oldest, bool_or(line.oid <> c.oid) as of_ancestor,
                            bool_or(c.relispartition and line.oid = pg_partition_root(c.oid)) as of_root,
                            case when bool_and(line.oid <> c.oid) then array(select xmin from pg_inherits
                                where inhrelid = any (array(select relid from pg_partition_ancestors(c.oid))) order by inhrelid) end as attachments
                        from (select c.oid union select relid from pg_partition_ancestors(c.oid) where c.relispartition) line(oid),
                            lateral (select oid from pg_publication_rel where prrelid = line.oid and prpubid = p.oid
                                union all
                                select entry from schemas where oid = (select relnamespace from pg_class where oid = line.oid)
                                offset 0) e(entry)) entries
                    where c.relkind in ('r', 'p') and c.relpersistence = 'p' and c.oid >= 16384
                        and p.puballtables = (entries.oldest is null)) sent on true
                cross join lateral (
                    with recursive down(oid) as (
                        select c.oid
                        union all
                        select unnest(array(select inhrelid from pg_inherits where inhparent = down.oid and not inhdetachpending))
                        from down where c.relkind = 'p')
                    select array_agg(oid) as oids, cast(sum(cast(file as bigint) - cast(oid as bigint)) as bigint) as files,
                        cast(sum((select reltuples from pg_class where oid = leaf.oid and reltuples >= 0)) as bigint) as tuples,
                           array(select cast(oid as bigint) from down where oid <> c.oid order by 1) as partitions,
                           exists (select from down where oid <> c.oid and (
                               select relkind = 'f' or relkind = 'r' and relpersistence <> 'p' from pg_class where oid = down.oid)) as has_unlogged,
                           array(select (select case when relfilenode = oid then 0
                                                     when relfilenode <> 0 then cast(cast(xmin as text) as bigint) end
                                         from pg_class where oid = down.oid)
                                 from down where oid <> c.oid order by down.oid) as new_file_xids,
                           array(select coalesce((select cast(cast(xmin as text) as bigint) from pg_inherits where inhrelid = down.oid
                                     and xmin <> (select xmin from pg_attribute where attrelid = down.oid and attname = 'tableoid')), 0)
                                 from down where oid <> c.oid order by down.oid) as attach_xids,
                           array(select cast(oid as bigint) from down where oid <> c.oid and exists (
                               select from pg_attribute s, pg_attribute a where s.attrelid = down.oid and s.attname = 'tableoid'
                                   and a.attrelid = down.oid and a.attnum > 0 and a.xmin = s.xmin and a.cmin = s.cmin
                                   and a.xmax = 0 and s.xmax = 0
                                   and not (s.cmin = '0' and (pg_is_in_recovery() or exists (
                                       select from pg_inherits i, pg_class k, pg_depend d
                                       where i.inhrelid = down.oid and k.oid = down.oid and d.classid = k.tableoid and d.objid = down.oid
                                           and d.refclassid = k.tableoid and d.refobjid = i.inhparent
                                           and (i.cmin = '0' or d.cmin = '0' or k.cmin = '0' and k.xmin = s.xmin))))
                                   offset 0)) as created
                    from (select oid, (select relfilenode from pg_class where oid = down.oid) as file from down) leaf
                    where file <> 0) leaves
                left join lateral (
                    with keyed(names) as (
                        select array(select attname from pg_attribute
                                     where attrelid = i.indrelid and attnum = any ((cast(indkey as int2[]))[0 : indnkeyatts - 1]))
                        from pg_index i
                        where c.relkind = 'p' and indrelid = any (leaves.oids) and indimmediate and indisvalid
                            and (select relreplident = 'd' and indisprimary or relreplident = 'i' and indisreplident
                                 from pg_class where oid = i.indrelid))
                    select exists (select from pg_class where oid = any (leaves.oids) and relreplident = 'f') as has_full_leaf,
                        case when exists (select from keyed) then array(
                            select cast(attnum as bigint) from pg_attribute a where attrelid = c.oid and attnum > 0
                                and not exists (select from keyed where a.attname <> all (names)) order by 1) end as leaf_key
                    where c.relkind = 'p' offset 0) leaf_identities on true
                cross join lateral (
                    with recursive up(oid, depth) as (
                        select c.oid, 0
                        union all
                        select unnest(array(select inhparent from pg_inherits where inhrelid = up.oid)), depth + 1 from up)
                    select array_agg(cast(oid as bigint)) as ancestor_oids,
                           array_agg((select bytes{nspname} from pg_namespace
                                      where oid = (select relnamespace from pg_class where oid = line.oid))) as ancestor_schemas,
                           array_agg((select bytes{relname} from pg_class where oid = line.oid)) as ancestor_names
                    from (select oid from up where depth > 0 group by oid order by min(depth), oid) line) ancestors
                cross join lateral (
                    select array_agg(bytes{attname}) as names, array_agg(cast(atttypid as bigint)) as types,
                           array_agg(cast(atttypmod as bigint)) as modifiers, array_agg(attnotnull) as not_nulls,
                           array_agg(nondeterministic) as nondeterministic,
                           array_agg(cast(cast(xmin as text) as bigint)) as xids, array_agg(attgenerated <> '') as generated,
                        array_agg(attstorage in ('x', 'e') and (c.relkind = 'p' or c.reltoastrelid <> 0)) as toastable,
                           array_agg(case when attisdropped then 'DROPPED'
                                          when list.numbers @> to_jsonb(attnum) then 'PUBLISHED'
                                          when list.numbers is not null then 'NOT_LISTED'
                                          when attgenerated = '' or attgenerated = 's' and (select sends_generated from publication)
                                          then 'PUBLISHED' else 'GENERATED' end) as presences,
                           array_agg(case when cardinality(missing) = 0 then 'NULL'
                                          when cardinality(missing) = 1 and octet_length(missing[1]) <= 1024
                                               and atttypid not in (cast('money' as regtype), cast('money[]' as regtype))
                                          then 'VALUE' else 'UNKNOWN' end) as missing_kinds,
                           array_agg(bytes{coalesce(left(missing[1], 1024), '')}) as missing_values
                    from (select a.xmin, attnum, attname, atttypid, atttypmod, attnotnull, attisdropped, attgenerated, attstorage,
                                 coalesce((select not collisdeterministic from pg_collation l where l.oid = a.attcollation), false) as nondeterministic,
                                 array(select distinct array_to_string(m.attmissingval, '') from pg_attribute m
                                       where (a.atthasmissing or c.relkind = 'p') and m.attrelid = any (leaves.oids)
                                         and m.attname = a.attname and m.atthasmissing) as missing
                          from pg_attribute a where a.attrelid = c.oid and a.attnum > 0 order by a.attnum) ordered) attributes
                where c.oid = wanted.oid and c.relkind not in ('i', 'I', 't', 'c') offset 0) shape on true
            """.formatted(FROM_IDENTITY_INDEX);

    final String asked;
    final String publishedOrAsked;
    final String digest;

    TableShapeSql(int majorVersion) {
        String publication = PUBLICATION.formatted(majorVersion >= PUBLISHES_SCHEMAS ? SCHEMAS : NO_SCHEMAS);
        asked = CatalogText.expand(publication + EXCLUDED + ASKED + SHAPES);
        publishedOrAsked = CatalogText.expand(publication + EXCLUDED + PUBLISHED_OR_ASKED + SHAPES);
        digest = publication + PUBLISHED_OR_ASKED + DIGEST;
    }
}
