package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.Lsn;
import java.util.List;

/**
 * What a wait has found out about its goal. A long wait consists of several requests, because proxies end silent ones. Without the cursor
 * each would get a later goal, which a group with a steady backlog would never reach.
 *
 * @param lastBackfill the newest backfill of the stream when the wait began
 * @param failedEnd see {@link dev.penstock.storage.model.GroupPast#failedEnd}; as it was when the wait began
 * @param lsn the end of the WAL, or 0/0 while it is not known
 * @param end the stored offset after the awaited events, as far as the stage has found them
 * @param wallMillis when the wait began, or 0 if the group reads no timer
 */
public record WaitCursor(
        int groupId,
        Stage stage,
        long lastBackfill,
        long failedEnd,
        Lsn lsn,
        boolean standby,
        long end,
        long wallMillis) {

    /** What is awaited, in this order. */
    enum Stage {
        BACKFILLS,
        DATABASE,
        SOURCE,
        OFFSET,
        DOCUMENTS,
        GROUP,
        NEWER_VERSIONS
    }

    /** Throws {@link Refused} for anything but a {@link #text}. */
    public static WaitCursor parse(String text) {
        String[] parts = text.split("-", -1);
        try {
            if (parts.length == 7 || parts.length == 8) {
                return new WaitCursor(
                        Integer.parseInt(parts[0]),
                        Stage.valueOf(parts[1]),
                        Long.parseLong(parts[2]),
                        Long.parseLong(parts[3]),
                        Lsn.parse(parts[4]),
                        Boolean.parseBoolean(parts[5]),
                        Long.parseLong(parts[6]),
                        parts.length == 7 ? 0 : Long.parseLong(parts[7]));
            }
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
        throw invalid();
    }

    static Refused invalid() {
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                "expected as 'cursor' what a wait for this group has returned with WAIT_TIMEOUT");
    }

    /** Returns whether the log has all awaited events, so that only the group is left. */
    public boolean isStored() {
        return stage == Stage.GROUP || stage == Stage.NEWER_VERSIONS;
    }

    public String text() {
        return groupId + "-" + stage + "-" + lastBackfill + "-" + failedEnd + "-" + lsn + "-" + standby + "-" + end
                + (wallMillis == 0 ? "" : "-" + wallMillis);
    }

    WaitCursor forBackfillsUpTo(long id) {
        return new WaitCursor(groupId, Stage.BACKFILLS, id, failedEnd, lsn, standby, end, wallMillis);
    }

    WaitCursor forSource(Lsn walEnd, boolean ofStandby) {
        return new WaitCursor(groupId, Stage.SOURCE, lastBackfill, failedEnd, walEnd, ofStandby, end, wallMillis);
    }

    WaitCursor at(Stage next, long offset) {
        return new WaitCursor(groupId, next, lastBackfill, failedEnd, lsn, standby, offset, wallMillis);
    }

    /** Returns figures that change when the work of this stage gets further. */
    public List<Long> progress(MachineView view, String source) {
        return view.group(groupId)
                .<List<Long>>map(group -> switch (stage) {
                    case BACKFILLS ->
                        view.backfills(group.streamId()).stream()
                                .filter(one ->
                                        one.id() <= lastBackfill && !one.phase().isOver())
                                .filter(one -> !one.isExclusive() || one.groupId() == groupId)
                                .map(BackfillState::rows)
                                .toList();
                    case SOURCE ->
                        view.source(source).stream()
                                .map(state -> state.bound().value())
                                .toList();
                    case GROUP, NEWER_VERSIONS ->
                        List.of(view.lowWatermark(group), (long) view.deadLetters()
                                .redriven(group, 0, FailedEvents.MAX_READ)
                                .size());
                    case DATABASE, OFFSET, DOCUMENTS -> List.of();
                })
                .orElse(List.of());
    }
}
