package dev.penstock.sinks.types.postgres.rows;

import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.values.Value;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the large values that the changes of one batch lack. They are found by a key, which another row may have taken since the change. The
 * row has then been deleted, or a later change moves it. So once a table has such values, each move reads them again, and the last one is right.
 */
final class LackingValues {
    private final Source source;
    private final SinkBatch batch;
    private final Map<Integer, Boolean> wereRead = new HashMap<>();
    private boolean seesBatch;

    LackingValues(Source source, SinkBatch batch) {
        this.source = source;
        this.batch = batch;
    }

    /** Returns nothing if no row has the key. */
    Optional<Map<String, @Nullable Value>> read(Change change, List<String> columns) throws NotWritten {
        Optional<Map<String, byte @Nullable []>> row =
                new PresentRows(source, batch.tables()).values(change, columns, batch.memory());
        change.route().version().filter(table -> !wereRead(table)).ifPresent(table -> {
            batch.tables().noteReadValues(table.tableId());
            wereRead.put(table.tableId(), true);
        });
        return row.map(found -> {
            Map<String, @Nullable Value> values = new LinkedHashMap<>();
            found.forEach((column, value) -> values.put(column, value == null ? null : Value.of(value)));
            return values;
        });
    }

    boolean areInDoubt(Change move) {
        return !move.unchanged().isEmpty()
                && !move.isSuperseded()
                && move.route().version().filter(this::wereRead).isPresent();
    }

    private boolean wereRead(TableVersion table) {
        return wereRead.computeIfAbsent(table.tableId(), batch.tables()::hasReadValues);
    }

    /** Returns a move with the values that the source has under its new key. */
    Change readAgain(Change move) throws NotWritten {
        for (SinkEvent event : seesBatch ? List.<SinkEvent>of() : batch.events()) {
            if (event.action() == Action.UPDATE) {
                PresentRows.awaitVisible(source, event);
            }
        }
        seesBatch = true;
        Map<String, @Nullable Value> values = read(move, move.unchanged()).orElseGet(HashMap::new);
        // A later event or migration brings such a null, which the column may not take yet.
        values.values().removeIf(Objects::isNull);
        return move.reading(
                        move.unchanged().stream()
                                .filter(column -> !values.containsKey(column))
                                .toList(),
                        List.of())
                .with(values);
    }
}
