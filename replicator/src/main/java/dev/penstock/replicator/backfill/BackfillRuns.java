package dev.penstock.replicator.backfill;

import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The runs of all unfinished backfills. A paused one has a run too, because its rows go on changing. Replicator thread only. */
final class BackfillRuns {
    private final BackfillLog log;
    private final Map<Long, BackfillRun> byId = new HashMap<>();
    private Map<TableName, List<BackfillRun>> byTable = Map.of();

    /** It must be made before the connection's first change, so that a run finds each change here or in the log. */
    BackfillRuns(BackfillLog log) {
        this.log = log;
        refresh();
    }

    /** Follows the log, and returns the backfills of tables that are running. */
    List<BackfillState> refresh() {
        List<BackfillState> unfinished = log.backfills().stream()
                .filter(one -> !one.phase().isOver() && !log.isOfDocuments(one))
                .toList();
        byId.keySet().retainAll(unfinished.stream().map(BackfillState::id).collect(Collectors.toSet()));
        byTable = unfinished.stream().map(this::of).collect(Collectors.groupingBy(run -> run.table));
        return unfinished.stream()
                .filter(one -> one.phase() == BackfillState.Phase.RUNNING)
                .toList();
    }

    BackfillRun of(BackfillState backfill) {
        return byId.computeIfAbsent(backfill.id(), id -> new BackfillRun(backfill, log));
    }

    List<BackfillRun> of(Relation table) {
        return byTable.isEmpty()
                ? List.of()
                : byTable.getOrDefault(new TableName(table.schema(), table.name()), List.of());
    }
}
