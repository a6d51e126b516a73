package dev.penstock.sinks;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.ColumnType;
import java.util.Optional;

/**
 * One column of an event's row. Its values refer to the event's bytes, and have the forms that docs/consume/events.md describes.
 *
 * @param type empty if the event has no version
 * @param value {@link JsonSlice#ABSENT} if the column is {@linkplain #unchanged unchanged} or omitted
 * @param oldValue the value before an update, if it was another one and Postgres has sent it
 * @param oldValueOmitted true if the old value is left out, because the event would be too large with it
 * @param unparsed true if the value is Postgres' text, and not in the form of its type
 * @param omitted true if the value is too large for the event. It is not null, and the destination may have an older one
 */
public record SinkColumn(
        String name,
        Optional<ColumnType> type,
        JsonSlice value,
        Optional<JsonSlice> oldValue,
        boolean oldValueOmitted,
        boolean unparsed,
        boolean omitted) {

    /** Returns true for a large value that an update has left alone. The event lacks it or may have a newer one, so the destination must keep what it has. */
    public boolean unchanged() {
        return value.length() == 0 && !omitted;
    }
}
