package dev.penstock.broker.engine.sinks.archive;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.CheckpointCommands;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.archive.Author;
import dev.penstock.storage.archive.Confirmations;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.archive.FileWriter;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StreamState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the archive of one sink in one term. It blocks, and must not be used again after a failure. One thread.
 *
 * <p>A range is stored in Raft before its upload, and a later leader builds the same range again. So the late upload of a deposed leader
 * repeats a file, with the same name and bytes. See {@link ArchiveProgress} for the descriptions, and {@link Confirmations} for what
 * the target must confirm before the position moves.
 */
public final class Archiver implements AutoCloseable {

    /** A sink that writes no file looks this often whether the target still has the last one. */
    private static final Duration LOOK_INTERVAL = Duration.ofMinutes(10);

    /** @param written the range that this step has finished */
    public record Step(boolean hasMore, Optional<ArchiveFile> written) {
        static final Step IDLE = new Step(false, Optional.empty());
    }

    /** The applied state, as far as it decides the next step. */
    private record Seen(GroupState sink, StreamState stream, ClusterHistory cluster, SinkRecord record) {
        String history() {
            return FileName.history(cluster.id(), sink.id());
        }

        boolean owns(ArchiveFile file) {
            return file.name().history().equals(history());
        }
    }

    private final LogAccess log;
    private final LargeEventTurn turn;
    private final Archiving settings;
    private final String group;
    private final long term;
    private @Nullable BackupTarget target;
    private @Nullable Confirmations confirmations;
    private @Nullable FileBuilder builder;
    private Instant lookedAt = Instant.EPOCH;
    private ArchiveProgress progress;
    private long revision;
    private int groupId;

    public Archiver(LogAccess log, LargeEventTurn turn, Archiving settings, String group, long term) {
        this.log = log;
        this.turn = turn;
        this.settings = settings;
        this.group = group;
        this.term = term;
        this.progress = ArchiveProgress.none(settings.place());
    }

    /** Throws {@link Refused} if this node does not lead any more, or if the sink was changed. */
    public Step step(Instant now) throws IOException {
        Seen seen = look();
        if (target == null) {
            return new Step(true, open(seen, now));
        }
        if (Duration.between(lookedAt, now).abs().compareTo(LOOK_INTERVAL) >= 0) {
            lookAtTarget(seen, now);
        }
        long from = Math.max(seen.sink.readPosition(), seen.stream.earliest());
        if (builder == null && from == seen.stream.end()) {
            return Step.IDLE;
        }
        Optional<Long> planned =
                unfinished(seen).filter(file -> file.from() == from).map(ArchiveFile::to);
        long to = planned.orElse(seen.stream.end());
        long maxBytes = planned.isPresent() ? Long.MAX_VALUE : settings.files().bytes();
        FileBuilder file = addSome(seen, from, to, maxBytes);
        boolean isAtEnd = file.writer().next() >= to;
        boolean isOld = log.state().logTimeMillis() - file.firstStampMillis()
                >= settings.files().ageMillis();
        if (file.writer().bytes() >= maxBytes || (isAtEnd && (planned.isPresent() || isOld))) {
            return new Step(true, Optional.of(finish(file, seen, now)));
        }
        return new Step(!isAtEnd, Optional.empty());
    }

