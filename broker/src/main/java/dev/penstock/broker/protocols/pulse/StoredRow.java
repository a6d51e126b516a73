package dev.penstock.broker.protocols.pulse;

import dev.penstock.storage.json.JsonSlice;
import java.util.Map;
import java.util.function.Function;

/** The row of one event while a filter looks at it, within a budget. Values are JSON with all their digits. One thread. */
final class StoredRow {

    /** As many as an expression of a group's filter has: about one for each character that is read. */
    private static final long MAX_STEPS = 20_000_000;

    private final Map<String, JsonSlice> values;
    private long steps;

    /** @param values by column */
    StoredRow(Map<String, JsonSlice> values) {
        this.values = values;
    }

    /** Tests a value that is not null. Undecided if the event lacks it, or if it does not have the type of its field. */
    Truth test(ModelColumn column, Function<JsonSlice, Truth> test) {
        JsonSlice json = values.get(column.field().column());
        if (json == null || !spend(json.length())) {
            return Truth.UNDECIDED;
        }
        try {
            return json.isNull() ? Truth.NULL : test.apply(json);
        } catch (IllegalArgumentException | ArithmeticException notOfTheType) {
            return Truth.UNDECIDED;
        }
    }

    Truth isNull(ModelColumn column) {
        JsonSlice json = values.get(column.field().column());
        return json == null ? Truth.UNDECIDED : Truth.of(json.isNull());
    }

    /** Returns false when the budget is used up. */
    boolean spend(long more) {
        steps += more;
        return steps <= MAX_STEPS;
    }
}
