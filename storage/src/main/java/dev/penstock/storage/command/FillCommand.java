package dev.penstock.storage.command;

import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StreamTables;
import java.util.List;

/** Commands that fill a stream from an archive. */
public sealed interface FillCommand extends Command {

    /**
     * Creates an empty stream that begins at the fill's first offset.
     * Repeated: returns the same stream. Refused if a stream of this name has another range.
     *
     * @param earlierMicros the latest commit time among the events before the range
     */
    record BeginFill(String stream, Numbering numbering, long earlierMicros, Fill fill) implements FillCommand {}

    /**
     * Stores the versions that the stream lacks, and appends the batch. Refused unless the stream ends at the offset.
     * Repeated: refused, because the stream has grown. Without a batch it changes nothing.
     *
     * @param duplicates places in the batch, rising, of duplicate messages to queues
     * @param batch empty if there are only versions
     */
    record AppendFilled(int streamId, long offset, List<StreamTables.Stored> versions, long[] duplicates, byte[] batch)
            implements FillCommand, Command.InStreamOrder {

        public AppendFilled {
            versions = List.copyOf(versions);
        }
    }
}
