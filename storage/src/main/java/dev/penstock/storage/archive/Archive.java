package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.model.Numbering;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** The ranges of one history in a target, after those that it shares with its ancestors, as they were listed at one moment. One thread. */
public final class Archive {

    private final BackupTarget target;
    private final Scratch scratch;
    private final ArchiveFile newest;
    private final List<FileName> names;

    private Archive(BackupTarget target, Scratch scratch, ArchiveFile newest, List<FileName> names) {
        this.target = target;
        this.scratch = scratch;
        this.newest = newest;
        this.names = names;
    }

    /** @param history its name, or the beginning of that. It is needed if the target has several. */
    public static Archive open(BackupTarget target, Optional<String> history, Scratch scratch) throws IOException {
        Map<String, List<FileName>> all = histories(target);
        List<FileName> own = choose(target, all, history);
        ArchiveFile newest = newestWhole(target, own);
        List<FileName> names = new ArrayList<>();
        for (FileName branch : newest.predecessors().ancestors()) {
            all.getOrDefault(branch.history(), List.of()).stream()
                    .filter(name -> name.last() <= branch.last())
                    .forEach(names::add);
        }
        names.addAll(own);
        return new Archive(target, scratch, newest, List.copyOf(names));
    }

    /**
     * Throws if the target has an archive that a sink may not add to.
     *
     * @param own the histories of that sink: the present one, and those from before each restore
     */
    public static void requireOwn(BackupTarget target, Set<String> own) throws IOException {
        Set<String> found = histories(target).keySet();
        if (!found.isEmpty() && Collections.disjoint(found, own)) {
            throw new ArchiveException(
                    ArchiveException.Kind.FOREIGN,
                    target
                            + " has the archive of another cluster or sink; name an empty directory or prefix as the target");
        }
    }

    private static Map<String, List<FileName>> histories(BackupTarget target) throws IOException {
        return target.list(FileName.DESCRIPTIONS).keySet().stream()
                .flatMap(name -> FileName.parse(name).stream())
                .sorted(Comparator.comparingLong(FileName::first))
                .collect(Collectors.groupingBy(FileName::history, TreeMap::new, Collectors.toList()));
    }

    private static List<FileName> choose(BackupTarget target, Map<String, List<FileName>> all, Optional<String> history)
            throws IOException {
        List<List<FileName>> found = all.values().stream()
                .filter(names -> names.get(0).history().startsWith(history.orElse("")))
                .toList();
        if (found.isEmpty()) {
            throw new ArchiveException(
                    ArchiveException.Kind.NOT_FOUND,
                    target + " has no archive"
                            + (all.isEmpty()
                                    ? "; a new one has no file until its file_age is over"
                                    : " of this history"));
        }
        if (found.size() > 1) {
            throw new ArchiveException(
                    ArchiveException.Kind.AMBIGUOUS,
                    target + " has several histories, because a cluster was restored; choose one with --history: "
                            + found.stream().map(Archive::summary).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    private static String summary(List<FileName> own) {
        return own.get(0).history() + " (offsets " + FileName.offset(own.get(0).first()) + " to "
                + FileName.offset(own.get(own.size() - 1).last()) + ")";
    }

    private static ArchiveFile newestWhole(BackupTarget target, List<FileName> own) throws IOException {
        for (int i = own.size() - 1; ; i--) {
            try {
                return describe(target, own.get(i));
            } catch (ArchiveException damaged) {
                if (i == 0) {
                    throw damaged;
                }
            }
        }
    }

    private static ArchiveFile describe(BackupTarget target, FileName name) throws IOException {
        byte[] bytes = target.read(name.description()).orElseThrow(() -> ArchiveException.missing(name.description()));
        try {
            return DescriptionCodec.decode(bytes)
                    .filter(file -> file.name().equals(name))
                    .orElseThrow(() -> ArchiveException.damaged(name.description()));
        } catch (UnknownFormatException e) {
            throw new IOException("cannot read " + name.description() + ": " + e.getMessage(), e);
        }
    }

    BackupTarget target() {
        return target;
    }

    /** Returns the newest description that is not damaged. */
    public ArchiveFile newest() {
        return newest;
    }

    public Numbering numbering() {
        return newest.numbering();
    }

    /** Returns the names of all ranges, the oldest first. There is at least one. */
    public List<FileName> names() {
        return names;
    }

    public ArchiveFile describe(FileName name) throws IOException {
        return name.equals(newest.name()) ? newest : describe(target, name);
    }

    long from(FileName name) {
        return numbering().stored(name.first());
    }

    long to(FileName name) {
        return numbering().stored(name.last()) + 1;
    }

    /** Returns the ranges with the events from one stored offset up to another. Throws if they do not have all of them. */
    public List<FileName> covering(long from, long to) throws IOException {
        List<FileName> found = new ArrayList<>();
        long next = from;
        for (FileName name : names) {
            if (next < to && to(name) > next) {
                if (from(name) > next) {
                    throw new ArchiveException(ArchiveException.Kind.NOT_WHOLE, holeBefore(name, next));
                }
                found.add(name);
                next = to(name);
            }
        }
        return found;
    }

    /** Says why the archive lacks the events from a stored offset up to a range. */
    String holeBefore(FileName name, long from) throws IOException {
        String offsets = "the offsets from " + FileName.offset(numbering().shown(from)) + " to "
                + FileName.offset(numbering().shown(from(name) - 1));
        Optional<FileName> gone = describe(name).predecessors().previous().filter(one -> !names.contains(one));
        return gone.map(one -> one.description() + " is missing, and the archive lacks " + offsets)
                .orElse("the archive never got " + offsets);
    }

    /** Returns the size of the files of these ranges, without reading them. Throws if one is missing. */
    public long bytesOf(List<FileName> ranges) throws IOException {
        NavigableMap<String, Long> sizes = listFilesOf(ranges);
        long bytes = 0;
        for (FileName name : ranges) {
            for (FileName.Kind kind : FileName.Kind.values()) {
                Map.Entry<String, Long> found = sizes.ceilingEntry(name.prefix(kind));
                if (found == null || !found.getKey().startsWith(name.prefix(kind))) {
                    throw ArchiveException.missing(describe(name).part(kind).name());
                }
                bytes += found.getValue();
            }
        }
        return bytes;
    }

    NavigableMap<String, Long> listFilesOf(List<FileName> ranges) throws IOException {
        NavigableMap<String, Long> sizes = new TreeMap<>();
        for (String history : ranges.stream().map(FileName::history).distinct().toList()) {
            for (FileName.Kind kind : FileName.Kind.values()) {
                Map<String, Long> listed = new TreeMap<>(target.list(kind.folder(history)));
                listed.keySet().removeIf(name -> !kind.isFile(name));
                sizes.putAll(listed);
            }
        }
        return sizes;
    }

    /** Copies a file, and throws unless it is as its description says. */
    void download(ArchiveFile.Part part, OutputStream out) throws IOException {
        MessageDigest digest = Digests.sha256();
        if (!target.download(part.name(), new DigestOutputStream(out, digest))) {
            throw ArchiveException.missing(part.name());
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(part.sha256())) {
            throw ArchiveException.damaged(part.name());
        }
    }

    /** Returns the content of a file, none of which is used before all of it is checked. */
    DataInputStream fetch(ArchiveFile.Part part) throws IOException {
        FileChannel copy = scratch.open();
        try {
            download(part, Channels.newOutputStream(copy));
            return new DataInputStream(new BufferedInputStream(
                    new GZIPInputStream(Channels.newInputStream(copy.position(0)), 64 << 10), 64 << 10));
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }
}
