package dev.penstock.storage.model;

import java.util.regex.Pattern;

/**
 * Stream as applied.
 *
 * @param earliest first offset still stored
 * @param end offset after the last event
 * @param bytes size of the batches, the same on every node
 * @param chain chained digest over (base offset, batch checksum) of every batch ever appended
 */
public record StreamState(
        int id,
        String name,
        long earliest,
        long end,
        long bytes,
        long chain,
        Retention retention,
        Numbering numbering) {

    public static final String LABEL = "[A-Za-z0-9_-]{1,40}";

    private static final Pattern FILLED = Pattern.compile("[A-Za-z0-9_-]{1,75}\\." + LABEL);

    /** Suffix that no source and no other stream can have. */
    private static final String DEAD_LETTERS = ".dead";

    public StreamState(int id, String name, long earliest, long end, long bytes, long chain, Retention retention) {
        this(id, name, earliest, end, bytes, chain, retention, Numbering.PLAIN);
    }

    /** Name of the stream with the dead letters of all groups of a stream. */
    public static String deadLetterName(String stream) {
        return stream + DEAD_LETTERS;
    }

    /** True for streams of the machine itself: they have holes and no source, and no group can read them. */
    public boolean isInternal() {
        return name.endsWith(DEAD_LETTERS);
    }

    /** Returns whether its events come from an archive, and not from a source. */
    public boolean isFilled() {
        return !isInternal() && !origin(name).equals(name);
    }

    /** A filled stream has the name of the stream that its events come from, a dot, and a label. Any other is its own origin. */
    public static String origin(String stream) {
        int dot = stream.indexOf('.');
        return dot < 0 ? stream : stream.substring(0, dot);
    }

    public static boolean isFilledName(String name) {
        return FILLED.matcher(name).matches() && !name.endsWith(DEAD_LETTERS);
    }

    public StreamState grown(long newEnd, long addedBytes, long newChain) {
        return new StreamState(id, name, earliest, newEnd, bytes + addedBytes, newChain, retention, numbering);
    }

    public StreamState trimmed(long newEarliest, long removedBytes) {
        return new StreamState(id, name, newEarliest, end, bytes - removedBytes, chain, retention, numbering);
    }

    public StreamState kept(Retention newRetention) {
        return new StreamState(id, name, earliest, end, bytes, chain, newRetention, numbering);
    }

    public StreamState numbered(Numbering next) {
        return new StreamState(id, name, earliest, end, bytes, chain, retention, next);
    }

    /** Returns the offset by which clients know a stored one. */
    public long shown(long stored) {
        return numbering.shown(stored);
    }

    /** Returns the stored offset of the first event at or after the offset that a client names. */
    public long stored(long shown) {
        return numbering.stored(shown);
    }
}
