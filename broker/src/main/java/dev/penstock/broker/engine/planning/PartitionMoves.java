package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;

/**
 * Postgres sends a row that moves between partitions as a delete and an insert with different keys. Both get a third key, the hash of the
 * delete's position. It is the only key that two subjects can share, and it must not change. Stateless.
 */
final class PartitionMoves {

    /** A trigger of the new partition can write to other tables between the two events. */
    private static final int MAX_EVENTS_BETWEEN = 16;

    /** The offsets of the two events differ by at most this. */
    static final int MAX_DISTANCE = MAX_EVENTS_BETWEEN + 2;

    private PartitionMoves() {}

    /** Returns 0 if the event is no part of a move. A delete and an insert of different rows can look like one, and then only wait longer. */
    static long key(LogBatch batch, int i) {
        Action action = batch.columns().action(i);
        int root = action == Action.DELETE || action == Action.INSERT ? rootOf(batch, i) : 0;
        if (root == 0) {
            return 0;
        }
        SourcePosition at = batch.columns().position(i);
        if (action == Action.DELETE) {
            return hash(root, at, at.ordinal());
        }
        int first = i;
        while (first > 0
                && i - first <= MAX_EVENTS_BETWEEN
                && batch.columns().position(first - 1).commitLsn().equals(at.commitLsn())) {
            first--;
            if (rootOf(batch, first) == root && batch.columns().action(first) != Action.SCHEMA) {
                return batch.columns().action(first) == Action.DELETE ? key(batch, first) : 0;
            }
        }
        // The delete may end the batch before this one.
        long ordinal = batch.columns().position(first).ordinal();
        return first == 0 && ordinal > 0 ? hash(root, at, ordinal - 1) : 0;
    }

    /** Returns the oid of the partitioned table, whether the event names it or its partition; 0 for other events. */
    private static int rootOf(LogBatch batch, int i) {
        TableVersion table = batch.version(i).orElse(null);
        if (table == null) {
            return 0;
        }
        if (!table.ancestors().isEmpty()) {
            return table.ancestors().get(table.ancestors().size() - 1).oid();
        }
        return table.origin().partitions().oids().isEmpty() ? 0 : table.origin().oid();
    }

    private static long hash(int root, SourcePosition transaction, long ordinal) {
        return KeyHash.finish(
                KeyHash.finish(KeyHash.finish(transaction.commitLsn().value()) + root) + ordinal);
    }
}
