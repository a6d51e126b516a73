package dev.penstock.broker.engine.events;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.storage.model.StreamState;

/** Turns the offsets that clients send into stored ones, and refuses those that a restore or the deletion of a stream has abandoned. Stateless. */
public final class ClientOffsets {

    private ClientOffsets() {}

    /** For the offset that a reader wants next. */
    public static long next(StreamState stream, long shown) {
        if (stream.numbering().isAbandoned(shown)) {
            throw abandoned(stream, shown);
        }
        return stream.stored(shown);
    }

    /** For the offset of one event. */
    public static long event(StreamState stream, long shown) {
        if (stream.numbering().skips(shown)) {
            throw abandoned(stream, shown);
        }
        return stream.stored(shown);
    }

    private static Refused abandoned(StreamState stream, long shown) {
        long first = stream.shown(Math.max(stream.stored(shown), stream.earliest()));
        String cause = stream.stored(shown) == 0
                ? "the offset is of an earlier stream with the name '" + stream.name()
                        + "', which was deleted, or was lost in a restore"
                : "the offset is of events that were stored after the backup from which this cluster was restored, and stream '"
                        + stream.name() + "' has gone on differently";
        String advice = stream.stored(shown) == 0
                ? ", and load the rows again if you keep a copy, because changes between the two streams may be missing"
                : ", and recognise repeated changes by their ids";
        return new Refused(
                ErrorCode.OFFSET_ABANDONED,
                cause + "; continue with the event at " + Offsets.format(first) + advice,
                first,
                stream.shown(stream.end()));
    }
}
