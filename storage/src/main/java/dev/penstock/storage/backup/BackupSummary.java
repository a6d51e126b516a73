package dev.penstock.storage.backup;

import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.Optional;

/**
 * What a backup has.
 *
 * @param createdMillis wall time at which its snapshot was taken
 * @param term of the last Raft entry in it
 * @param digest the state digest
 * @param events how many events its streams have, without dead letters
 */
public record BackupSummary(
        BackupId id,
        Origin origin,
        long createdMillis,
        int featureLevel,
        long term,
        long digest,
        long events,
        List<SourceEnd> sources,
        BackupHistory history) {

    public BackupSummary {
        sources = List.copyOf(sources);
    }

    /** @param bound the backup has all of this source's transactions that ended up to here */
    public record SourceEnd(String name, int streamId, int epoch, String systemId, Lsn bound) {}

    /** Empty if the source was added, or has continued after a gap, since the backup. */
    public Optional<Lsn> boundOf(SourceState source) {
        return sources.stream()
                .filter(end -> end.streamId == source.streamId()
                        && end.epoch == source.epoch()
                        && end.systemId.equals(source.systemId()))
                .map(SourceEnd::bound)
                .findFirst();
    }
}
