package dev.penstock.storage.archive;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The sink that writes to a target, as the names of files tell it from others.
 *
 * @param history the one that it writes now
 * @param own that history, and those which the sink had before each restore
 * @param isDeleted says whether a history is that of a deleted sink of its cluster
 */
public record Author(String history, Set<String> own, Predicate<String> isDeleted) {

    /** @param groupId 0 for a sink that is not created yet */
    public static Author of(MachineView view, int groupId) {
        ClusterHistory cluster = view.history().orElse(null);
        if (cluster == null) {
            return new Author("", Set.of(), other -> false);
        }
        Set<String> existing = view.groups().stream()
                .map(group -> FileName.history(cluster.id(), group.id()))
                .collect(Collectors.toSet());
        return new Author(
                FileName.history(cluster.id(), groupId),
                FileName.histories(cluster, groupId),
                other -> other.startsWith(cluster.id().toString()) && !existing.contains(other));
    }

    /** Returns whether a history may belong to another sink that still writes. */
    boolean competesWith(String other) {
        return !own.contains(other) && !isDeleted.test(other);
    }

    boolean descendsFrom(String other) {
        return own.contains(other) && !history.equals(other);
    }
}