    private Seen look() {
        try (MachineView view = log.state().openView()) {
            GroupState sink = view.group(group)
                    .filter(found -> ConsumerKind.of(view, found) == ConsumerKind.ARCHIVE
                            && (groupId == 0 || found.id() == groupId))
                    .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_GROUP, "the sink was deleted"));
            groupId = sink.id();
            return new Seen(
                    sink,
                    view.stream(sink.streamId()).orElseThrow(),
                    view.history()
                            .orElseThrow(() -> new Refused(ErrorCode.NOT_READY, "the cluster has no history yet")),
                    view.record(sink, SinkRecord.Kind.ARCHIVE));
        }
    }

    /** Finishes what an earlier attempt has uploaded, and returns that range. */
    private Optional<ArchiveFile> open(Seen seen, Instant now) throws IOException {
        BackupTarget opened = settings.files().target().get();
        target = opened;
        try (MachineView view = log.state().openView()) {
            confirmations = new Confirmations(opened, Author.of(view, groupId));
        }
        revision = seen.record.revision();
        progress = ArchiveProgress.of(seen.record).at(settings.place());
        describePassedFile(seen, opened);
        Confirmations.Link link = lookAtTarget(seen, now);
        Optional<ArchiveFile> unfinished = unfinished(seen);
        return unfinished.isPresent() && confirmations().hasParts(unfinished.get())
                ? Optional.of(publish(unfinished.get(), seen, link))
                : Optional.empty();
    }

    /** A stream that outgrows its hold_bytes moves the position, even past a file that has no description yet. */
    private void describePassedFile(Seen seen, BackupTarget opened) throws IOException {
        ArchiveFile last = progress.last().filter(seen::owns).orElse(null);
        if (last != null
                && seen.sink.losses().atMost() > 0
                && seen.sink.readPosition() >= last.to()
                && !opened.has(last.name().description())
                && opened.has(last.events().name())) {
            confirmations().after(last.predecessors().previous()).describe(last, true);
        }
    }

    private Confirmations confirmations() {
        return Objects.requireNonNull(confirmations);
    }

    /** Returns the last file if it was uploaded, but does not count as archived yet. Its description can no longer change. */
    private Optional<ArchiveFile> uploaded(Seen seen) {
        return progress.last().filter(file -> seen.owns(file) && seen.sink.readPosition() < file.to());
    }

    private Optional<ArchiveFile> unfinished(Seen seen) {
        return uploaded(seen).or(() -> progress.pending().filter(seen::owns));
    }

    /** Throws unless the target has all that was archived so far. */
    private Confirmations.Link link(Seen seen, Instant now) throws IOException {
        Optional<FileName> previous = progress.archived(seen.sink.readPosition());
        lookedAt = now;
        if (previous.isPresent() || progress.isClaimed()) {
            return confirmations().after(previous);
        }
        Confirmations.Link link = confirmations().claim(now);
        store(progress.claimed());
        return link;
    }

    private Confirmations.Link lookAtTarget(Seen seen, Instant now) throws IOException {
        Confirmations.Link link = link(seen, now);
        long micros = progress.last().map(file -> file.commits().latestMicros()).orElse(0L);
        link.renew(Instant.EPOCH.plus(micros, ChronoUnit.MICROS), now);
        return link;
    }

    private FileBuilder addSome(Seen seen, long from, long to, long maxBytes) throws IOException {
        try {
            turn.run(() -> {}, () -> {
                try (MachineView view = log.state().openView()) {
                    StreamState stream = view.stream(seen.stream.id()).orElseThrow();
                    if ((builder == null ? from : builder.writer().next()) < stream.earliest()) {
                        throw new Refused(ErrorCode.OFFSET_TRIMMED, "the stream has outgrown its hold_bytes");
                    }
                    if (builder == null) {
                        builder = new FileBuilder(view, stream, from, progress.last(), settings.scratch());
                    }
                    builder.addSome(view, view.group(groupId).orElse(seen.sink), to, maxBytes);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw new IOException("cannot build a file in " + settings.scratch().directory() + ": " + e.getCause(), e);
        }
        return Objects.requireNonNull(builder);
    }

    private ArchiveFile finish(FileBuilder built, Seen seen, Instant now) throws IOException {
        ArchiveFile.Predecessors before = progress.predecessors(seen.history(), seen.sink.readPosition());
        FileWriter.Context context;
        try (MachineView view = log.state().openView()) {
            context = built.context(view, view.stream(seen.stream.id()).orElseThrow(), seen.history(), before);
        }
        builder = null;
        try (built) {
            Confirmations.Link link = link(seen, now);
            ArchiveFile fresh = built.writer().finish(context);
            ArchiveFile file = uploaded(seen).orElse(fresh);
            if (!file.events().equals(fresh.events()) || !file.index().equals(fresh.index())) {
                throw confirmations().lacksParts(file);
            }
            if (uploaded(seen).isEmpty()) {
                store(progress.uploading(file));
            }
            link.upload(built.writer(), file);
            return publish(file, seen, link);
        }
    }

    private ArchiveFile publish(ArchiveFile file, Seen seen, Confirmations.Link link) throws IOException {
        boolean isRepeated = uploaded(seen).isPresent();
        if (!isRepeated) {
            store(progress.uploaded());
        }
        link.describe(file, isRepeated);
        advance(seen, file);
        return file;
    }

    private void store(ArchiveProgress next) {
        Command record = new GroupCommand.RecordSink(groupId, SinkRecord.Kind.ARCHIVE, revision, next.encoded());
        Reply reply = CommandExecutor.await(log.submitter().submit(List.of(record), term))
                .replies()
                .get(0);
        CommandExecutor.expect(Reply.Done.class, reply);
        revision++;
        progress = next;
    }

    /** Only from here on may retention delete the events of the range. */
    private void advance(Seen seen, ArchiveFile file) {
        Checkpoint position = new Checkpoint(
                groupId, seen.sink.generation(), file.to(), List.of(), List.of(), Optional.empty(), Optional.empty());
        if (!CommandExecutor.await(CheckpointCommands.store(log, position, term))) {
            throw new Refused(ErrorCode.GROUP_CHANGED, "the sink was changed");
        }
    }

    @Override
    public void close() throws IOException {
        if (target != null) {
            target.close();
        }
        if (builder != null) {
            builder.close();
        }
    }
}
