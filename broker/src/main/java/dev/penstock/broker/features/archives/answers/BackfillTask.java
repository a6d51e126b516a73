package dev.penstock.broker.features.archives.answers;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.features.archives.FillPorts;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.sinks.types.archive.ArchiveSinkType;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records of all archives, and starts their backfills, while this node leads. It has a thread of its own, and decides only by the
 * applied state, so the next leader finds what has been started.
 */
public final class BackfillTask implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackfillTask.class);
    private static final long LOOK_MILLIS = 1_000;
    private static final long REQUEST_MILLIS = 10_000;

    /** The target is asked for its old files after this many of its file ages, so that this costs about as much as writing does. */
    private static final int FILE_AGES = 10;

    private static final long LONGEST_REST_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final FillPorts ports;
    private final SinkPorts sinks;
    private final FillService fills;
    private final Map<Integer, Long> askedNanos = new HashMap<>();
    private final ScheduledExecutorService thread = SinkTask.newThread("penstock-archive-backfills");

    public BackfillTask(FillService fills) {
        this.ports = fills.ports();
        this.sinks = ports.destinations().ports();
        this.fills = fills;
    }

    public void start() {
        Future<?> unused =
                thread.scheduleWithFixedDelay(() -> RepeatedTask.run(this::run), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void run() {
        LeaderView.Leadership leadership = ports.leader().leadership();
        try {
            List<GroupState> archives = leadership.leads() ? archives() : List.of();
            askedNanos.keySet().retainAll(archives.stream().map(GroupState::id).toList());
            for (GroupState sink : archives) {
                advance(sink.id(), goneFiles(sink), leadership.term());
            }
        } catch (Refused passing) {
            LOG.debug("The backfills of archives are planned again", passing);
        }
    }

    private List<GroupState> archives() {
        try (MachineView view = sinks.state().openView()) {
            if (view.takeover().paused()) {
                return List.of();
            }
            return view.sinks().stream()
                    .filter(sink -> ConsumerKind.of(view, sink) == ConsumerKind.ARCHIVE)
                    .toList();
        }
    }

    /** The replies do not matter, because the next look reads the state. */
    private void advance(int sinkId, AnswerRecord.Cut goneFiles, long term) {
        List<Command> commands;
        try (MachineView view = sinks.state().openView()) {
            commands = view.group(sinkId)
                    .map(sink -> Answers.of(
                                    view, sink, goneFiles, sinks.wallClock().millis())
                            .commands())
                    .orElse(List.of());
        }
        if (!commands.isEmpty()) {
            var unused = CommandExecutor.await(ports.submitter().submit(commands, term));
        }
    }

    /** A target that cannot be asked tells nothing. The sink itself reports that. */
    private AnswerRecord.Cut goneFiles(GroupState sink) {
        long restMillis = Math.min(LONGEST_REST_MILLIS, FILE_AGES * ArchiveSinkType.fileAgeMillis(sink.config()));
        long last = askedNanos.computeIfAbsent(sink.id(), id -> System.nanoTime());
        if (sink.paused() || System.nanoTime() - last < TimeUnit.MILLISECONDS.toNanos(restMillis)) {
            return AnswerRecord.Cut.NONE;
        }
        try {
            Optional<AnswerRecord> record = recordWithBases(sink);
            if (record.isEmpty()) {
                return AnswerRecord.Cut.NONE;
            }
            FillService.Origin origin = fills.originOf(sink.name());
            try (BackupTarget target =
                    ArchiveAccess.opener(origin.access(), sinks, REQUEST_MILLIS).get()) {
                return KeptFiles.cutOf(Archive.open(target, origin.history(), ports.scratch()), record.get());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot look for the old files of the archive {}", sink.name(), ForeignText.forLog(e));
            return AnswerRecord.Cut.NONE;
        } finally {
            askedNanos.put(sink.id(), System.nanoTime());
        }
    }

    private Optional<AnswerRecord> recordWithBases(GroupState sink) {
        try (MachineView view = sinks.state().openView()) {
            return AnswerRecord.of(view.record(sink, SinkRecord.Kind.ANSWERS))
                    .filter(record -> record.tables().values().stream()
                            .anyMatch(table -> !table.bases().isEmpty()));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("The backfills of archives did not stop within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
