package dev.penstock.replicator.flow;

import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.storage.json.OldRow;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an old row is whole. For partitions that are published as their root, Postgres marks it by the root's replica identity, but
 * the partition's identity decides what is in it, and the rest is null. A change does not name its partition. Before the first row of each
 * partition, Postgres announces the root and then the partition. One thread.
 */
final class PartitionIdentities {
    /** The partitions of one root that have sent rows. */
    private static final class Partitions {
        final Set<Integer> full = new HashSet<>();

        /** The names of the columns in the old rows of each of the others. */
        final Map<Integer, List<String>> keys = new HashMap<>();

        /** The indexes of the root's columns that none of these has. */
        int[] outsideKeys = {};

        void note(Relation root, Relation partition) {
            if (partition.identity() == Relation.Identity.FULL) {
                keys.remove(partition.oid());
                full.add(partition.oid());
            } else {
                full.remove(partition.oid());
                // Postgres applies the root's list of columns to the partition's numbers, and then announces other
                // columns.
                boolean hasSameColumns =
                        Set.copyOf(names(root, _ -> true)).equals(Set.copyOf(names(partition, _ -> true)));
                keys.put(
                        partition.oid(),
                        hasSameColumns ? names(partition, Relation.Column::identity) : names(root, _ -> true));
            }
            Set<String> inKeys = keys.values().stream().flatMap(List::stream).collect(Collectors.toSet());
            outsideKeys = IntStream.range(0, root.columns().size())
                    .filter(i -> !inKeys.contains(root.columns().get(i).name()))
                    .toArray();
        }

        private static List<String> names(Relation relation, Predicate<Relation.Column> test) {
            return relation.columns().stream()
                    .filter(test)
                    .map(Relation.Column::name)
                    .toList();
        }

        boolean isWhole(Tuple old) {
            return !full.isEmpty()
                    && (keys.isEmpty() || IntStream.of(outsideKeys).anyMatch(i -> i < old.size() && !old.isNull(i)));
        }
    }

    private @Nullable Relation announcedBefore;
    private @Nullable Relation announced;
    private final Map<Integer, Partitions> byRoot = new HashMap<>();

    void announce(Relation relation) {
        announcedBefore = announced;
        announced = relation;
    }

    /** Forgets the last announcements: before a TRUNCATE they are the truncated tables. */
    void truncated() {
        announcedBefore = null;
        announced = null;
    }

    /** Returns the change with its old row marked as a key, unless it is known to be whole. */
    RowChange asLogged(RowChange change) {
        if (announced != null) {
            if (announcedBefore != null
                    && announcedBefore.oid() == change.relation()
                    && announced.oid() != change.relation()) {
                byRoot.computeIfAbsent(change.relation(), _ -> new Partitions()).note(announcedBefore, announced);
            }
            truncated();
        }
        Partitions partitions = byRoot.isEmpty() ? null : byRoot.get(change.relation());
        if (partitions == null) {
            return change;
        }
        return switch (change) {
            case PgOutputMessage.Insert _ -> change;
            case PgOutputMessage.Update update -> {
                Tuple old = update.old();
                yield old == null
                        ? change
                        : new PgOutputMessage.Update(update.relation(), old, !partitions.isWhole(old), update.row());
            }
            case PgOutputMessage.Delete delete ->
                new PgOutputMessage.Delete(delete.relation(), !partitions.isWhole(delete.old()), delete.old());
        };
    }

    /** Returns what an update of a root has of its old row, if that is whole or if the root's replica identity suggests that it is. */
    Optional<OldRow> oldRowOf(RowChange logged, Supplier<Optional<TableVersion>> version) {
        if (byRoot.isEmpty()
                || !(logged instanceof PgOutputMessage.Update update)
                || !byRoot.containsKey(update.relation())) {
            return Optional.empty();
        }
        if (update.old() != null && !update.oldIsKey()) {
            return Optional.of(OldRow.FULL);
        }
        return version.get()
                .filter(root -> root.replicaIdentity() == TableVersion.ReplicaIdentity.FULL)
                .map(_ -> OldRow.KEY);
    }
}
