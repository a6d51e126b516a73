package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.IdentityRules;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.feed.SourceSession.NamedTable;
import dev.penstock.replicator.feed.SourceSession.Shapes;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Catalog queries about tables and types, on the plain connection. One thread. */
public final class PgCatalog {

    /** Each alteration gives the row of its table, schema or attribute a new {@code xmin}. */
    private static final String SHAPES = """
            select cast(pg_catalog.pg_current_snapshot() as text), array(
                select row(c.xmin, n.xmin) from pg_catalog.pg_class c
                join pg_catalog.pg_namespace n on n.oid = c.relnamespace
                where c.oid = any (cast(? as pg_catalog.oid[]))), array(
                select a.xmin from pg_catalog.pg_type t join pg_catalog.pg_attribute a on a.attrelid = t.typrelid
                where t.oid = any (cast(? as pg_catalog.oid[])) and t.typrelid <> 0)
            """;

    /** Shortest time between two looks: where many small transactions arrive, one is for all that did since. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final String NAMES = """
            select cast(c.oid as bigint), n.nspname, c.relname, cast(cast(
              case when pg_catalog.age(n.xmin) between 0 and pg_catalog.age(c.xmin) then n.xmin else c.xmin end
              as text) as bigint)
            from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
            where c.oid = any (cast(? as pg_catalog.oid[]))
            """;

    /** The types and all their parts. Only base types have a name: an application's enum may be called vector too. */
    private static final String TYPES = """
            with recursive made(id) as (
              select pg_catalog.unnest(cast(? as pg_catalog.oid[]))
              union
              select part.id
              from made join pg_catalog.pg_type t on t.oid = made.id
              cross join lateral (
                select case when t.typbasetype <> 0 then t.typbasetype else t.typelem end
                where t.typbasetype <> 0 or (t.typcategory = 'A' and t.typelem <> 0)
                union all
                select a.atttypid from pg_catalog.pg_attribute a
                where t.typtype = 'c' and a.attrelid = t.typrelid and a.attnum > 0 and not a.attisdropped
              ) part(id)
            )
            select cast(t.oid as bigint), cast(t.typbasetype as bigint),
              cast(case when t.typcategory = 'A' then t.typelem else 0 end as bigint), coalesce(e.typdelim, ','),
              case when t.typtype = 'b' then t.typname else '' end,
              coalesce(attributes.names, '{}'), coalesce(attributes.types, '{}'), coalesce(attributes.xids, '{}')
            from made
            join pg_catalog.pg_type t on t.oid = made.id
            left join pg_catalog.pg_type e on e.oid = t.typelem
            cross join lateral (
              select array_agg(case when a.attisdropped then '' else cast(a.attname as text) end order by a.attnum),
                array_agg(cast(a.atttypid as bigint) order by a.attnum),
                array_agg(case when pg_catalog.age(a.xmin) between 0 and 1000000000
                  then cast(cast(a.xmin as text) as bigint) else 0 end order by a.attnum)
              from pg_catalog.pg_attribute a
              where t.typtype = 'c' and a.attrelid = t.typrelid and a.attnum > 0
            ) attributes(names, types, xids)
            """;

    private final PgSettings settings;
    private final Connection admin;
    private final RecentViews views;
    private long lookedNanos = System.nanoTime() - LOOK_NANOS;

    public PgCatalog(PgSettings settings, Connection admin) {
        this.settings = settings;
        this.admin = admin;
        this.views = new RecentViews(admin, settings);
    }

    /** Waits until the catalog shows the effects of the transaction, or the time limit is over. */
    public Snapshot awaitSeen(int xid, long nanos) throws SourceFault {
        long begun = System.nanoTime();
        Snapshot now = snapshotFor(xid);
        while (!now.sees(xid) && System.nanoTime() - begun < nanos) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            now = snapshotFor(xid);
        }
        return now;
    }

    private Snapshot snapshotFor(int xid) throws SourceFault {
        try {
            return views.snapshotFor(xid);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up which transactions are over");
        }
    }

    public CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) throws SourceFault {
        try {
            return views.present(oids, announced);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of tables");
        }
    }

    public CatalogView describeAfter(int xid, Relation relation) throws SourceFault {
        try {
            views.advanceTo(xid);
            return views.of(relation);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of a table");
        }
    }

    public void forgetViews() {
        views.forget();
    }

    /** Returns the key with the names that the relation has, because columns may have been renamed after the change. */
    public Optional<KeyFacts> keys(Relation relation) throws SourceFault {
        try {
            return views.of(relation)
                    .table(relation.oid())
                    .map(table -> IdentityRules.key(table, keyIn(relation, table), relation));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the key of a table");
        }
    }

    private static KeyFacts keyIn(Relation relation, TableShape table) {
        KeyFacts key = table.key();
        if (RenamedColumns.hasAll(relation, key.primaryKey())) {
            return key;
        }
        Map<String, Integer> types = new LinkedHashMap<>();
        table.relation().columns().forEach(column -> types.put(column.name(), column.type()));
        return new KeyFacts(
                new RenamedColumns(relation, types).before(key.primaryKey()), key.deferrable(), key.partitioned());
    }

    public Shapes shapes(Collection<Integer> tables, Collection<Integer> types) throws SourceFault {
        LockSupport.parkNanos(lookedNanos + LOOK_NANOS - System.nanoTime());
        lookedNanos = System.nanoTime();
        try (PreparedStatement statement = admin.prepareStatement(SHAPES)) {
            statement.setString(1, Queries.array(tables));
            statement.setString(2, Queries.array(types));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return new Shapes(Snapshot.parse(row.getString(1)), row.getString(2) + row.getString(3));
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up whether tables or types were altered");
        }
    }

    public Map<Integer, NamedTable> names(Collection<Integer> oids) throws SourceFault {
        try (PreparedStatement statement = admin.prepareStatement(NAMES)) {
            statement.setString(1, Queries.array(oids));
            Map<Integer, NamedTable> names = new HashMap<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    TableName name = new TableName(row.getString(2), row.getString(3));
                    names.put((int) row.getLong(1), new NamedTable(name, (int) row.getLong(4)));
                }
            }
            return names;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up names of tables");
        }
    }

    private static List<TypeDefinition.Attribute> attributes(ResultSet row) throws SQLException {
        String[] names = (String[]) row.getArray(6).getArray();
        Long[] types = (Long[]) row.getArray(7).getArray();
        Long[] xids = (Long[]) row.getArray(8).getArray();
        List<TypeDefinition.Attribute> attributes = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            attributes.add(new TypeDefinition.Attribute(names[i], types[i].intValue(), xids[i].intValue()));
        }
        return attributes;
    }

    public Map<Integer, TypeDefinition> types(Collection<Integer> oids) throws SourceFault {
        try (PreparedStatement statement = admin.prepareStatement(TYPES)) {
            statement.setString(1, Queries.array(oids));
            Map<Integer, TypeDefinition> types = new HashMap<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    types.put(
                            (int) row.getLong(1),
                            new TypeDefinition(
                                    row.getString(5),
                                    (int) row.getLong(2),
                                    (int) row.getLong(3),
                                    row.getString(4).charAt(0),
                                    attributes(row)));
                }
            }
            return types;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up types");
        }
    }
}
