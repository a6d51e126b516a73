package dev.penstock.broker.features.deadletters;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.util.List;

/** Words the one command that brings the rows of a consumer to the present, after it has missed events. Over one view. */
public record RowRepair(MachineView view, GroupState group) {

    /**
     * Returns the end of a warning, for rows that have an event in this range of stored offsets.
     *
     * @param archive the one that a replay of the range has named, or empty
     */
    public String ofRange(long from, long to, String archive) {
        if (!ConsumerKind.of(view, group).can(Ability.REPLAY) || group.config().mode() == GroupConfig.Mode.ROWS) {
            // A seek to a later event would skip what the group has not finished.
            return bySeek(Math.min(from, view.lowWatermark(group)));
        }
        return isKept(from) || !archive.isEmpty() || isArchived(from)
                ? run("replay " + group.name() + " --at " + shown(from) + " --until " + shown(to)
                        + (archive.isEmpty() ? "" : " --archive " + archive) + " --changed-rows to_present")
                : byBackfill();
    }

    /** The condition of a replay may quote values that the reader must not see, and a command without it would repeat all other events too. */
    public String ofReplay(Replay replay) {
        return replay.request().filter().equals(EventFilter.ALL)
                        || !isKept(replay.range().from())
                ? ofRange(
                        replay.range().from(),
                        replay.range().to(),
                        replay.request().archive())
                : "; to bring them to the present, repeat the replay with the same filter, and with --at "
                        + shown(replay.range().from()) + " --until "
                        + shown(replay.range().to()) + " --changed-rows to_present";
    }

    /** A replay and a backfill stop at the end of a group. A seek to the end itself would skip what the group has not read yet. */
    public String pastEnd(long from) {
        return run("groups seek " + group.name() + " --at " + (isKept(from) ? shown(from) : "earliest") + " --no-end");
    }

    private String bySeek(long from) {
        return isKept(from) ? run("groups seek " + group.name() + " --at " + shown(from)) : byBackfill();
    }

    private String byBackfill() {
        String lost = "; retention does not keep the events that would correct them";
        List<String> actions = group.config().filter().actions();
        if (!ConsumerKind.of(view, group).can(Ability.BACKFILL)
                || view.source(group.streamId()).isEmpty()
                || group.config().endOffset() != Long.MAX_VALUE
                || !(actions.isEmpty() || actions.contains("read"))) {
            return lost;
        }
        return lost
                + ", so remove deleted rows yourself, and send the others with `penstock backfill start '*.*' --group "
                + group.name() + " --source " + stream().name() + "`";
    }

    private static String run(String command) {
        return "; to bring them to the present, run `penstock " + command + "`";
    }

    /** What only the replay or the group has held is deleted a moment later. */
    private boolean isKept(long offset) {
        StreamState stream = stream();
        return offset >= stream.earliest()
                && view.trims().oldestBatches(stream, 1).stream()
                        .noneMatch(oldest -> offset < oldest.endOffset()
                                && stream.retention().isOver(oldest.stampMillis(), view.clockMillis(), stream.bytes()));
    }

    /** A replay uses an archive that hides columns only if it is named. */
    private boolean isArchived(long offset) {
        StartPosition position = new StartPosition.AtOffset(stream().shown(offset));
        return view.sinks().stream()
                .anyMatch(sink -> sink.streamId() == group.streamId()
                        && ConsumerKind.of(view, sink) == ConsumerKind.ARCHIVE
                        && !sink.config().settings().has(GroupConfig.TRANSFORM_TAG)
                        && ArchiveProgress.of(view.record(sink, SinkRecord.Kind.ARCHIVE))
                                .reaches(position));
    }

    public String shown(long offset) {
        return Long.toString(stream().shown(offset));
    }

    private StreamState stream() {
        return view.stream(group.streamId()).orElseThrow();
    }
}
