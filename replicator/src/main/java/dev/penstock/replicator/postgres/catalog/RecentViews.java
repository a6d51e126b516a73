package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.connection.Distance;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What the catalog has said lately about the tables of a stream, which stands still during each query. A view that sees a transaction is as good for
 * it as a new one, because a quicker reader would have got just that view. If the server is distant and the stream announces many tables, as it does
 * after each connect, further tables are read in advance. One thread.
 */
final class RecentViews {

    /** Nothing is used for longer, because transaction ids are used again. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Postgres describes about this many tables in a millisecond, so those that are read in vain cost one more round trip. */
    private static final int TABLES_PER_MILLI = 5;

    private static final int MOST_IN_ADVANCE = 200;

    /** With fewer tables, reading in advance saves nothing. */
    private static final int MANY = 3;

    /** Tables that were created together tend to be published and changed together. */
    private static final String NEIGHBOURS = """
            select cast(oid as bigint) from pg_class
            where relkind in ('r', 'p') and relpersistence = 'p' and oid >= 16384 and oid not in (select unnest(cast(? as oid[])))
            order by abs(cast(oid as bigint) - ?) limit ?
            """;

    private final Connection connection;
    private final PgTableShapes shapes;
    private final Distance distance = new Distance();
    private final Map<Integer, CatalogView> byOid = new HashMap<>();
    private @Nullable Snapshot newest;
    private long sinceNanos = System.nanoTime();

    RecentViews(Connection connection, PgSettings settings) {
        this.connection = connection;
        this.shapes = new PgTableShapes(connection, settings, PgTableShapes.Sizes.OF_PUBLISHED);
    }

    /** Gives up the views that are too old for this transaction. */
    void advanceTo(int xid) {
        if (System.nanoTime() - sinceNanos > KEPT_NANOS) {
            forget();
        }
        byOid.values().removeIf(view -> !view.snapshot().sees(xid));
    }

    void forget() {
        byOid.clear();
        newest = null;
        sinceNanos = System.nanoTime();
    }

    /** Returns a snapshot that sees the transaction, or else the present one. */
    Snapshot snapshotFor(int xid) throws SQLException {
        advanceTo(xid);
        if (newest == null || !newest.sees(xid)) {
            long begunNanos = System.nanoTime();
            newest = Snapshot.parse(Queries.script(connection, "select cast(pg_current_snapshot() as text)")
                    .get(0));
            distance.responded(System.nanoTime() - begunNanos);
        }
        return newest;
    }

    /** Returns a view of this table alone. */
    CatalogView of(Relation relation) throws SQLException {
        CatalogView kept = byOid.get(relation.oid());
        if (kept != null
                && relation.columns().stream()
                        .allMatch(column -> kept.typeOf(column).isPresent())) {
            return kept.only(relation.oid());
        }
        Set<Integer> oids = new HashSet<>(Set.of(relation.oid()));
        long inAdvance = Math.min(MOST_IN_ADVANCE, distance.roundTripMillis() * TABLES_PER_MILLI);
        if (byOid.size() >= MANY && inAdvance > 0) {
            oids.addAll(Queries.list(
                    connection,
                    NEIGHBOURS,
                    row -> (int) row.getLong(1),
                    Queries.array(byOid.keySet()),
                    Integer.toUnsignedLong(relation.oid()),
                    inAdvance));
        }
        CatalogView view = shapes.describe(oids, relation.columns());
        oids.forEach(oid -> byOid.put(oid, view));
        newest = view.snapshot();
        return view.only(relation.oid());
    }

    /** Reads the present state. No older view is returned after it. */
    CatalogView present(Set<Integer> oids, List<Relation.Column> announced) throws SQLException {
        byOid.keySet().removeAll(oids);
        return shapes.describe(oids, announced);
    }
}
