package dev.penstock.storage.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster remembers of its deleted streams, so that a name which is used again gets none of its former offsets. A deletion that is
 * not counted here may have been of any name. That is one from before the feature level had this record, or one for which the list was full.
 *
 * @param counted how many deletions are accounted for
 * @param end the highest end that a deleted stream had, as clients knew it
 * @param names of the counted streams that had a source and events, the oldest first
 */
public record DeletedStreams(int counted, long end, List<String> names) {

    public static final DeletedStreams NONE = new DeletedStreams(0, 0, List.of());

    public static final int MAX_NAMES = 256;

    public DeletedStreams {
        names = List.copyOf(names);
    }

    public DeletedStreams with(StreamState deleted) {
        long itsEnd = deleted.shown(deleted.end());
        // A filled stream has the offsets of its archive, and no source can take its name.
        if (deleted.isFilled() || itsEnd == 0) {
            return new DeletedStreams(counted + 1, end, names);
        }
        List<String> all = Stream.concat(names.stream(), Stream.of(deleted.name()))
                .distinct()
                .toList();
        return all.size() > MAX_NAMES
                ? new DeletedStreams(counted, Math.max(end, itsEnd), names)
                : new DeletedStreams(counted + 1, Math.max(end, itsEnd), all);
    }

    /** @param deletions how many streams the cluster has ever deleted */
    public boolean mayInclude(String name, int deletions) {
        return deletions > counted || names.contains(name);
    }
}
