package dev.penstock.broker.features.streams.api;

import dev.penstock.base.text.Offsets;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.storage.model.StartPosition;

/** Positions in a followed stream, as Durable Streams has them: the offset of the last event that a client has. Thread-safe. */
final class StreamPositions {

    /** Asks for the oldest event that is left. */
    private static final String BEGINNING = "-1";

    private static final String END = "now";

    /**
     * The position before offset 0. The protocol reserves {@link #BEGINNING} for requests. This has the same value as a number,
     * and sorts before every offset as text.
     */
    private static final String BEFORE_FIRST = "-000000000000001";

    /** Stands between an offset and the proof of a {@link ReadRange}. */
    private static final char BEFORE_PROOF = '_';

    private StreamPositions() {}

    static String suffix(String proof) {
        return BEFORE_PROOF + proof;
    }

    /** Returns an empty text for a position without a proof. */
    static String proofIn(String position) {
        int at = position.indexOf(BEFORE_PROOF);
        return at < 0 ? "" : position.substring(at + 1);
    }

    /** The position of a client that needs the event at {@code next} next. */
    static String before(long next) {
        return next > 0 ? Offsets.format(next - 1) : BEFORE_FIRST;
    }

    /** Returns where a client with this position continues. */
    static StartPosition parse(String text) {
        int at = text.indexOf(BEFORE_PROOF);
        String position = at > 0 ? text.substring(0, at) : text;
        return switch (position) {
            case BEGINNING -> new StartPosition.Earliest();
            case END -> new StartPosition.Latest();
            case BEFORE_FIRST -> new StartPosition.AtOffset(0);
            default -> after(OffsetInput.parse(position));
        };
    }

    static StartPosition after(long offset) {
        return new StartPosition.AtOffset(Math.min(offset, Long.MAX_VALUE - 1) + 1);
    }
}
