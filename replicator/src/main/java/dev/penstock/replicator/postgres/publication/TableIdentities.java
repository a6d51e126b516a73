package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.identity.IdentityGuard;
import dev.penstock.replicator.identity.TableIdentity;
import dev.penstock.replicator.identity.TableIdentity.Entry;
import dev.penstock.replicator.identity.TableIdentity.Generated;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.ReplicaIdentities;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The guard's facts about some tables, over all publications of the database. They are those of Postgres, whatever a source drops, so an
 * excluded column does not count. Immutable.
 */
public final class TableIdentities {

    /**
     * One row for each table and publication that covers it, or one without a publication. With {@code publish_via_partition_root} the entry
     * of the topmost listed ancestor applies. In a publication of all tables the listed ones are exceptions. Unlike the stream, the check
     * of a write heeds a row filter even if the table's schema is listed too. Only the text of a row filter takes a lock, and it is
     * needed only beside a column list.
     */
    private static final String ENTRIES = """
            with publication as (
              select oid, pubname, puballtables, pubviaroot, pubupdate, pubdelete, to_jsonb(p) ->> 'pubgencols' = 's' as sends_generated
                from pg_publication p),
            schemas(publication, oid) as ({schemas})
            select cast(c.oid as bigint), pg_has_role(c.relowner, 'usage'),
                   array(select cast(attname as text) from pg_attribute
                          where attrelid = c.oid and attgenerated = 's' and not attisdropped and {checks} order by attnum),
                   array(select cast(attname as text) from pg_attribute
                          where attrelid = c.oid and attgenerated = 'v' and not attisdropped order by attnum),
                   (select sends_generated from publication where pubname = ?), entry.*
              from pg_class c left join lateral (
                select p.pubname, p.pubupdate, p.pubdelete, p.sends_generated, cast(r.prrelid as bigint),
                       array(select cast(attname as text) from pg_attribute
                              where {list} is not null and attrelid = r.prrelid and attnum = any ({list}) order by attnum),
                       array(select cast(attname as text) from pg_attribute
                              where {filter} is not null and attrelid = r.prrelid and strpos({filter}, ':varattno ' || attnum || ' ') > 0
                              order by attnum),
                       case when {list} is not null then {sql} end
                  from publication p
                  cross join lateral (
                    select (array_agg(line.oid order by line.place desc))[1] as top
                      from (select c.oid, 0 union all
                            select relid, place from pg_partition_ancestors(c.oid) with ordinality a(relid, place)
                             where c.relispartition) line(oid, place)
                     where (select true from pg_publication_rel where prrelid = line.oid and prpubid = p.oid)
                        or (p.oid, (select relnamespace from pg_class where oid = line.oid)) in (table schemas)) named
                  left join lateral (
                    select * from pg_publication_rel
                     where prpubid = p.oid and prrelid = case when p.pubviaroot then named.top else c.oid end offset 0) r on true
                 where p.puballtables = (named.top is null) order by p.pubname offset 0) entry on true
             where c.oid = any (cast(? as oid[]))
            """;

    private static final String WITH_CHILDREN = """
            with recursive down(oid) as (
              select unnest(cast(? as oid[])) union select inhrelid from down join pg_inherits on inhparent = down.oid)
            select cast(oid as bigint) from down
            """;

    /** The first version of Postgres that can publish generated columns, and that demands those of a replica identity. */
    private static final int CHECKS_GENERATED = 18;

    /** @param sendsGenerated whether the source's publication does, or will when Penstock creates it */
    private record Row(int oid, boolean owned, Generated generated, boolean sendsGenerated, Optional<Entry> entry) {}

    private final Map<Integer, TableIdentity> present = new HashMap<>();
    private final Map<Integer, TableIdentity> published = new HashMap<>();

    /** @param publication that of the source, which need not exist yet */
    public TableIdentities(Connection connection, String publication, Collection<TableShape> shapes)
            throws SQLException {
        Map<Integer, TableShape> tables = new HashMap<>();
        shapes.stream().filter(TableShape::isTable).forEach(table -> tables.put(table.oid(), table));
        if (tables.isEmpty()) {
            return;
        }
        String sql = sql(connection.getMetaData().getDatabaseMajorVersion());
        Queries.list(connection, sql, row -> row(row, tables), publication, Queries.array(tables.keySet())).stream()
                .collect(Collectors.groupingBy(Row::oid))
                .forEach((oid, rows) -> {
                    TableShape table = Objects.requireNonNull(tables.get(oid));
                    TableIdentity facts = facts(table, rows);
                    present.put(oid, facts);
                    published.put(
                            oid, facts.publishedBy(publication, rows.getFirst().sendsGenerated, table.storesRows()));
                });
    }

    /** Returns these tables with their partitions and the tables that inherit from them, all of which {@code FOR TABLE} publishes. */
    public static Set<Integer> withChildren(Connection connection, Collection<Integer> oids) throws SQLException {
        return oids.isEmpty()
                ? Set.of()
                : Set.copyOf(Queries.list(connection, WITH_CHILDREN, row -> (int) row.getLong(1), Queries.array(oids)));
    }

    private static String sql(int majorVersion) {
        boolean restricts = majorVersion >= TableShapeSql.PUBLISHES_SCHEMAS;
        return ENTRIES.replace(
                        "{schemas}",
                        restricts
                                ? "select pnpubid, pnnspid from pg_publication_namespace"
                                : "select cast(0 as oid), cast(0 as oid)")
                .replace("{checks}", String.valueOf(majorVersion >= CHECKS_GENERATED))
                .replace("{list}", restricts ? "cast(r.prattrs as int2[])" : "cast(null as int2[])")
                .replace("{filter}", restricts ? "cast(r.prqual as text)" : "cast(null as text)")
                .replace("{sql}", restricts ? "pg_get_expr(r.prqual, r.prrelid)" : "''");
    }

