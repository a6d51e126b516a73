package dev.penstock.broker.features.archives.answers;

import dev.penstock.broker.features.archives.sql.TableNames;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The backfills that a stream still lists, by the tables that they have read. A backfill knows only the name of its table. Immutable. */
final class TableBackfills {

    /** @param fromMillis for one that is done, the first time at which all its rows were in the stream */
    record Run(BackfillState state, BackfillSpan span, long fromMillis) {

        long id() {
            return state.id();
        }

        boolean isDone() {
            return state.phase() == BackfillState.Phase.DONE;
        }
    }

    private final List<Run> all;
    private final Map<Integer, List<Run>> byTable = new HashMap<>();

    /** Those during which another table has taken the name. */
    private final Set<Long> mixed = new HashSet<>();

    /** @param all by rising id */
    TableBackfills(StreamTables versions, List<Run> all) {
        this.all = List.copyOf(all);
        TableNames names = new TableNames(versions.all(), _ -> true);
        for (Run run : all) {
            TableName name = new TableName(run.state.schema(), run.state.table());
            long end = run.isDone() ? run.span.end() : Long.MAX_VALUE;
            names.readBy(name, Long.MAX_VALUE, end)
                    .ifPresent(id ->
                            byTable.computeIfAbsent(id, _ -> new ArrayList<>()).add(run));
            if (names.readBy(name, run.span.first(), end).isEmpty()) {
                mixed.add(run.id());
            }
        }
    }

    List<Run> all() {
        return all;
    }

    /** Returns them by rising id. */
    List<Run> of(int tableId) {
        return byTable.getOrDefault(tableId, List.of());
    }

    /** Returns whether a backfill reads all rows of one table, and none of them before the cut. */
    boolean isWholeAfter(Run run, AnswerRecord.Cut cut) {
        return run.state.where().isEmpty() && run.span.first() >= cut.offset() && !mixed.contains(run.id());
    }
}
