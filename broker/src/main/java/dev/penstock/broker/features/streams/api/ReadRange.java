package dev.penstock.broker.features.streams.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.Timestamps;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.auth.TokenStart;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.OptionalLong;

/**
 * The part of a stream that a request may read, which only a token limits. A page renews its token for each connection, and a new token begins
 * at its creation. So each position that the page is told ends with a proof of where its first token began, and a later token with the
 * same filter and transform goes on from such a position.
 *
 * @param suffix follows each position of the response; empty unless the start has a time
 * @param isProven whether the position of the request has come from a response to a token with this start
 */
record ReadRange(TokenStart start, String suffix, boolean isProven) {

    static final ReadRange ALL = new ReadRange(TokenStart.EARLIEST, "", false);

    /** @param position as the request has it, or empty */
    static ReadRange of(StreamToken token, StreamTokens tokens, String position) {
        TokenStart own = token.start();
        if (!own.hasTime()) {
            return new ReadRange(own, "", false);
        }
        OptionalLong proven = tokens.provenMicros(token, StreamPositions.proofIn(position));
        boolean isProven = proven.isPresent() && (own.isCreation() || proven.getAsLong() >= own.micros());
        TokenStart start = isProven ? own.continuing(proven.getAsLong()) : own;
        return new ReadRange(start, StreamPositions.suffix(tokens.proof(token, start.micros())), isProven);
    }

    /** Returns the position of a client that needs the event at {@code next} next. */
    String position(long next) {
        return StreamPositions.before(next) + suffix;
    }

    boolean isAll() {
        return start.offset() == 0 && !start.hasTime();
    }

    /** Returns the offset at which the request begins, as clients know it. It refuses a position from which the reader would miss events. */
    long first(MachineView view, StreamState stream, StartPosition asked) {
        Positions positions = Positions.uncached();
        if (asked instanceof StartPosition.AtTime at && at.micros() < start.micros()) {
            throw refusal();
        }
        long wanted = asked instanceof StartPosition.AtOffset at
                ? at.offset()
                : stream.shown(positions.first(view, stream, asked));
        OptionalLong since =
                start.hasTime() ? positions.firstSince(view, stream, start.micros()) : OptionalLong.empty();
        long lowest = start.hasTime() ? stream.shown(since.orElse(stream.end())) : start.offset();
        boolean isWithin = switch (asked) {
            case StartPosition.Earliest _, StartPosition.Latest _ -> true;
            case StartPosition.AtTime _ when start.hasTime() -> true;
            // A source that is behind may still bring earlier commits, so the end of the stream is not known to be
            // within.
            default -> isProven || (wanted >= lowest && (since.isPresent() || !start.hasTime()));
        };
        if (!isWithin) {
            throw refusal();
        }
        // The reader must learn that retention has deleted the events after its position.
        return asked instanceof StartPosition.AtOffset && wanted < stream.shown(stream.earliest())
                ? wanted
                : Math.max(wanted, lowest);
    }

    /** Returns whether the events that were committed at this time are in the range. */
    boolean covers(long commitMicros) {
        return !start.hasTime() || commitMicros >= start.micros();
    }

    /** Leaves out the commits from before the start, which a source that is behind stores after it. */
    Page of(Page page) {
        return start.hasTime()
                ? new Page(
                        page.events().stream()
                                .filter(event -> covers(event.commitMicros()))
                                .toList(),
                        page.next(),
                        page.atEnd())
                : page;
    }

    private HttpFailure refusal() {
        String begin =
                start.hasTime() ? Timestamps.format(start.micros()) : "the offset " + Offsets.format(start.offset());
        return new HttpFailure(
                ErrorCode.FORBIDDEN,
                "the token shows the events from " + begin + " on, and the position may be earlier; begin at earliest,"
                        + " or continue after the whole id or Stream-Next-Offset of a response to a token with the same filter and"
                        + " transform. To grant earlier events, create the token with 'start'");
    }
}
