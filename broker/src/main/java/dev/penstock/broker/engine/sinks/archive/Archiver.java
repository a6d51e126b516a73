package dev.penstock.broker.engine.sinks.archive;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.sinks.log.Checkpoint;
import dev.penstock.broker.engine.sinks.log.CheckpointCommands;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.archive.FileName;
import dev.penstock.storage.archive.FileWriter;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the archive of one sink in one term. It blocks, and must not be used again after a failure. One thread.
 *
 * <p>A range is stored in Raft before its upload, and a later leader builds the same range again. So the late upload of a deposed leader
 * repeats a file, with the same name and bytes. See {@link ArchiveProgress} for the descriptions.
 */
public final class Archiver implements AutoCloseable {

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
    private @Nullable FileBuilder builder;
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
    public Step step() throws IOException {
        Seen seen = look();
        BackupTarget opened = target;
        if (opened == null) {
            return new Step(true, open(seen));
        }
        long from = Math.max(seen.sink.readPosition(), seen.stream.earliest());
        if (builder == null && from == seen.stream.end()) {
            return Step.IDLE;
        }
        Optional<Long> planned = progress.pending()
                .filter(file -> seen.owns(file) && file.from() == from)
                .map(ArchiveFile::to);
        long to = planned.orElse(seen.stream.end());
        long maxBytes = planned.isPresent() ? Long.MAX_VALUE : settings.files().bytes();
        FileBuilder file = addSome(seen, from, to, maxBytes);
        boolean isAtEnd = file.writer().next() >= to;
        boolean isOld = log.state().logTimeMillis() - file.firstStampMillis()
                >= settings.files().ageMillis();
        if (file.writer().bytes() >= maxBytes || (isAtEnd && (planned.isPresent() || isOld))) {
            return new Step(true, Optional.of(finish(file, seen, opened)));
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

    /** Finishes what an earlier leader has uploaded, and returns that range if it was still pending. */
    private Optional<ArchiveFile> open(Seen seen) throws IOException {
        BackupTarget opened = settings.files().target().get();
        target = opened;
        Archive.requireOwn(opened, FileName.histories(seen.cluster, groupId));
        revision = seen.record.revision();
        progress = continued(ArchiveProgress.of(seen.record), opened);
        Optional<ArchiveFile> last = progress.last().filter(seen::owns);
        if (last.isPresent()
                && !opened.has(last.get().name().description())
                && opened.has(last.get().events().name())) {
            Archive.add(opened, last.get());
        }
        last.ifPresent(file -> advance(seen, file));
        Optional<ArchiveFile> pending = progress.pending().filter(seen::owns);
        if (pending.isPresent()
                && opened.has(pending.get().events().name())
                && opened.has(pending.get().index().name())) {
            return Optional.of(publish(seen, opened));
        }
        return Optional.empty();
    }

    /** A new target continues the archive only if its files were copied there. */
    private ArchiveProgress continued(ArchiveProgress stored, BackupTarget opened) throws IOException {
        boolean isSamePlace = stored.place() == settings.place();
        Optional<String> last = stored.last().map(file -> file.events().name());
        if (last.isEmpty() || opened.has(last.get())) {
            return stored.at(settings.place());
        }
        if (isSamePlace && opened instanceof DirectoryTarget) {
            throw new IOException(opened + " lacks " + last.get()
                    + ", which was written last; all nodes must share the directory, or else name another target");
        }
        return isSamePlace ? stored : ArchiveProgress.none(settings.place());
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

    private ArchiveFile finish(FileBuilder built, Seen seen, BackupTarget opened) throws IOException {
        ArchiveFile.Predecessors before = progress.predecessors(seen.history(), seen.sink.readPosition());
        FileWriter.Context context;
        try (MachineView view = log.state().openView()) {
            context = built.context(view, view.stream(seen.stream.id()).orElseThrow(), seen.history(), before);
        }
        builder = null;
        try (built) {
            ArchiveFile file = built.writer().finish(context);
            store(progress.uploading(file));
            built.writer().upload(file, opened);
            return publish(seen, opened);
        }
    }

    private ArchiveFile publish(Seen seen, BackupTarget opened) throws IOException {
        ArchiveFile file = progress.pending().orElseThrow();
        store(progress.uploaded());
        Archive.add(opened, file);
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
