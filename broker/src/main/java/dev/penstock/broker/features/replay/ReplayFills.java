package dev.penstock.broker.features.replay;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamName;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The fills that bring back what the log has lost of a replay's range. Only the name of a filled stream ties it to its replay. Stateless. */
final class ReplayFills {

    /** What to ask of {@link FillService}. */
    record Wanted(String sink, String label, StartPosition start, StartPosition until) {}

    private ReplayFills() {}

    static boolean isNeeded(Replay replay) {
        return replay.range().from() < replay.range().logFrom();
    }

    static String labelOf(Replay replay) {
        return FillService.REPLAY_LABEL + replay.id();
    }

    static Optional<StreamState> streamOf(MachineView view, Replay replay) {
        return view.streams().stream()
                .filter(stream -> labelOf(stream).equals(labelOf(replay)))
                .findFirst();
    }

    /** Returns the filled streams whose replays have ended. */
    static List<StreamState> unused(MachineView view, List<Replay> active) {
        Set<String> used = active.stream().map(ReplayFills::labelOf).collect(Collectors.toSet());
        return view.streams().stream()
                .filter(stream ->
                        labelOf(stream).startsWith(FillService.REPLAY_LABEL) && !used.contains(labelOf(stream)))
                .toList();
    }

    private static String labelOf(StreamState stream) {
        return StreamName.parse(stream.name()).label().orElse("");
    }

    /** A replay that reaches the present also needs what the log has lost after its range. */
    static Wanted wanted(MachineView view, Replay replay) {
        StreamState stream = view.stream(
                        view.group(replay.groupId()).orElseThrow().streamId())
                .orElseThrow();
        Replay.Range range = replay.range();
        StartPosition start =
                range.from() == StartPosition.UNRESOLVED ? replay.request().start() : at(stream, range.from());
        StartPosition until = at(stream, range.logFrom());
        if (!replay.reachesPresent() && range.to() < range.logFrom()) {
            until = range.to() == StartPosition.UNRESOLVED ? replay.request().until() : at(stream, range.to());
        }
        GroupState sink = archive(view, stream, replay.request().archive(), start)
                .orElseThrow(() -> new Refused(
                        ErrorCode.OFFSET_TRIMMED,
                        "retention has deleted the start of the range, and no archive of the stream has it"));
        return new Wanted(sink.name(), labelOf(replay), start, until);
    }

    private static StartPosition at(StreamState stream, long offset) {
        return new StartPosition.AtOffset(stream.shown(offset));
    }

    /** Returns the archive with this name, or without a name one that has the start and hides nothing. Throws {@link Refused}. */
    static Optional<GroupState> archive(MachineView view, StreamState stream, String name, StartPosition start) {
        if (!name.isEmpty()) {
            GroupState named = GroupCommandExecutor.named(view, name);
            if (!isArchiveOf(view, named, stream)) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "expected an archive of stream '" + stream.name() + "', but '" + name + "' is none");
            }
            return Optional.of(named);
        }
        List<GroupState> reaching = view.sinks().stream()
                .filter(sink -> isArchiveOf(view, sink, stream)
                        && progressOf(view, sink).reaches(start))
                .toList();
        Optional<GroupState> whole = reaching.stream()
                .filter(sink -> !sink.config().settings().has(GroupConfig.TRANSFORM_TAG))
                .findFirst();
        if (whole.isEmpty() && !reaching.isEmpty()) {
            String hiding = reaching.getFirst().name();
            throw new Refused(
                    ErrorCode.OFFSET_TRIMMED,
                    "retention has deleted the start of the range, and the archive '" + hiding
                            + "' has its events only without the values that it hides; to replay them as they are, name it in"
                            + " 'archive' (--archive " + hiding + ")");
        }
        return whole;
    }

    /** Returns whether the archive begins before the log. */
    static boolean hasOlderEvents(MachineView view, GroupState archive, StreamState stream) {
        return stream.earliest() > 0 && progressOf(view, archive).reaches(at(stream, stream.earliest() - 1));
    }

    private static ArchiveProgress progressOf(MachineView view, GroupState archive) {
        return ArchiveProgress.of(view.record(archive, SinkRecord.Kind.ARCHIVE));
    }

    private static boolean isArchiveOf(MachineView view, GroupState sink, StreamState stream) {
        return sink.streamId() == stream.id() && ConsumerKind.of(view, sink) == ConsumerKind.ARCHIVE;
    }
}
