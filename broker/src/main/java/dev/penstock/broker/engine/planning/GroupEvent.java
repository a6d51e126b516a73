package dev.penstock.broker.engine.planning;

import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.TableVersion;
import java.util.Map;
import java.util.Optional;

/**
 * The event of a group's message, with the batch that holds it: of the group's stream, or, for a redriven message, of
 * the dead letters' stream.
 *
 * @param index of it in the batch
 * @param offset of the message in the group
 * @param deadLetter of a redriven message; else empty
 */
public record GroupEvent(LogBatch batch, int index, long offset, Optional<DeadLetter> deadLetter) {

    /** An event of the group's stream. */
    public GroupEvent(LogBatch batch, int index, long offset) {
        this(batch, index, offset, Optional.empty());
    }

    /** The offset by which clients know it. */
    public long shownOffset() {
        return batch.numbering().shown(offset);
    }

    public int valueBytes() {
        return batch.columns().valueBytes(index);
    }

    public Optional<TableVersion> version() {
        return batch.version(index);
    }

    /** Returns an update with these of its unchanged large values. It must have a version. */
    public GroupEvent completedBy(Map<String, JsonSlice> large) {
        return replacedBy(new ChangedRow(batch, index).completedBy(large));
    }

    /** Returns whether it is an update for which the source has tried in vain to read a large value. */
    public boolean hasUnreadValues() {
        return batch.columns().action(index) == Action.UPDATE
                && !UnreadValues.stored(batch.valuesAt(index).unparsed()).isEmpty();
    }

    /** Returns the delete of the key that this update has replaced. */
    public GroupEvent removalOfOldKey() {
        return replacedBy(new ChangedRow(batch, index).asDelete(_ -> true));
    }

    /** Returns the same message with another content. */
    GroupEvent replacedBy(ChangeEvent other) {
        return new GroupEvent(batch.inPlaceOf(index, other), 0, offset, deadLetter);
    }
}
