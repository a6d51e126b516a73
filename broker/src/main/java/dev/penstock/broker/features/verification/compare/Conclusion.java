package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.features.destinations.copies.CopyRecord;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.storage.model.ErrorText;
import java.util.List;
import java.util.Map;

/**
 * What a comparison has found out about each table.
 *
 * @param revision of the record when the last pass began; a later doubt is not answered
 * @param offset the end of the log at that time, as clients know it
 * @param disproved the notes that its result ends
 * @param stamp what it has left at the destination, or 0
 */
public record Conclusion(
        VerificationField.Result result,
        long revision,
        long offset,
        Map<Integer, OfTable> tables,
        List<String> disproved,
        long stamp) {
    enum Kind {
        EQUAL,
        /** The copy has all rows, and was not searched for others. */
        COMPLETE,
        DIFFERENT,
        /** Some rows cannot be compared or repaired. */
        HINDERED,
        /** The pass has not come to its end. */
        UNFINISHED
    }

    record OfTable(Kind kind, String cause) {}

    public CopyRecord applyTo(CopyStatus copy) {
        CopyRecord record = copy.record().map((id, state) -> {
            OfTable found = tables.get(id);
            return found == null
                            || state.doubt()
                                    .filter(doubt -> doubt.revision() > revision)
                                    .isPresent()
                    ? state
                    : after(state, found);
        });
        return record.withNotes(record.notes().stream()
                        .filter(note -> !disproved.contains(note))
                        .toList())
                .stamped(Math.max(stamp, record.stamp()));
    }

    private TableState after(TableState state, OfTable found) {
        return switch (found.kind) {
            case EQUAL -> state.equal(result.request().repair() ? offset : 0, result.wallMillis());
            case COMPLETE -> state.in(TableState.Phase.CURRENT);
            case DIFFERENT -> state.doubt().isEmpty() ? state.in(TableState.Phase.DIFFERENT) : setBack(state, found);
            case HINDERED, UNFINISHED -> setBack(state, found);
        };
    }

    private TableState setBack(TableState state, OfTable found) {
        return result.request().repair()
                ? state.after(new TableState.Setback(
                        ErrorText.cut(found.cause), found.kind == Kind.UNFINISHED, result.wallMillis()))
                : state;
    }
}
