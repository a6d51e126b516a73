package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.codec.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the rule by which a file counts as archived: the target confirms that very file, and has the one before it. A write that has
 * succeeded proves nothing, because it may have reached a gateway, or the directory beneath a mount. One thread.
 */
public final class Confirmations {

    private static final String WAY_OUT =
            "; the sink goes on when the target has it, so copy all files of the archive there, or mount a directory on all nodes."
                    + " If they are lost, add a new sink, and then delete this one";

    private final BackupTarget target;
    private final Author author;

    public Confirmations(BackupTarget target, Author author) {
        this.target = target;
        this.author = author;
    }

    /**
     * Returns the place after a file, and throws unless the target has that file.
     *
     * @param previous empty for the beginning of an archive that has {@linkplain #claim claimed} its target
     */
    public Link after(Optional<FileName> previous) throws IOException {
        if (previous.isPresent() && target.has(previous.get().description())) {
            return new Link(previous, previous.get().description());
        }
        Optional<String> proof = Mark.allIn(target).stream()
                .filter(mark -> previous.map(file -> mark.history().equals(file.history()) && mark.end() > file.last())
                        .orElseGet(() -> author.own().contains(mark.history())))
                .map(Mark::name)
                .max(String::compareTo);
        if (proof.isEmpty()) {
            proof = laterFileOfAncestor(previous);
        }
        return new Link(
                previous,
                proof.orElseThrow(() -> lacks(previous.map(file -> file.description() + ", which was archived last")
                        .orElse("the file in marks/ with which this sink began"))));
    }

    /** The last file that a backup knows may have expired while the old cluster went on. */
    private Optional<String> laterFileOfAncestor(Optional<FileName> previous) throws IOException {
        List<String> ancestors = previous.map(file -> Set.of(file.history())).orElse(author.own()).stream()
                .filter(author::descendsFrom)
                .toList();
        for (String history : ancestors) {
            Catalog catalog = Catalog.of(target);
            if (catalog.histories().contains(history)) {
                FileName newest = catalog.last(history);
                if (newest.last() > previous.map(FileName::last).orElse(-1L)) {
                    return Optional.of(newest.description());
                }
            }
        }
        return Optional.empty();
    }

    /** Throws if a new archive cannot begin here. It writes nothing. */
    public void requireVacant() throws IOException {
        if (!hasOwnFiles()) {
            refuse(rival(Mark.allIn(target)));
        }
    }

    /**
     * Takes the target for a new archive, or throws. Not every store honours conditional writes, so each sink first writes a mark and then
     * looks for others. Of two that see each other, the one with the greater name withdraws, and the other wins at its next attempt.
     */
    public Link claim(Instant now) throws IOException {
        boolean isOwn = hasOwnFiles();
        List<Mark> marks = Mark.allIn(target);
        Mark mine = Mark.of(author.history(), 0, now)
                .after(marks.stream()
                        .filter(mark -> isMine(mark) && mark.isWithdrawn())
                        .count());
        if (!marks.contains(mine) && (isOwn || rival(marks).isEmpty())) {
            target.write(mine.name(), mine.content());
            confirm(mine.name(), mine.content());
            marks = Mark.allIn(target);
        }
        Optional<Mark> rival = isOwn ? Optional.empty() : rival(marks);
        if (rival.isPresent() && rival.get().history().compareTo(author.history()) < 0) {
            for (Mark mark : marks) {
                if (isMine(mark) && !mark.isWithdrawn()) {
                    mark.withdraw(target);
                }
            }
        }
        refuse(rival);
        return new Link(Optional.empty(), mine.name());
    }

    private boolean isMine(Mark mark) {
        return mark.history().equals(author.history());
    }

    /** Throws if the target has only the files of others. */
    private boolean hasOwnFiles() throws IOException {
        Set<String> found = Catalog.of(target).histories();
        if (!found.isEmpty() && Collections.disjoint(found, author.own())) {
            throw foreign("");
        }
        return !found.isEmpty();
    }

