package dev.penstock.broker.features.history;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.SentValues;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds what each update has changed. Without {@code REPLICA IDENTITY FULL} an update has no old values, so they come from the
 * earlier events of the row. Give it the events from old to new. One thread, one use.
 */
public final class Differences {

    /** Where the old values come from. */
    public enum Basis {
        EVENT,
        PREVIOUS_VERSION,
        /** No earlier event of the row is known, so only the old values that the update has itself are listed. */
        NOTHING
    }

    /** The values are JSON. The old one is empty if it is unknown. */
    public record Column(String name, Optional<JsonSlice> oldValue, JsonSlice newValue) {}

    public record OfUpdate(long offset, Basis basis, List<Column> columns) {}

    private final Map<Map<String, String>, Map<String, JsonSlice>> rows = new HashMap<>();
    private final List<Long> uncompared = new ArrayList<>();
    private boolean interrupted;

    Differences() {}

    /** Returns the offsets of the updates whose previous version may be among older events. */
    List<Long> uncompared() {
        return uncompared;
    }

    /** Returns the differences if the event is an update. */
    Optional<OfUpdate> next(RowChange change, boolean byIdentity) {
        if (change.action() == Action.TRUNCATE || change.action() == Action.GAP) {
            rows.clear();
            interrupted = true;
            return Optional.empty();
        }
        Map<String, JsonSlice> previous =
                rows.remove(RowChange.texts(change.previousKey().orElse(change.key())));
        if (change.action() == Action.DELETE) {
            return Optional.empty();
        }
        Map<String, JsonSlice> record =
                JsonSlice.of(SentValues.of(change.event()).record()).members();
        boolean isUpdate = change.action() == Action.UPDATE;
        // An update lacks the large values that it has not changed.
        Map<String, JsonSlice> row = new HashMap<>(isUpdate && previous != null ? previous : Map.of());
        row.putAll(record);
        row.keySet().removeAll(Omissions.of(change.event()).record().keySet());
        rows.put(RowChange.texts(change.key()), row);
        return isUpdate ? Optional.of(compare(change, byIdentity, record, previous)) : Optional.empty();
    }

    private OfUpdate compare(
            RowChange update,
            boolean byIdentity,
            Map<String, JsonSlice> record,
            @Nullable Map<String, JsonSlice> previous) {
        List<String> omitted = Omissions.oldValuesOf(update.event());
        boolean isFull = !omitted.isEmpty()
                || (!byIdentity
                        && !update.key().keySet().containsAll(update.changes().keySet()));
        Basis basis = isFull ? Basis.EVENT : previous == null ? Basis.NOTHING : Basis.PREVIOUS_VERSION;
        if (basis == Basis.NOTHING && !interrupted) {
            uncompared.add(update.offset());
        }
        List<Column> columns = new ArrayList<>();
        record.forEach((name, value) -> {
            JsonSlice old = update.changes().getOrDefault(name, previous == null ? null : previous.get(name));
            if (update.changes().containsKey(name)
                    || omitted.contains(name)
                    || (basis == Basis.PREVIOUS_VERSION && (old == null || !old.isWrittenLike(value)))) {
                columns.add(new Column(name, Optional.ofNullable(old), value));
            }
        });
        return new OfUpdate(update.offset(), basis, columns);
    }
}
