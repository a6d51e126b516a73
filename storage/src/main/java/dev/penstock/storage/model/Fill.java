package dev.penstock.storage.model;

/**
 * The range of an archive that a stream is filled with. Offsets are stored ones. The fill is done when the stream ends at {@code to}.
 *
 * @param history that of the archive
 * @param until the end in the request. No later time or LSN is known to be whole.
 * @param bytes the estimated size of the range in the log
 * @param access how to reach the archive. It is removed when the fill is done, because it can have a secret.
 */
public record Fill(String history, long from, long to, StartPosition until, long bytes, TaggedFields access) {

    public boolean isDone(StreamState stream) {
        return stream.end() >= to;
    }

    public Fill withoutAccess() {
        return new Fill(history, from, to, until, bytes, TaggedFields.NONE);
    }
}
