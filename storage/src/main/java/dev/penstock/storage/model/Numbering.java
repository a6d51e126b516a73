package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;

/**
 * How the events of a stream get the offsets and ids that clients see. The state and all plans use <em>stored</em> offsets, which
 * have no holes. <em>Shown</em> offsets are the same until a restored stream diverges from the lost one. There they jump, because
 * clients know the next offsets as those of other events. For the same reason a stream with the name of a deleted one jumps before its first
 * event. Nothing here ever changes for an event that is stored.
 *
 * @param retraces true while a restored stream may be storing again what the lost cluster had at the same offsets
 * @param jumps the oldest first
 */
public record Numbering(PositionIds ids, boolean retraces, List<Jump> jumps) {

    /** Of a stream in a cluster without a history. */
    public static final Numbering PLAIN = new Numbering(PositionIds.NONE, false, List.of());

    /** No stream counts this far, and every jump since the year 2001 leads beyond it. */
    public static final long LOWEST_JUMP = 1_000_000_000_000_000L;

    public Numbering {
        jumps = List.copyOf(jumps);
    }

    /** The event at the offset {@code stored} is the first after a jump, and clients know it as {@code shown}. */
    public record Jump(long stored, long shown) {}

    /**
     * Says which events have an id that is made of their position at the source. The others have one that is made of their offset.
     *
     * @param fromOffset a stored offset
     * @param fromMicros commit time before which a lost cluster without such ids may have given an id to the same change
     * @param salt tells apart streams that read the same transactions
     */
    public record PositionIds(long fromOffset, long fromMicros, long salt) {

        public static final PositionIds NONE = new PositionIds(Long.MAX_VALUE, 0, 0);

        public boolean cover(long stored, long commitMicros) {
            return stored >= fromOffset && commitMicros >= fromMicros;
        }
    }

    public long shown(long stored) {
        for (int i = jumps.size() - 1; i >= 0; i--) {
            Jump jump = jumps.get(i);
            if (stored >= jump.stored && !RedrivenOffset.isAboveLog(stored)) {
                return jump.shown + (stored - jump.stored);
            }
        }
        return stored;
    }

    /** Returns the stored offset of the first event at or after a shown one. */
    public long stored(long shown) {
        long limit = Long.MAX_VALUE;
        for (int i = jumps.size() - 1; i >= 0 && !RedrivenOffset.isAboveLog(shown); i--) {
            Jump jump = jumps.get(i);
            if (shown >= jump.shown) {
                return Math.min(limit, jump.stored + (shown - jump.shown));
            }
            limit = jump.stored;
        }
        return Math.min(limit, shown);
    }

    /** Whether a jump has left out this offset, so that no event has it. */
    public boolean skips(long shown) {
        return shown(stored(shown)) != shown;
    }

    /** Whether a reader that wants this offset next has read events of an abandoned branch. At either end of a jump it has not. */
    public boolean isAbandoned(long next) {
        long shift = 0;
        for (Jump jump : jumps) {
            if (next > jump.stored + shift && next < jump.shown) {
                return true;
            }
            shift = jump.shown - jump.stored;
        }
        return false;
    }

    public Numbering with(PositionIds newIds) {
        return new Numbering(newIds, retraces, jumps);
    }

    public Numbering retracing(boolean now) {
        return new Numbering(ids, now, jumps);
    }

    /**
     * Jumps to the time in microseconds. No stream grows that fast, so this is above the offsets of all abandoned branches, also of
     * other restores of the same backup, which this one cannot know. It has 16 digits, and is exact as a number of JavaScript.
     */
    public Numbering divergedAt(long stored, long wallMillis) {
        return jumping(stored, wallMillis, shown(stored));
    }

    /** Begins an empty stream at the time, as {@link #divergedAt} does, and above the end of a former stream even if the clock was set back. */
    public Numbering beginningAbove(long formerEnd, long wallMillis) {
        return jumping(0, wallMillis, formerEnd);
    }

    private Numbering jumping(long stored, long wallMillis, long above) {
        List<Jump> all = new ArrayList<>(jumps);
        all.add(new Jump(stored, Math.max(wallMillis * 1_000, above + 1)));
        return new Numbering(ids, false, all);
    }
}
