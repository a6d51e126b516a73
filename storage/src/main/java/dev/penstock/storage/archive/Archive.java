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
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.zip.GZIPInputStream;

/**
 * The ranges of one history in a target, after those that it shares with its ancestors, up to the one that was the last when it was opened.
 * Nothing here lists or holds all of them, so the cost of a call follows its range. Offsets are stored ones. One thread, but any may describe
 * and read files.
 */
public final class Archive {

    private final BackupTarget target;
    private final Scratch scratch;
    private final ArchiveFile newest;
    private final Lineage lineage;

    private Archive(BackupTarget target, Scratch scratch, ArchiveFile newest, Lineage lineage) {
        this.target = target;
        this.scratch = scratch;
        this.newest = newest;
        this.lineage = lineage;
    }

    /** @param history its name, or the beginning of that. It is needed if the target has several. */
    public static Archive open(BackupTarget target, Optional<String> history, Scratch scratch) throws IOException {
        Catalog catalog = Catalog.of(target);
        FileName last = catalog.last(choose(target, catalog, history));
        ArchiveFile newest = newestWhole(target, new Lineage(catalog, List.of(), last));
        return new Archive(
                target,
                scratch,
                newest,
                new Lineage(catalog, newest.predecessors().ancestors(), last));
    }

    /** Writes the description of a range whose files are there, which makes it a part of the archive. */
    public static void add(BackupTarget target, ArchiveFile file) throws IOException {
        Catalog.of(target).add(file);
    }

    private static String choose(BackupTarget target, Catalog catalog, Optional<String> history) throws IOException {
        Set<String> all = catalog.histories();
        List<String> found =
                all.stream().filter(one -> one.startsWith(history.orElse(""))).toList();
        if (found.isEmpty()) {
            throw new ArchiveException(
                    ArchiveException.Kind.NOT_FOUND,
                    target + " has no archive"
                            + (all.isEmpty()
                                    ? "; a new one has no file until its file_age is over"
                                    : " of this history"));
        }
        if (found.size() > 1) {
            StringJoiner summaries = new StringJoiner(", ");
            for (String one : found) {
                summaries.add(
                        one + " (offsets " + FileName.offset(catalog.first(one).first()) + " to "
                                + FileName.offset(catalog.last(one).last()) + ")");
            }
            throw new ArchiveException(
                    ArchiveException.Kind.AMBIGUOUS,
                    target + " has several histories, because a cluster was restored; choose one with --history: "
                            + summaries);
        }
        return found.getFirst();
    }

    private static ArchiveFile newestWhole(BackupTarget target, Lineage own) throws IOException {
        for (FileName name = own.last(); ; ) {
            try {
                return describe(target, name);
            } catch (ArchiveException unreadable) {
                if (unreadable.isCold()) {
                    throw unreadable;
                }
                name = own.floor(name.first() - 1).orElseThrow(() -> unreadable);
            }
        }
    }

    private static ArchiveFile describe(BackupTarget target, FileName name) throws IOException {
        try {
            byte[] bytes =
                    target.read(name.description()).orElseThrow(() -> ArchiveException.missing(name.description()));
            return DescriptionCodec.decode(bytes)
                    .filter(file -> file.name().equals(name))
                    .orElseThrow(() -> ArchiveException.damaged(name.description()));
        } catch (BackupTarget.InColdStorage e) {
            throw ArchiveException.cold(name.description(), e);
        } catch (UnknownFormatException e) {
            throw new IOException("cannot read " + name.description() + ": " + e.getMessage(), e);
        }
    }

    Lineage lineage() {
        return lineage;
    }

    /** Returns the newest description that is not damaged. */
    public ArchiveFile newest() {
        return newest;
    }

    public Numbering numbering() {
        return newest.numbering();
    }

    /** Returns the oldest range that has a description. */
    public FileName first() throws IOException {
        return lineage.first();
    }

    public FileName last() {
        return lineage.last();
    }

    /** Returns the last range that begins at or before an offset. */
    public Optional<FileName> at(long offset) throws IOException {
        return offset < 0 ? Optional.empty() : lineage.floor(numbering().shown(offset));
    }

    public ArchiveFile describe(FileName name) throws IOException {
        return name.equals(newest.name()) ? newest : describe(target, name);
    }

    /** Returns the offset of the first event of a range. */
    public long from(FileName name) {
        return numbering().stored(name.first());
    }

    /** Returns the offset after the last event of a range. */
    public long to(FileName name) {
        return numbering().stored(name.last()) + 1;
    }

    /** Walks the ranges with the events from one offset up to another, the oldest first. It throws where events are lacking. */
    public Walk<ArchiveFile> files(long from, long to) {
        return covering(from, to).ahead(this::describe);
    }

    /**
     * Walks the ranges that begin at or before an offset, the newest first, until there is no older description. It passes over holes, and throws
     * when it reaches a description that is damaged or in cold storage.
     */
    public Walk<ArchiveFile> filesBackFrom(long offset) {
        return lineage.backFrom(numbering().shown(offset)).ahead(this::describe);
    }

    Walk<FileName> covering(long from, long to) {
        Walk<FileName> names =
                lineage.between(numbering().shown(from), numbering().shown(Math.max(from, to - 1)));
        return new Walk<>() {
            private long next = from;

            @Override
            public Optional<FileName> next() throws IOException {
                while (next < Math.min(to, to(last()))) {
                    Optional<FileName> listed = names.next();
                    FileName name = listed.isPresent()
                            ? listed.get()
                            : lineage.ceiling(numbering().shown(next)).orElse(last());
                    if (from(name) > next) {
                        throw new ArchiveException(ArchiveException.Kind.NOT_WHOLE, holeBefore(describe(name), next));
                    }
                    if (to(name) > next) {
                        next = to(name);
                        return Optional.of(name);
                    }
                }
                return Optional.empty();
            }
        };
    }

    /** Says why the archive lacks the events from an offset up to a range. */
    String holeBefore(ArchiveFile file, long from) {
        String offsets = "the offsets from " + FileName.offset(numbering().shown(from)) + " to "
                + FileName.offset(numbering().shown(from(file.name()) - 1));
        Optional<FileName> gone = file.predecessors().previous().filter(one -> to(one) > from);
        return gone.map(one -> one.description() + " is missing, and the archive lacks " + offsets)
                .orElse("the archive never got " + offsets);
    }

    /**
     * Returns the size of the files with the events from one offset up to another, without reading them. Throws if events are lacking, or if a
     * file is missing or in cold storage.
     */
    public long bytesOf(long from, long to) throws IOException {
        return lineage.catalog().bytesOf(covering(from, to), this::describe);
    }

    /** Copies a file, and throws unless it is as its description says. */
    void download(ArchiveFile.Part part, OutputStream out) throws IOException {
        MessageDigest digest = Digests.sha256();
        try {
            if (!target.download(part.name(), new DigestOutputStream(out, digest))) {
                throw ArchiveException.missing(part.name());
            }
        } catch (BackupTarget.InColdStorage e) {
            throw ArchiveException.cold(part.name(), e);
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
