package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a reading of all files of an archive has found. It tells each finding at once, and keeps none.
 *
 * @param ranges the number of those that are whole
 * @param events the number of their events
 * @param problems the number of those that were told
 */
public record ArchiveCheck(long ranges, long events, long problems) {

    /** @param file empty if the description cannot be read */
    private record Checked(FileName name, Optional<ArchiveFile> file, List<String> problems) {
        long bytes() {
            return file.map(ArchiveFile::bytes).orElse(0L);
        }
    }

    /**
     * @param start the offset, as clients know it, before which no file is expected
     * @param problems each names a file that is missing, damaged, cold or surplus, or events that were never archived
     * @param undescribed the files of events after the last range. Their descriptions are about to be written, or are missing.
     */
    public static ArchiveCheck of(Archive archive, long start, Consumer<String> problems, Consumer<String> undescribed)
            throws IOException {
        Listing listing = archive.lineage().catalog().listing(FileName.Kind.EVENTS);
        ArchiveCheck sum = new ArchiveCheck(0, 0, 0);
        try (Walk<Checked> described = namesFrom(archive, start).ahead(name -> describe(archive, name));
                Walk<Checked> read = described.ahead(one -> read(archive, one), Checked::bytes)) {
            Optional<FileName> before = Optional.empty();
            for (Optional<Checked> next = read.next(); next.isPresent(); next = read.next()) {
                Checked one = next.get();
                List<String> found = new ArrayList<>(one.problems);
                if (one.file.isPresent()) {
                    hole(archive, one.file.get(), before, start).ifPresent(found::addFirst);
                    found.addAll(surplus(listing, one.file.get()));
                }
                found.forEach(problems);
                sum = new ArchiveCheck(
                        sum.ranges + (one.problems.isEmpty() ? 1 : 0),
                        sum.events + (one.problems.isEmpty() ? archive.to(one.name) - archive.from(one.name) : 0),
                        sum.problems + found.size());
                before = Optional.of(one.name);
            }
        }
        FileName last = archive.last();
        Walk<BackupTarget.Listed> later = listing.between(last.history(), last.last() + 1, FileName.MAX_OFFSET);
        for (Optional<BackupTarget.Listed> file = later.next(); file.isPresent(); file = later.next()) {
            undescribed.accept(file.get().name());
        }
        return sum;
    }

    private static Walk<FileName> namesFrom(Archive archive, long start) {
        Walk<FileName> names = archive.lineage().between(Math.max(0, start), FileName.MAX_OFFSET);
        return () -> {
            Optional<FileName> name = names.next();
            return name.isPresent() && name.get().last() < start ? names.next() : name;
        };
    }

    private static Checked describe(Archive archive, FileName name) throws IOException {
        try {
            return new Checked(name, Optional.of(archive.describe(name)), List.of());
        } catch (ArchiveException e) {
            return new Checked(name, Optional.empty(), List.of(String.valueOf(e.getMessage())));
        }
    }

    private static Checked read(Archive archive, Checked described) throws IOException {
        if (described.file.isEmpty()) {
            return described;
        }
        List<String> problems = new ArrayList<>();
        for (FileName.Kind kind : FileName.Kind.values()) {
            try {
                archive.download(described.file.get().part(kind), OutputStream.nullOutputStream());
            } catch (ArchiveException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new Checked(described.name, described.file, problems);
    }

    private static Optional<String> hole(Archive archive, ArchiveFile file, Optional<FileName> before, long start) {
        if (before.isPresent()) {
            long end = archive.to(before.get());
            return end == file.from() ? Optional.empty() : Optional.of(archive.holeBefore(file, end));
        }
        return file.predecessors()
                .previous()
                .filter(previous -> previous.last() >= start)
                .map(previous -> previous.description()
                        + " is missing, and the archive begins after it; if old files have expired, verify it with --at "
                        + FileName.offset(file.name().first()));
    }

    /** A program that loads all files of events would get the events of this range twice. */
    private static List<String> surplus(Listing listing, ArchiveFile file) throws IOException {
        return listing.within(file.name()).stream()
                .map(BackupTarget.Listed::name)
                .filter(name -> !name.equals(file.events().name()))
                .map(name -> name + " repeats events of " + file.events().name()
                        + ", and no description names it; delete it")
                .toList();
    }
}
