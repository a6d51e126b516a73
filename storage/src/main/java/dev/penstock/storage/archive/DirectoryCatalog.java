package dev.penstock.storage.archive;

import dev.penstock.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A directory gives its names only all at once and in no order. So the writer keeps the newest ones in a file, as {@link RecentNames}. For older
 * ones, or without that file, this reads all names and keeps those that are near the offset. One thread.
 */
final class DirectoryCatalog implements Catalog {

    /** A week of files at the default age. */
    private static final int RECENT = 2_048;

    /** This many names on each side of an offset take 5 MB together, and last for months. */
    private static final int NEAR = 32_768;

    private final DirectoryTarget directory;
    private final int recentCount;
    private final int nearCount;
    private @Nullable RecentNames recent;
    private NavigableSet<FileName> near = new TreeSet<>(FileName.ORDER);

    DirectoryCatalog(DirectoryTarget directory) {
        this(directory, RECENT, NEAR);
    }

    DirectoryCatalog(DirectoryTarget directory, int recentCount, int nearCount) {
        this.directory = directory;
        this.recentCount = recentCount;
        this.nearCount = nearCount;
    }

    private RecentNames recent() throws IOException {
        if (recent == null) {
            Optional<RecentNames> stored = stored(directory.changedAt(FileName.DESCRIPTIONS));
            recent = stored.isPresent() ? stored.get() : scanRecent();
        }
        return recent;
    }

    /** The file only saves time, so one that cannot be read counts as none. */
    private Optional<RecentNames> stored(String changedAt) {
        try {
            return directory.read(RecentNames.FILE).flatMap(bytes -> RecentNames.decode(bytes, changedAt, recentCount));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private RecentNames scanRecent() throws IOException {
        RecentNames names = new RecentNames(recentCount);
        directory.forEachName(FileName.DESCRIPTIONS, names::add);
        return names;
    }

    /** Returns names of a history that follow each other, with the nearest ones on both sides of an offset. */
    private NavigableSet<FileName> around(String history, long offset) throws IOException {
        NavigableSet<FileName> newest = recent().of(history);
        if (newest.isEmpty() || offset >= newest.first().first() || newest.contains(first(history))) {
            return newest;
        }
        long inside = Math.max(offset, first(history).first());
        if (near.isEmpty()
                || !near.first().history().equals(history)
                || inside < near.first().first()
                || inside > near.last().first()) {
            near = scanNear(history, inside);
        }
        return near;
    }

    private NavigableSet<FileName> scanNear(String history, long offset) throws IOException {
        NavigableSet<FileName> before = new TreeSet<>(FileName.ORDER);
        NavigableSet<FileName> after = new TreeSet<>(FileName.ORDER.reversed());
        directory.forEachName(
                FileName.DESCRIPTIONS,
                text -> FileName.parse(text)
                        .filter(name -> name.history().equals(history))
                        .ifPresent(name -> RecentNames.keepLast(
                                name.first() <= offset ? before : after,
                                new FileName(history, name.first(), name.last()),
                                nearCount)));
        before.addAll(after);
        return before;
    }

    @Override
    public Set<String> histories() throws IOException {
        return recent().histories();
    }

    @Override
    public FileName first(String history) throws IOException {
        return Objects.requireNonNull(recent().firstOf(history));
    }

    @Override
    public FileName last(String history) throws IOException {
        return recent().of(history).last();
    }

    @Override
    public List<FileName> from(String history, long offset, int limit) throws IOException {
        return around(history, offset).tailSet(new FileName(history, offset, 0), true).stream()
                .limit(limit)
                .toList();
    }

    @Override
    public List<FileName> upTo(String history, long offset, int limit, long width) throws IOException {
        if (!histories().contains(history) || offset < first(history).first()) {
            return List.of();
        }
        return around(history, offset)
                .headSet(new FileName(history, offset, Long.MAX_VALUE), true)
                .descendingSet()
                .stream()
                .limit(limit)
                .toList()
                .reversed();
    }

    @Override
    public Listing listing(FileName.Kind kind) {
        return new Listing(directory, kind, nearCount);
    }

    /** The descriptions have the whole names, so this needs no listing. */
    @Override
    public long bytesOf(Walk<FileName> ranges, Walk.Step<FileName, ArchiveFile> describe) throws IOException {
        long bytes = 0;
        try (Walk<Long> sizes = ranges.ahead(range -> bytesOf(describe.apply(range)))) {
            for (Optional<Long> size = sizes.next(); size.isPresent(); size = sizes.next()) {
                bytes += size.get();
            }
        }
        return bytes;
    }

    private long bytesOf(ArchiveFile file) throws IOException {
        long bytes = 0;
        for (FileName.Kind kind : FileName.Kind.values()) {
            String name = file.part(kind).name();
            if (!directory.has(name)) {
                throw ArchiveException.missing(name);
            }
            bytes += directory.sizeOf(name);
        }
        return bytes;
    }

    @Override
    public void add(ArchiveFile file) throws IOException {
        String before = directory.changedAt(FileName.DESCRIPTIONS);
        directory.write(file.name().description(), file.encoded());
        try {
            storeRecent(file, before);
        } catch (IOException e) {
            // The range is archived, and readers find it by reading all names.
        }
    }

    /**
     * The stored names are continued only if nothing else has changed since, and if the range follows them, which that of a deposed leader does
     * not. Some mounts keep no time for a folder, and those get no such file.
     */
    private void storeRecent(ArchiveFile file, String before) throws IOException {
        String after = directory.changedAt(FileName.DESCRIPTIONS);
        if (after.isEmpty() || after.equals(before)) {
            directory.delete(RecentNames.FILE);
            return;
        }
        Optional<RecentNames> stored = stored(before)
                .filter(names ->
                        file.predecessors().previous().filter(names::endsWith).isPresent());
        RecentNames names = stored.isPresent() ? stored.get() : scanRecent();
        names.add(file.name());
        if (names.leavesOutSome()) {
            directory.write(RecentNames.FILE, names.encoded(after));
        }
    }
}
