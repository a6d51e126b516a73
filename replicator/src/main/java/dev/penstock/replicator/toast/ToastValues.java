package dev.penstock.replicator.toast;

import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.model.ChangeEvent;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The unchanged TOAST values of one change, as they were at its commit. Columns are given by their names, so the values also fit the change
 * after other columns have been removed from it.
 *
 * @param lacking the wanted columns that Postgres has not sent, in the table's order
 * @param values the texts of those that are known
 * @param supersededBy the later change of the row because of which some are not
 */
public record ToastValues(List<String> lacking, Map<String, byte[]> values, Optional<LaterChange> supersededBy) {
    public static final ToastValues NONE = new ToastValues(List.of(), Map.of(), Optional.empty());

    /**
     * Returns the event of the change with the values that fit. It names the others as unread.
     *
     * @param namesLaterChange tells whether all nodes know the member for {@link #supersededBy}
     */
    public ChangeEvent addTo(
            ChangeEvent event,
            TableRenderer table,
            RowChange change,
            int maxEventBytes,
            BooleanSupplier namesLaterChange)
            throws MalformedMessageException {
        if (lacking.isEmpty()) {
            return event;
        }
        Map<String, byte[]> fitting = new HashMap<>(values);
        ChangeEvent whole = event;
        while (!fitting.isEmpty()) {
            Optional<ChangeEvent> rendered =
                    rendered(event, table, change.with(byIndex(fitting, table)), maxEventBytes);
            if (rendered.isPresent()) {
                whole = rendered.get();
                break;
            }
            fitting.remove(Collections.max(fitting.entrySet(), Comparator.comparingInt(one -> one.getValue().length))
                    .getKey());
        }
        ChangeEvent marked = whole.withMetadata(UnreadValues.written(
                lacking.stream().filter(name -> !fitting.containsKey(name)).toList()));
        if (supersededBy.isPresent() && namesLaterChange.getAsBoolean()) {
            marked = marked.withMetadata(supersededBy.get().written());
        }
        return marked.renderedBytes() > maxEventBytes ? whole : marked;
    }

    private static Map<Integer, byte[]> byIndex(Map<String, byte[]> values, TableRenderer table) {
        List<Relation.Column> columns = table.relation().columns();
        Map<Integer, byte[]> byIndex = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            byte[] value = values.get(columns.get(i).name());
            if (value != null) {
                byIndex.put(i, value);
            }
        }
        return byIndex;
    }

    /** Returns nothing if it is too large. A value that was read never makes an event lose another one, or stop the source. */
    private static Optional<ChangeEvent> rendered(
            ChangeEvent event, TableRenderer table, RowChange whole, int maxEventBytes)
            throws MalformedMessageException {
        try {
            return Optional.of(table.change(event.position(), event.commitMicros(), whole)
                            .withUnchanged(event.unchanged()))
                    .filter(one ->
                            one.renderedBytes() <= maxEventBytes && one.changes().length == event.changes().length);
        } catch (EventTooLargeException e) {
            return Optional.empty();
        }
    }
}
