package dev.penstock.broker.engine.settings;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import java.util.Optional;

/**
 * The end of a group, which gets the events before it and no later ones.
 *
 * @param offset a stored offset
 * @param asked the position in the request, by which a repeated request is recognised
 */
public record GroupEnd(long offset, StartPosition asked) {

    /** The change of a group's fields that removes its end. */
    public static final TaggedFields REMOVED = TaggedFields.NONE.removing(GroupConfig.END_TAG);

    public static Optional<GroupEnd> of(GroupConfig group) {
        if (!group.settings().has(GroupConfig.END_TAG)) {
            return Optional.empty();
        }
        ByteReader in = new ByteReader("the end of a group", group.settings().get(GroupConfig.END_TAG));
        return Optional.of(new GroupEnd(in.i64(), ModelCodec.readStart(in)));
    }

    /** Returns whether the group has an end, and nothing is left to deliver before it. */
    public static boolean isReached(GroupState group) {
        return group.readPosition() >= group.config().endOffset() && group.unsettledRows() + group.blocked() == 0;
    }

    /** Throws {@link Refused} unless this end lies at the start or after it. */
    public void requireFrom(StreamState stream, long start) {
        if (start > offset) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the group would begin at the offset " + Offsets.format(stream.shown(start))
                            + ", which is after its end " + Offsets.format(stream.shown(offset))
                            + "; name an earlier start or another end");
        }
    }

    /** Returns the change of a group's fields that stores this end. */
    public TaggedFields stored() {
        ByteWriter out = new ByteWriter(32).i64(offset);
        ModelCodec.writeStart(out, asked);
        return TaggedFields.NONE.with(GroupConfig.END_TAG, out.toBytes());
    }

    public GroupConfig addedTo(GroupConfig group) {
        return group.withSettings(group.settings().changedBy(stored()));
    }
}
