package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Notices that a partitioned table was renamed, which Postgres announces neither for that table nor for its partitions. One thread. */
final class RootNames {

    /** The stream has a commit a moment before the catalog shows it. */
    private static final long SEEN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SourceSession session;
    /** By the oid of each watched table, the names that the partitioned tables of its family had when it was announced. */
    private final Map<Integer, Map<Integer, TableName>> announced = new HashMap<>();
    /** By oid, the names of all these partitioned tables at the last look. */
    private final Map<Integer, TableName> present = new HashMap<>();
    /** The transactions whose renames are in {@link #present}; null if a look is due. */
    private @Nullable Snapshot seen;

    private String digest = "";
    private int lastXid;

    RootNames(SourceSession session) {
        this.session = session;
    }

    /** Returns whether the table is watched, which it is unless it has neither an ancestor nor partitions. */
    boolean watch(TableShape table) {
        Map<Integer, TableName> names = new HashMap<>();
        table.ancestors().forEach(ancestor -> names.put(ancestor.oid(), ancestor.name()));
        if (table.key().partitioned()) {
            names.put(table.oid(), table.name());
        }
        if (names.isEmpty()) {
            return false;
        }
        announced.put(table.oid(), names);
        if (!present.entrySet().containsAll(names.entrySet())) {
            present.putAll(names);
            seen = null;
            digest = "";
        }
        return true;
    }

    /** Stops watching a table, and returns the partitioned tables of its family by their last known names. */
    List<TableVersion.Ancestor> forget(int oid) {
        Map<Integer, TableName> before = announced.remove(oid);
        return before == null
                ? List.of()
                : before.entrySet().stream()
                        .map(one -> new TableVersion.Ancestor(
                                one.getKey(), present.getOrDefault(one.getKey(), one.getValue())))
                        .toList();
    }

    /** Returns whether a name above a watched table has changed since its announcement. It asks only if the last look has not seen the transaction. */
    boolean haveChanged(int oid, int xid) throws SourceFault {
        Map<Integer, TableName> before = announced.get(oid);
        if (before == null) {
            return false;
        }
        if (seen == null || (xid != lastXid && !seen.sees(xid))) {
            // The transaction itself may have renamed the table.
            if (!look().sees(xid) && !session.mayBeAwaited()) {
                session.awaitSeen(xid, SEEN_NANOS);
                look();
            }
            lastXid = xid;
        }
        return !present.entrySet().containsAll(before.entrySet());
    }

    private Snapshot look() throws SourceFault {
        Set<Integer> oids = new HashSet<>(present.keySet());
        SourceSession.Shapes now = session.shapes(oids, Set.of());
        seen = now.seen();
        if (!now.digest().equals(digest)) {
            digest = now.digest();
            session.names(oids).forEach((oid, table) -> present.put(oid, table.name()));
            session.forgetViews();
        }
        return now.seen();
    }
}
