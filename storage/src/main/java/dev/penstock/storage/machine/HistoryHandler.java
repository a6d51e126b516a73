package dev.penstock.storage.machine;

import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.table.HistoryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Begins histories. Touches one row. */
final class HistoryHandler {

    private Optional<ClusterHistory> current;

    HistoryHandler(KeyReader stored) {
        current = HistoryTable.get(stored);
    }

    Reply begin(ApplyContext entry, HistoryCommand.BeginHistory c) {
        boolean isRestore = c.kind() == ClusterHistory.Kind.RESTORED;
        if (current.isPresent() && (!isRestore || current.get().id().equals(c.id()))) {
            return new Reply.Done();
        }
        List<ClusterHistory.Ancestor> ancestors = new ArrayList<>();
        if (isRestore) {
            ancestors.add(
                    new ClusterHistory.Ancestor(current.map(ClusterHistory::id), c.parentCluster(), entry.index - 1));
            current.ifPresent(parent -> ancestors.addAll(parent.ancestors()));
        }
        put(entry, new ClusterHistory(c.id(), c.cluster(), c.kind(), entry.index, entry.wallMillis, ancestors));
        return new Reply.Done();
    }

    /** Restored nodes begin their history each on its own, without a common time. It gets that of their first entry. */
    void date(ApplyContext entry) {
        if (current.isPresent() && current.get().begunMillis() == 0 && entry.wallMillis != 0) {
            put(entry, current.get().begunAt(entry.wallMillis));
        }
    }

    private void put(ApplyContext entry, ClusterHistory history) {
        HistoryTable.put(entry.tx, history);
        current = Optional.of(history);
    }
}