    private static Row row(ResultSet row, Map<Integer, TableShape> tables) throws SQLException {
        TableShape table = Objects.requireNonNull(tables.get((int) row.getLong(1)));
        return new Row(
                table.oid(),
                row.getBoolean(2),
                new Generated(Queries.texts(row, 3), Queries.texts(row, 4)),
                row.getObject(5) == null || row.getBoolean(5),
                row.getString(6) == null ? Optional.empty() : Optional.of(entry(row, table)));
    }

    private static Entry entry(ResultSet row, TableShape table) throws SQLException {
        int listed = (int) row.getLong(10);
        return new Entry(
                row.getString(6),
                row.getBoolean(7),
                row.getBoolean(8),
                row.getBoolean(9),
                table.ancestors().stream()
                        .filter(ancestor -> ancestor.oid() == listed)
                        .map(TableVersion.Ancestor::name)
                        .findFirst()
                        .orElse(table.name()),
                Queries.texts(row, 11),
                Queries.texts(row, 12),
                Objects.toString(row.getString(13), ""));
    }

    private static TableIdentity facts(TableShape table, List<Row> rows) {
        return new TableIdentity(
                table.name(),
                table.storesRows() && !table.unlogged(),
                rows.getFirst().owned,
                table.identity(),
                table.identityIndex(),
                table.key().primaryKey(),
                table.key().deferrable(),
                !table.eventKey().equals(table.key()),
                rows.getFirst().generated,
                rows.stream().flatMap(row -> row.entry.stream()).toList());
    }

    /** Returns the table as it is. It is empty for what is no table, or has been dropped. */
    public Optional<TableIdentity> present(TableShape table) {
        return Optional.ofNullable(present.get(table.oid()));
    }

    /** Returns the table as it is once the source's publication sends all its changes. */
    public Optional<TableIdentity> published(TableShape table) {
        return Optional.ofNullable(published.get(table.oid()));
    }

    public Optional<RejectedWrites> rejectionOncePublished(TableShape table) {
        return published(table).flatMap(IdentityGuard::rejection);
    }

    /** Returns what gives all these tables REPLICA IDENTITY FULL. */
    public IdentityAdvice toFull(Collection<TableShape> tables) {
        return IdentityAdvice.ofAll(tables.stream()
                .flatMap(table -> published(table).stream())
                .map(IdentityGuard::toFull)
                .toList());
    }

    /** Returns what takes back a REPLICA IDENTITY FULL with which Postgres rejects the table's writes. */
    public IdentityAdvice takeBack(TableShape table) {
        return present(table).map(IdentityGuard::takeBack).orElse(IdentityAdvice.NONE);
    }

    /** @param view has the tables that the publication covers, with their partitions */
    public ReplicaIdentities ofPublication(CatalogView view, CaptureFilter capture) {
        List<TableShape> all =
                view.tables().values().stream().sorted(TableShape.BY_NAME).toList();
        List<TableShape> named = all.stream().filter(capture::wantsOldValues).toList();
        return new ReplicaIdentities(
                advice(all, table -> toFull(view.family(table))),
                ancestors(view),
                advice(named, table -> toFull(List.of(table))),
                named.stream()
                        .filter(table -> takeBack(table).isRunnable())
                        .map(table -> table.name().text())
                        .toList(),
                all.stream()
                        .flatMap(table -> present(table).flatMap(IdentityGuard::rejection).stream())
                        .toList(),
                all.stream()
                        .filter(table -> !table.unlogged())
                        .flatMap(table -> rejectionOncePublished(table).stream())
                        .findFirst(),
                renamed(named, capture));
    }

    private static Map<String, List<TableName>> ancestors(CatalogView view) {
        return view.published().stream()
                .filter(TableShape::isPartition)
                .collect(Collectors.toMap(
                        table -> table.name().text(),
                        table -> table.ancestors().reversed().stream()
                                .filter(ancestor -> view.table(ancestor.oid()).isPresent())
                                .map(TableVersion.Ancestor::name)
                                .toList()));
    }

    private static Map<String, IdentityAdvice> advice(
            List<TableShape> tables, Function<TableShape, IdentityAdvice> advice) {
        Map<String, IdentityAdvice> byName = new HashMap<>();
        tables.forEach(table -> byName.put(table.name().text(), advice.apply(table)));
        byName.values().removeIf(IdentityAdvice.NONE::equals);
        return byName;
    }

    /** A partition has the former names of its ancestors too, so the topmost table that has had a name is the one that it means. */
    private static Map<String, String> renamed(List<TableShape> named, CaptureFilter capture) {
        Set<TableName> gone = new HashSet<>(new TableFilter(capture.definition().oldValues()).named());
        named.forEach(table -> {
            gone.remove(table.name());
            table.ancestors().forEach(ancestor -> gone.remove(ancestor.name()));
        });
        Map<String, String> renamed = new HashMap<>();
        named.stream()
                .sorted(Comparator.comparingInt(table -> table.ancestors().size()))
                .forEach(table -> capture.namesOf(table).stream()
                        .filter(gone::contains)
                        .forEach(former -> renamed.putIfAbsent(
                                former.exactText(), table.name().exactText())));
        return renamed;
    }
}
