package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayOutcomes;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.table.ReplayOutcomeTable;
import dev.penstock.storage.table.ReplayTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The part of a {@link MachineView} with the replays. It is valid as long as that view is open. */
public final class ReplayView {

    private final KeyReader view;

    /** Each replayed message of a response asks for its replay. */
    private final Map<Integer, Optional<Replay>> newest = new TreeMap<>();

    ReplayView(KeyReader view) {
        this.view = view;
    }

    public Optional<Replay> newest(int groupId) {
        return newest.computeIfAbsent(groupId, id -> ReplayTable.newest(view, id));
    }

    /** Returns the last replays of the group, the newest first. */
    public List<Replay> of(int groupId) {
        return Stream.concat(newest(groupId).stream(), ReplayTable.earlier(view, groupId).stream())
                .toList();
    }

    /** Returns nothing for a replay that began at a feature level without these counts. */
    public Optional<ReplayOutcomes> outcomes(Replay replay) {
        return ReplayOutcomeTable.get(view, replay);
    }

    /** Returns the replays of all groups that are being prepared or run. */
    public List<Replay> active() {
        return ReplayTable.active(view);
    }

    /** Returns how many of the group's unsettled messages are those of a running replay. */
    public long unsettled(GroupState group) {
        return group.redriven() == 0
                ? 0
                : newest(group.id())
                        .filter(Replay::isRunning)
                        .map(replay -> replay.progress().unsettled())
                        .orElse(0L);
    }

    /** Returns the stream that has the event of a message which is live or replayed. */
    public int streamOf(GroupState group, long message) {
        return ReplayedOffset.isReplayed(message)
                ? newest(group.id())
                        .map(replay -> replay.streamOf(ReplayedOffset.event(message), group.streamId()))
                        .orElse(group.streamId())
                : group.streamId();
    }
}
