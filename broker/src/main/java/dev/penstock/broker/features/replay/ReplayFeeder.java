package dev.penstock.broker.features.replay;

import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.RepeatedRows;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plans the steps of one running replay: docs/internals/decisions.md#a-replay-ends-with-the-present-behind-a-fence. It remembers only what it
 * can read again, so every leader continues at the stored offset. One thread.
 */
final class ReplayFeeder {

    /** Applying a step delays live messages by about a millisecond. */
    private static final int STEP = 250;

    /** The fence is set when at most this many messages are left, because live events may have to wait for these. */
    private static final int LAST_WINDOW = 50;

    /** Later changes that are not repeated move the stored offset this often. */
    private static final int EMPTY_STEP = 1_000;

    private final RepeatedRows rows;

    /** The rows know each event below this offset. */
    private long recalled;

    /** The last step, whose events the rows know. Planned again, it would repeat rows that no later leader finds. */
    private ReplayCommand.@Nullable FeedReplay planned;

    ReplayFeeder(Replay replay) {
        this.rows = new RepeatedRows(replay.reachesPresent() ? RepeatedRows.MAX_KEYS : 0);
        this.recalled = replay.reachesPresent()
                ? replay.range().from()
                : replay.progress().lowest();
    }

    /** Returns whether its last step was not applied, and cannot be any more because the group has changed. */
    boolean isOutdated(Replay replay, GroupState group) {
        return unapplied(replay)
                .filter(step -> step.planVersion() != group.planVersion())
                .isPresent();
    }

    private Optional<ReplayCommand.FeedReplay> unapplied(Replay replay) {
        return Optional.ofNullable(planned)
                .filter(step -> step.next() > replay.progress().next());
    }

    /** Reads some of what earlier leaders have sent. Returns false if there is no more of that. */
    boolean recall(ReplayLog log) {
        long next = log.replay().progress().next();
        if (recalled >= next || log.replay().isSent()) {
            return false;
        }
        recalled = log.scan(recalled, next, event -> {
            isRepeated(log, event);
            return true;
        });
        return true;
    }

    private boolean isRepeated(ReplayLog log, ReplayLog.Event event) {
        if (!log.isChosen(event)) {
            return log.replay().reachesPresent() && rows.follow(event.batch(), event.index(), event.row());
        }
        rows.add(event.batch(), event.index(), event.row());
        return true;
    }

    /** Returns nothing while the replay waits for its consumers. */
    Optional<Command> next(ReplayLog log) {
        Replay replay = log.replay();
        if (unapplied(replay).isPresent()) {
            return Optional.ofNullable(planned);
        }
        long from = replay.progress().next();
        long unsettled = replay.progress().unsettled();
        if (replay.isSent() || unsettled > Replay.WINDOW - STEP) {
            return Optional.empty();
        }
        long end = Math.max(
                from,
                Math.max(
                        replay.range().to(),
                        replay.reachesPresent() ? log.group().readPosition() : 0));
        Step step = new Step(log);
        long next = log.scan(from, end, step);
        recalled = Math.max(recalled, next);
        boolean isLast = replay.reachesPresent()
                && next == end
                && unsettled + step.offsets.size() <= LAST_WINDOW
                && !hasFailed(log);
        if (isLast && unsettled == 0 && step.offsets.isEmpty()) {
            // Each event that the group has not read will be granted after all that were replayed.
            return Optional.of(
                    new ReplayCommand.EndReplay(replay.groupId(), replay.id(), Replay.Status.of(Replay.State.DONE)));
        }
        boolean hasMoved = next > from && (next < end || from < replay.range().to() || next - from >= EMPTY_STEP);
        planned = isLast || hasMoved || !step.offsets.isEmpty() ? step.command(next, isLast) : null;
        return Optional.ofNullable(planned);
    }

    /** Live events would wait behind a failing message once the fence is set. */
    private static boolean hasFailed(ReplayLog log) {
        Replay.Progress progress = log.replay().progress();
        return !log.view()
                .unsettled(
                        log.group(),
                        ReplayedOffset.of(progress.lowest()),
                        progress.unsettled() == 0 ? 0 : 1,
                        message -> message.deliveries() > (message.state() == UnsettledMessage.State.LEASED ? 1 : 0))
                .isEmpty();
    }

    private final class Step implements ReplayLog.Visitor {
        private final ReplayLog log;
        private final Replay replay;
        private final GroupState group;
        private final EventOrders ofGroup;
        private final List<Long> offsets = new ArrayList<>();
        private final List<KeyOrder> orders = new ArrayList<>();

        Step(ReplayLog log) {
            this.log = log;
            this.replay = log.replay();
            this.group = log.group();
            this.ofGroup = EventOrders.of(group);
        }

        @Override
        public boolean takes(ReplayLog.Event event) {
            boolean hasOthers = !offsets.isEmpty() || replay.progress().unsettled() > 0;
            if (offsets.size() == STEP
                    || (hasOthers && rows.followsMigration(event.batch(), event.index(), event.row()))) {
                return false;
            }
            if (isRepeated(log, event)) {
                offsets.add(event.offset());
                orders.add(orderOf(event));
            }
            return true;
        }

        /** Changes that lay hours apart must not race each other just because the group has no order. */
        private KeyOrder orderOf(ReplayLog.Event event) {
            if (group.config().ordering() == GroupConfig.Ordering.KEY) {
                return EventOrders.inReplay(
                        ofGroup.at(event.batch(), event.index(), event.subjects()), event.batch(), event.index());
            }
            return replay.reachesPresent()
                    ? EventOrders.inReplay(event.row(), event.batch(), event.index())
                    : KeyOrder.NONE;
        }

        ReplayCommand.FeedReplay command(long next, boolean isLast) {
            return new ReplayCommand.FeedReplay(
                    group.id(),
                    replay.id(),
                    group.planVersion(),
                    replay.progress().next(),
                    next,
                    offsets.stream().mapToLong(Long::longValue).toArray(),
                    orders,
                    isLast);
        }
    }
}
