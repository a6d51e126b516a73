package dev.penstock.storage.model;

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

    public StreamState(int id, String name, long earliest, long end, long bytes, long chain, Retention retention) {
        this(id, name, earliest, end, bytes, chain, retention, Numbering.PLAIN);
    }

    /** Name of the stream with the dead letters of all groups of a stream. */
    public static String deadLetterName(String stream) {
        return stream + StreamKind.DEAD_LETTERS_SUFFIX;
    }

    public StreamKind kind() {
        return StreamKind.of(name);
    }

    /** Code outside this module asks {@link #kind} in place of this method and the next one. */
    public boolean isInternal() {
        return kind() == StreamKind.DEAD_LETTERS;
    }

    public boolean isFilled() {
        return kind() == StreamKind.FILLED;
    }

    /** Code outside this module asks {@link StreamName}. */
    public static boolean isFilledName(String name) {
        return StreamKind.of(name) == StreamKind.FILLED
                && StreamName.parse(name).isValid();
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
