package dev.penstock.storage.command;

import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;
import java.util.List;

/** Commands for the versions of tables. */
public sealed interface VersionCommand extends Command {

    /** One command stores or removes at most this many versions. */
    int MAX_VERSIONS = 1_000;

    /**
     * Stores the next versions of a stream's tables together with the batch that has their first events, or neither. Repeated: refused.
     *
     * @param previous the position of the source's last event
     * @param versions their numbers continue those of the stream without a hole
     * @param batch empty if the versions come without events
     */
    record AppendVersions(int streamId, SourcePosition previous, List<TableVersion> versions, byte[] batch)
            implements VersionCommand, Command.InStreamOrder {

        public AppendVersions {
            versions = List.copyOf(versions);
        }
    }

    /**
     * Removes versions that the leader has found to be of no more use. The stream's newest version stays. Repeated: changes nothing.
     *
     * @param revision of the stream's versions in the leader's plan. The command changes nothing at another one.
     */
    record TrimVersions(int streamId, long revision, List<Integer> numbers) implements VersionCommand {

        public TrimVersions {
            numbers = List.copyOf(numbers);
        }
    }
}
