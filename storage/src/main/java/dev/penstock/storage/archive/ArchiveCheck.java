package dev.penstock.storage.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a reading of all files of an archive has found.
 *
 * @param ranges the number of those that are whole
 * @param events the number of their events
 * @param problems each names a file that is missing, damaged or surplus, or events that were never archived
 * @param undescribed the files of events after the last range. Their descriptions are about to be written, or are missing.
 */
public record ArchiveCheck(int ranges, long events, List<String> problems, List<String> undescribed) {

    /** @param start the offset, as clients know it, before which no file is expected */
    public static ArchiveCheck of(Archive archive, long start) throws IOException {
        List<FileName> names =
                archive.names().stream().filter(name -> name.last() >= start).toList();
        Set<String> problems = new LinkedHashSet<>();
        NavigableMap<String, Long> unexplained = archive.listFilesOf(names);
        int ranges = 0;
        long events = 0;
        for (int i = 0; i < names.size(); i++) {
            FileName name = names.get(i);
            try {
                ArchiveFile file = archive.describe(name);
                unexplained.remove(file.events().name());
                hole(archive, file, i == 0 ? Optional.empty() : Optional.of(names.get(i - 1)), start)
                        .ifPresent(problems::add);
                if (isWhole(archive, file, problems)) {
                    ranges++;
                    events += file.to() - file.from();
                }
                surplus(unexplained, file).forEach(problems::add);
            } catch (ArchiveException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        FileName last = archive.names().get(archive.names().size() - 1);
        String folder = FileName.Kind.EVENTS.folder(last.history());
        Set<String> later = unexplained
                .subMap(folder + FileName.offset(last.last() + 1), folder + "~")
                .keySet();
        return new ArchiveCheck(ranges, events, List.copyOf(problems), List.copyOf(later));
    }

    private static Optional<String> hole(Archive archive, ArchiveFile file, Optional<FileName> before, long start)
            throws IOException {
        if (before.isPresent()) {
            long end = archive.to(before.get());
            return end == file.from() ? Optional.empty() : Optional.of(archive.holeBefore(file.name(), end));
        }
        return file.predecessors()
                .previous()
                .filter(previous -> previous.last() >= start)
                .map(previous -> previous.description()
                        + " is missing, and the archive begins after it; if old files have expired, verify it with --at "
                        + FileName.offset(file.name().first()));
    }

    private static boolean isWhole(Archive archive, ArchiveFile file, Set<String> problems) throws IOException {
        int known = problems.size();
        for (FileName.Kind kind : FileName.Kind.values()) {
            try {
                archive.download(file.part(kind), OutputStream.nullOutputStream());
            } catch (ArchiveException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems.size() == known;
    }

    /** A program that loads all files of events would get the events of this range twice. */
    private static Stream<String> surplus(NavigableMap<String, Long> unexplained, ArchiveFile file) {
        String folder = FileName.Kind.EVENTS.folder(file.name().history());
        return unexplained
                .subMap(
                        folder + FileName.offset(file.name().first()),
                        folder + FileName.offset(file.name().last() + 1))
                .keySet()
                .stream()
                .map(name -> name + " repeats events of " + file.events().name()
                        + ", and no description names it; delete it");
    }
}