    private Optional<Mark> rival(List<Mark> marks) {
        return marks.stream()
                .filter(mark -> !mark.isWithdrawn() && author.competesWith(mark.history()))
                .findFirst();
    }

    private void refuse(Optional<Mark> rival) throws ArchiveException {
        if (rival.isPresent()) {
            throw foreign(", or delete marks/" + rival.get().history() + "_* if that sink no longer writes there");
        }
    }

    private ArchiveException foreign(String alternative) {
        return new ArchiveException(
                ArchiveException.Kind.FOREIGN,
                target + " has the archive of another cluster or sink; name an empty directory or prefix as the target"
                        + alternative);
    }

    /** Throws unless the target allows all that a sink, a fill and a query do with a file. */
    public void rehearse(Instant now) throws IOException {
        target.rehearse(Mark.ofTest(now));
    }

    /** Reads the events and the index of a range, and returns whether they are as its description says. */
    public boolean hasParts(ArchiveFile file) throws IOException {
        return returns(file.events()) && returns(file.index());
    }

    private boolean returns(ArchiveFile.Part part) throws IOException {
        MessageDigest digest = Digests.sha256();
        return target.download(part.name(), new DigestOutputStream(OutputStream.nullOutputStream(), digest))
                && HexFormat.of().formatHex(digest.digest()).equals(part.sha256());
    }

    private boolean returns(String name, byte[] content) throws IOException {
        return target.read(name).filter(found -> Arrays.equals(found, content)).isPresent();
    }

    private void confirm(String name, byte[] content) throws IOException {
        if (!returns(name, content)) {
            throw unconfirmed(name);
        }
    }

    private IOException unconfirmed(String name) {
        return new IOException(target + " has accepted " + name
                + ", but does not return it as it was written; check the endpoint, a proxy before it, or the mount");
    }

    /** Returns the failure for a range whose files were confirmed, are gone, and cannot be built again. */
    public IOException lacksParts(ArchiveFile file) {
        return lacks(file.events().name() + " or its index, which were uploaded last");
    }

    private IOException lacks(String what) {
        return new ArchiveException(ArchiveException.Kind.NOT_WHOLE, target + " lacks " + what + WAY_OUT);
    }

    /** The place in the target at which the next file follows. All writes go through it, so that none creates an archive elsewhere. */
    public final class Link {
        private final Optional<FileName> previous;
        private final String proof;
        private final BackupTarget writable;

        private Link(Optional<FileName> previous, String proof) {
            this.previous = previous;
            this.proof = proof;
            this.writable = target.beside(proof);
        }

        /** Uploads the events and the index, and throws unless the target then reports or returns their bytes. */
        public void upload(FileWriter built, ArchiveFile file) throws IOException {
            built.upload(file, writable);
            for (FileName.Kind kind : FileName.Kind.values()) {
                ArchiveFile.Part part = file.part(kind);
                if (!target.reports(part.name(), built.content(kind)) && !returns(part)) {
                    throw unconfirmed(part.name());
                }
            }
        }

        /**
         * Writes the description. The range is archived if this returns.
         *
         * @param mayExist whether an earlier attempt can have written it. Some targets allow no file to be replaced.
         */
        public void describe(ArchiveFile file, boolean mayExist) throws IOException {
            String name = file.name().description();
            if (!mayExist || !returns(name, file.encoded())) {
                Archive.add(writable, file);
                confirm(name, file.encoded());
            }
            if (!target.has(proof)) {
                throw lacks(proof + ", which it had a moment ago");
            }
        }

        /**
         * Leaves a mark that outlives the previous file, unless that is too young to expire.
         *
         * @param notBefore a time before which that file cannot have been written
         */
        public void renew(Instant notBefore, Instant now) throws IOException {
            Mark mark = previous.map(file -> Mark.of(file.history(), file.last() + 1, now))
                    .orElseGet(() -> Mark.of(author.history(), 0, now));
            if (notBefore.plus(Mark.RENEWAL).isBefore(now) && !target.has(mark.name())) {
                writable.write(mark.name(), mark.content());
            }
        }
    }
}
