package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A bucket lists its names in order and from any key on, and the names sort by offset. So short listings allow a binary search. One thread. */
final class BucketCatalog implements Catalog {

    /** A search ends when one of its listings has reached the goal, so a longer one saves steps, and a shorter one saves bytes. */
    static final int PROBE = 16;

    private final BackupTarget target;
    private @Nullable SortedMap<String, FileName> firsts;

    BucketCatalog(BackupTarget target) {
        this.target = target;
    }

    /** Takes one listing for each history, because the next listing begins after all its names. */
    private SortedMap<String, FileName> firsts() throws IOException {
        if (firsts == null) {
            SortedMap<String, FileName> found = new TreeMap<>();
            List<FileName> next = list(FileName.DESCRIPTIONS, "", 1);
            while (!next.isEmpty()) {
                String history = next.getFirst().history();
                found.put(history, next.getFirst());
                next = list(FileName.DESCRIPTIONS, prefix(history) + "~", 1);
            }
            firsts = found;
        }
        return firsts;
    }

    private static String prefix(String history) {
        return FileName.DESCRIPTIONS + history + "_";
    }

    /** Passes over the files of other programs. */
    private List<FileName> list(String prefix, String after, int limit) throws IOException {
        List<FileName> names = new ArrayList<>();
        String key = after;
        for (int size = limit; ; size = PAGE) {
            List<BackupTarget.Listed> page = target.list(prefix, key, size);
            page.forEach(file -> FileName.parse(file.name()).ifPresent(names::add));
            if (names.size() >= limit || page.size() < size) {
                return names.subList(0, Math.min(limit, names.size()));
            }
            key = page.getLast().name();
        }
    }

    @Override
    public Set<String> histories() throws IOException {
        return firsts().keySet();
    }

    @Override
    public FileName first(String history) throws IOException {
        return Objects.requireNonNull(firsts().get(history));
    }

    @Override
    public FileName last(String history) throws IOException {
        List<FileName> last = upTo(history, FileName.MAX_OFFSET, PROBE, FileName.MAX_OFFSET);
        return last.isEmpty() ? first(history) : last.getLast();
    }

    @Override
    public List<FileName> from(String history, long offset, int limit) throws IOException {
        return list(prefix(history), prefix(history) + FileName.offset(offset), limit);
    }

    @Override
    public List<FileName> upTo(String history, long offset, int limit, long width) throws IOException {
        if (!histories().contains(history) || first(history).first() > offset) {
            return List.of();
        }
        long origin = first(history).first();
        long low = origin;
        long high = offset;
        long start = Math.max(low, offset - Math.min(width, offset / (limit / 2) + 1) * (limit / 2));
        for (int size = limit; low <= high; size = Math.min(limit, PROBE)) {
            List<FileName> found = from(history, start, size).stream()
                    .filter(name -> name.first() <= offset)
                    .toList();
            if (found.isEmpty()) {
                high = start - 1;
            } else if (found.size() < size || found.getLast().first() == start) {
                return found;
            } else {
                low = found.getLast().first();
            }
            start = origin + middle(low - origin, high - origin);
        }
        return List.of();
    }

    /** While the bounds differ by orders of magnitude, this halves the number of these. */
    private static long middle(long low, long high) {
        return high / 4 > low ? (long) Math.sqrt((low + 1.0) * high) : (low + high) / 2;
    }

    @Override
    public Listing listing(FileName.Kind kind) {
        return new Listing(target, kind, PAGE);
    }

    /**
     * The listings have the sizes, so this reads no description. They do not show every kind of cold storage, so the oldest files are tried in
     * any case, because they are the first to go there.
     */
    @Override
    public long bytesOf(Walk<FileName> ranges, Walk.Step<FileName, ArchiveFile> describe) throws IOException {
        List<Listing> listings = List.of(listing(FileName.Kind.EVENTS), listing(FileName.Kind.INDEX));
        Walk<List<BackupTarget.Listed>> files = () -> {
            Optional<FileName> range = ranges.next();
            return range.isEmpty() ? Optional.empty() : Optional.of(filesOf(range.get(), listings, describe));
        };
        Optional<List<BackupTarget.Listed>> oldest = files.next();
        long bytes = oldest.isEmpty() ? 0 : readableBytes(oldest.get(), true);
        try (Walk<Long> sizes = files.ahead(later -> readableBytes(later, false))) {
            for (Optional<Long> size = sizes.next(); size.isPresent(); size = sizes.next()) {
                bytes += size.get();
            }
        }
        return bytes;
    }

    private static List<BackupTarget.Listed> filesOf(
            FileName range, List<Listing> listings, Walk.Step<FileName, ArchiveFile> describe) throws IOException {
        List<BackupTarget.Listed> files = new ArrayList<>();
        for (Listing listing : listings) {
            Optional<BackupTarget.Listed> found = listing.within(range).stream()
                    .filter(file -> file.name().startsWith(range.prefix(listing.kind())))
                    .findFirst();
            if (found.isEmpty()) {
                throw ArchiveException.missing(
                        describe.apply(range).part(listing.kind()).name());
            }
            files.add(found.get());
        }
        return files;
    }

    private long readableBytes(List<BackupTarget.Listed> files, boolean areOldest) throws IOException {
        long bytes = 0;
        for (BackupTarget.Listed file : files) {
            try {
                if (areOldest || file.mayBeCold()) {
                    target.requireWarm(file.name());
                }
            } catch (BackupTarget.InColdStorage e) {
                throw ArchiveException.cold(file.name(), e);
            }
            bytes += file.bytes();
        }
        return bytes;
    }

    @Override
    public void add(ArchiveFile file) throws IOException {
        target.write(file.name().description(), file.encoded());
    }
}
