package dev.penstock.replicator.backfill;

import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The passes over tables that may have no key, by the numbers of their backfills. Replicator thread only. */
final class KeylessRuns {

    private final BackfillLog log;
    private final Map<Long, KeylessRun> runs = new HashMap<>();

    KeylessRuns(BackfillLog log) {
        this.log = log;
    }

    /** Returns the pass for the next chunk, or nothing if the backfill needs a key or is known to have one. */
    Optional<KeylessRun> next(BackfillState of) {
        return Optional.ofNullable(runs.compute(of.id(), (id, known) -> {
            if (known != null && known.continues(of)) {
                return known;
            }
            OptionalInt copy =
                    Checkpoint.of(of).rows().isEmpty() && of.where().isEmpty() ? log.copyFor(of) : OptionalInt.empty();
            return copy.isPresent() ? new KeylessRun(of, copy.getAsInt()) : null;
        }));
    }

    void changed(int xid, TableRenderer table, PgOutputMessage.RowChange change) {
        if (!runs.isEmpty()) {
            of(table).forEach(run -> {
                if (table.keyColumns().isEmpty()) {
                    run.changed(xid, table.relation(), change);
                } else {
                    run.spoil();
                }
            });
        }
    }

    void truncated(TableRenderer table) {
        of(table).forEach(KeylessRun::spoil);
    }

    private Stream<KeylessRun> of(TableRenderer table) {
        TableName name =
                new TableName(table.relation().schema(), table.relation().name());
        return runs.values().stream().filter(run -> run.table.equals(name));
    }

    /** Ends the other passes. A chunk of theirs that is under way would miss the changes from now on, so it is not stored. */
    void keepOnly(List<Long> backfills) {
        runs.forEach((id, run) -> {
            if (!backfills.contains(id)) {
                run.spoil();
            }
        });
        runs.keySet().retainAll(backfills);
    }
}
