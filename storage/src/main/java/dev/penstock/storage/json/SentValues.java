package dev.penstock.storage.json;

import dev.penstock.storage.model.ChangeEvent;
import java.util.Map;
import java.util.Set;

/**
 * Tells the values that Postgres has sent from the unchanged ones that a source has read. Those that 0.8.0 has stored can be newer than their
 * event, and an event does not say which version has stored it. Stateless.
 */
public final class SentValues {

    private SentValues() {}

    /** Returns the event without the values that were read. */
    public static ChangeEvent of(ChangeEvent event) {
        if (event.unchanged().length == 0) {
            return event;
        }
        Map<String, JsonSlice> row = JsonSlice.of(event.record()).members();
        return row.keySet().removeAll(Set.copyOf(JsonSlice.of(event.unchanged()).texts()))
                ? event.withRecord(JsonDocument.object(row).bytes())
                : event;
    }
}
