package dev.penstock.sinks.types.settings;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;

/**
 * The field that marks the group of a sink which follows migrations. Such a group gets the events with the action schema. It is stored,
 * because the planner does not know the types of sinks.
 *
 * @param stale why the copy is stale, or empty; it counts only until the states of its tables are stored
 * @param acceptedWallMillis is part of the stored form, and has no effect
 */
public record MigrationField(String stale, long acceptedWallMillis) {

    static final int TAG = 19;

    public static final TaggedFields REMOVED = TaggedFields.NONE.removing(TAG);

    public static Optional<MigrationField> of(GroupConfig group) {
        byte[] value = group.settings().get(TAG);
        if (value.length == 0) {
            return Optional.empty();
        }
        ByteReader in = new ByteReader("field " + TAG + " of a sink", value);
        return Optional.of(new MigrationField(in.text(), in.zigzag()));
    }

    /** Returns the change of a group's fields that stores this one. */
    public TaggedFields stored() {
        return TaggedFields.NONE.with(
                TAG, new ByteWriter(32).text(stale).zigzag(acceptedWallMillis).toBytes());
    }
}
