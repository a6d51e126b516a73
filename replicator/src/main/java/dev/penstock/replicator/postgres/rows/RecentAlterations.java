package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.SilentChanges;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alterations of a table that can have changed its rows without events, and that can be later than a change which the slot has yet to
 * send. The slot decodes with catalogs that are no older than its {@code catalog_xmin}, so older alterations precede all its changes.
 *
 * @param seenIn sees all of them
 */
record RecentAlterations(TableShape table, Snapshot seenIn, List<Alteration> all) {
    enum Kind {
        /** ALTER TABLE has rewritten the rows. It makes a new TOAST table, which TRUNCATE, VACUUM FULL and CLUSTER do not. */
        REWRITE,
        ATTRIBUTE,
        ATTACHMENT,
        /** The publication, its entry for the table, the table's ancestors or its schema have changed. */
        PUBLICATION
    }

    /** @param id the number of the attribute, or the oid of the partition */
    record Alteration(Kind kind, int id, int xid) {}

    /** A system column keeps the transaction that has created its table. */
    private static final String QUERY = """
            with asked(oid, tree, line, publication, slot) as (
                select cast(? as oid), cast(? as oid[]), cast(? as oid[]), cast(? as name), cast(? as name))
            select kind, cast(id as bigint), cast(cast(xid as text) as bigint) from asked, lateral (
                select 'REWRITE', c.oid, toast.xmin from pg_class c, pg_attribute toast, pg_attribute own
                 where c.oid = any (tree) and c.relfilenode <> c.oid and toast.attrelid = c.reltoastrelid and toast.attname = 'tableoid'
                   and own.attrelid = c.oid and own.attname = 'tableoid' and (toast.xmin <> own.xmin or c.reltoastrelid > c.relfilenode)
                union all
                select 'ATTRIBUTE', cast(cast(attnum as int) as oid), xmin from pg_attribute where attrelid = asked.oid and attnum > 0
                union all
                select 'ATTACHMENT', inhrelid, xmin from pg_inherits where inhrelid = any (tree)
                union all
                select 'PUBLICATION', p.oid, p.xmin from pg_publication p where pubname = publication
                union all
                select 'PUBLICATION', r.oid, r.xmin from pg_publication_rel r join pg_publication p on p.oid = r.prpubid
                 where pubname = publication and prrelid = any (line)
                union all
                select 'PUBLICATION', inhrelid, i.xmin from pg_inherits i, pg_attribute own
                 where inhrelid = any (line) and own.attrelid = inhrelid and own.attname = 'tableoid' and i.xmin <> own.xmin
                union all
                select 'PUBLICATION', d.objid, d.xmin from pg_depend d, pg_attribute own
                 where d.classid = cast('pg_class' as regclass) and d.objid = any (line) and d.refclassid = cast('pg_namespace' as regclass)
                   and own.attrelid = d.objid and own.attname = 'tableoid' and d.xmin <> own.xmin) altered(kind, id, xid)
             where age(xid) between 0 and coalesce((select age(catalog_xmin) from pg_replication_slots where slot_name = slot), 2147483647)""";

    static RecentAlterations of(Connection connection, PgSettings settings, TableShape table, Snapshot seenIn)
            throws SQLException {
        return new RecentAlterations(
                table,
                seenIn,
                Queries.list(
                        connection,
                        QUERY,
                        row -> new Alteration(
                                Kind.valueOf(row.getString(1)), (int) row.getLong(2), (int) row.getLong(3)),
                        Integer.toUnsignedLong(table.oid()),
                        withTable(table, table.partitions().stream().map(TableShape.Partition::oid)),
                        withTable(table, table.ancestors().stream().map(TableVersion.Ancestor::oid)),
                        settings.publication(),
                        settings.slot()));
    }

    private static String withTable(TableShape table, Stream<Integer> others) {
        return Queries.array(Stream.concat(Stream.of(table.oid()), others).toList());
    }

    /** Returns what they mean for the values that a request asks for. */
    SilentChanges concerning(ValueRequest request) {
        Set<Integer> attached = each(Kind.ATTACHMENT, Alteration::id);
        boolean concernsAll = request.membership() != table.membership().terms()
                || table.partitions().stream().anyMatch(one -> one.mayHaveBroughtRows() && attached.contains(one.oid()))
                || request.key().stream()
                        .anyMatch(i -> mayHaveOtherValues(request.columns().get(i)));
        return new SilentChanges(
                seenIn,
                request.wanted().stream()
                        .filter(i -> concernsAll
                                || mayHaveOtherValues(request.columns().get(i)))
                        .boxed()
                        .collect(Collectors.toSet()),
                each(Kind.PUBLICATION, Alteration::xid),
                all.stream().map(Alteration::xid).collect(Collectors.toSet()));
    }

    /**
     * A column may have been rewritten if it was altered. It may also have taken the name and the place of a dropped one, so that the stream
     * announces the same columns as before, and a later update seems to write another column.
     */
    private boolean mayHaveOtherValues(ValueRequest.Column column) {
        Set<Integer> altered = each(Kind.ATTRIBUTE, Alteration::id);
        boolean isRewritten = !each(Kind.REWRITE, Alteration::id).isEmpty();
        return column.numbers().stream()
                .filter(altered::contains)
                .anyMatch(number -> isRewritten
                        || table.attributes().stream()
                                .anyMatch(one ->
                                        one.isDropped() && one.number() < number && altered.contains(one.number())));
    }

    private Set<Integer> each(Kind kind, Function<Alteration, Integer> part) {
        return all.stream().filter(one -> one.kind == kind).map(part).collect(Collectors.toSet());
    }
}
