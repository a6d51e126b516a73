package dev.penstock.broker.features.archives;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.ArchivePositions;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamName;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Begins fills. Thread-safe, never blocks; on the leader. Futures complete exceptionally with {@link Refused} only. */
public final class FillService implements AutoCloseable {

    /** A filled stream whose label begins with this belongs to a replay, and is deleted when that has ended. */
    public static final String REPLAY_LABEL = "_replay-";

    /** The rest of the smallest disk is for the Raft log, the snapshots and new changes. */
    private static final int MOST_PERCENT = 90;

    /**
     * @param access the values of {@link ArchiveAccess#SETTINGS}
     * @param history is needed if the target has several
     */
    public record Origin(SettingValues access, Optional<String> history) {}

    public record Begun(int streamId, long logIndex) {}

    private final FillPorts ports;
    private final FillTask task;
    private final ExecutorService planner = Executors.newSingleThreadExecutor(new DaemonThreads("penstock-fill-plans"));
    private volatile Supplier<OptionalLong> smallestDiskBytes = OptionalLong::empty;

    public FillService(FillPorts ports) {
        this.ports = ports;
        this.task = new FillTask(ports);
    }

    /** @param smallestDisk the size in bytes, once it is known */
    public void start(Supplier<OptionalLong> smallestDisk) {
        smallestDiskBytes = smallestDisk;
        task.start();
    }

    public FillPorts ports() {
        return ports;
    }

    public FillTask task() {
        return task;
    }

    public AppliedState state() {
        return ports.state();
    }

    /** Returns the archive that a sink of this cluster writes. It reads the store. */
    public Origin originOf(String name) {
        try (MachineView view = ports.state().openView()) {
            StoredSink sink = StoredSink.of(view, GroupCommandExecutor.named(view, name))
                    .filter(found -> found.kind() == ConsumerKind.ARCHIVE)
                    .orElseThrow(() -> new Refused(
                            ErrorCode.INVALID_REQUEST,
                            "expected a sink of the type archive, but '" + name + "' is none"));
            return new Origin(
                    ports.destinations().open(sink, SettingValues.NONE).values().only(ArchiveAccess.SETTINGS::contains),
                    ArchiveProgress.of(view.record(sink.group(), SinkRecord.Kind.ARCHIVE))
                            .last()
                            .map(file -> file.name().history()));
        }
    }

    /** Plans one fill after the other, so that each knows how much of the disk the earlier ones will take. */
    public CompletableFuture<Begun> begin(Origin origin, String label, StartPosition start, StartPosition until) {
        return new Readers(planner).read(() -> {
            requireAvailable();
            FillCommand.BeginFill begin = plan(origin, label, start, until);
            requireRoom(begin);
            Begun begun = CommandExecutor.await(new CommandExecutor(ports.submitter(), ports.leader())
                    .execute(
                            begin,
                            (index, reply) -> new Begun(
                                    CommandExecutor.expect(Reply.SourceOpened.class, reply)
                                            .streamId(),
                                    index)));
            task.wake();
            return begun;
        });
    }

    private void requireAvailable() {
        if (ports.state().takeover().paused()) {
            throw new Refused(
                    ErrorCode.FILL_REFUSED,
                    "the cluster is paused, and connects to no archive before penstock cluster resume");
        }
    }

    private FillCommand.BeginFill plan(Origin origin, String label, StartPosition start, StartPosition until) {
        try (BackupTarget target = ports.open(origin.access)) {
            Archive archive = Archive.open(target, origin.history, ports.scratch());
            ArchivePositions positions = new ArchivePositions(archive);
            long from = positions.resolve(start);
            long to = positions.resolve(until);
            if (from >= to) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST, "the archive has no event from this start on and before this end");
            }
            String stream = StreamName.filled(archive.newest().stream(), label).text();
            long bytes = archive.bytesOf(from, to);
            Fill fill = new Fill(
                    archive.newest().name().history(), from, to, until, bytes, ports.sealed(origin.access, stream));
            // An earlier event that was read late can have a time after the start, but no earlier commit has.
            long earlierMicros = Math.min(
                    positions.earlierMicros(from),
                    start instanceof StartPosition.AtTime at ? at.micros() - 1 : Long.MAX_VALUE);
            return new FillCommand.BeginFill(stream, archive.numbering(), earlierMicros, fill);
        } catch (IllegalArgumentException e) {
            throw new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        } catch (IOException | AwsIdentity.Unavailable e) {
            boolean isOutside =
                    e instanceof ArchiveException known && known.kind() == ArchiveException.Kind.OUT_OF_RANGE;
            throw new Refused(
                    isOutside ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.FILL_REFUSED, String.valueOf(e.getMessage()));
        }
    }

    private void requireRoom(FillCommand.BeginFill begin) {
        long disk = smallestDiskBytes
                .get()
                .orElseThrow(() -> new Refused(ErrorCode.NOT_READY, "the disks have not been measured yet; try again"));
        try (MachineView view = ports.state().openView()) {
            long promised = view.streams().stream()
                    .filter(view::isFilling)
                    .mapToLong(stream ->
                            Math.max(0, view.fill(stream).orElseThrow().bytes() - stream.bytes()))
                    .sum();
            long room = Math.max(0, DiskShare.limitBytes(MOST_PERCENT, disk) - view.streamBytes() - promised);
            if (view.stream(begin.stream()).isEmpty() && begin.fill().bytes() > room) {
                throw new Refused(
                        ErrorCode.FILL_REFUSED,
                        "the files of the range have " + begin.fill().bytes()
                                + " bytes, but the smallest disk has room for " + room
                                + "; fill a shorter range, or delete a filled stream first");
            }
        }
    }

    @Override
    public void close() {
        planner.shutdownNow();
        task.close();
    }
}
