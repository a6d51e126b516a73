package dev.penstock.storage.command;

import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import java.util.List;

/** Commands of replays. Each replies with the group's newest replay as it is afterwards. */
public sealed interface ReplayCommand extends Command {

    /**
     * Begins to prepare a replay, and holds the log for it. Changes nothing while the group has an active one.
     * Repeated: changes nothing, unless the first one has ended.
     *
     * @param from {@link StartPosition#UNRESOLVED} like {@code to}, if the log has lost the position
     */
    record BeginReplay(int groupId, long generation, Replay.Request request, long from, long to)
            implements ReplayCommand {}

    /**
     * Stores the range and its counts, and starts the replay unless it is a dry run or lacks a way for its changed rows.
     * Repeated: refused, because the replay is prepared.
     */
    record PlanReplay(int groupId, long id, long from, long to, int filledStreamId, long events, long changedRows)
            implements ReplayCommand {}

    /**
     * Gives the group ready messages for these events, and moves the replay on.
     * Repeated: refused, because the replay has moved. One that did not move it can still set the fence.
     *
     * @param offsets of the events, rising, from {@code previous} on and below {@code next}
     * @param isLast sets the fence at {@code next}. If the group has read beyond that, it is held for a moment instead.
     */
    record FeedReplay(
            int groupId,
            long id,
            long planVersion,
            long previous,
            long next,
            long[] offsets,
            List<KeyOrder> orders,
            boolean isLast)
            implements ReplayCommand {

        public FeedReplay {
            orders = List.copyOf(orders);
        }
    }

    /**
     * Ends an active replay, and removes its messages. A leased one stays until its lease ends, so that its row stays with one handler.
     * Repeated: changes nothing.
     */
    record EndReplay(int groupId, long id, Replay.Status status) implements ReplayCommand {}
}
