package dev.penstock.broker.features.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.features.replay.RowChanges.Change;
import dev.penstock.storage.model.Replay;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Judges what the handlers of a group get, by the changes alone. It also is a consumer that keeps rows. */
final class ReplayJudge {

    final Map<Long, Integer> rows = new HashMap<>();

    private final List<Change> changes;
    private final boolean isOrdered;
    private final BitSet live = new BitSet();
    private final BitSet replayed = new BitSet();
    private final List<Change> repeatedSoFar = new ArrayList<>();
    private int from;
    private int to;
    private List<String> actions = List.of();
    private Replay.Way way = Replay.Way.RANGE_ONLY;

    ReplayJudge(List<Change> changes, boolean isOrdered) {
        this.changes = changes;
        this.isOrdered = isOrdered;
    }

    /** @param only the actions of the filter of the replay; empty for all */
    void begun(int first, int end, Replay.Way chosen, List<String> only) {
        actions = only;
        from = first;
        to = end;
        way = chosen;
        replayed.clear();
        repeatedSoFar.clear();
    }

    List<Change> range() {
        return changes.subList(from, to).stream().filter(this::isChosen).toList();
    }

    private boolean isChosen(Change change) {
        return change.isSelected()
                && change.offset() >= from
                && change.offset() < to
                && (actions.isEmpty() || actions.contains(change.action().word()));
    }

    /** Notes that the live changes of this action are discarded from the offset on, and returns how many were open. */
    long discarded(int first, String action) {
        List<Change> open = changes.subList(first, changes.size()).stream()
                .filter(change -> change.isSelected()
                        && !live.get(change.offset())
                        && change.action().word().equals(action))
                .toList();
        open.forEach(change -> live.set(change.offset()));
        return open.size();
    }

    boolean hasLaterChange() {
        List<Change> range = range();
        return changes.subList(from, changes.size()).stream()
                .filter(later -> !isChosen(later))
                .anyMatch(later -> range.stream().anyMatch(one -> one.offset() < later.offset() && later.meets(one)));
    }

    boolean awaitsLive() {
        return changes.stream().anyMatch(change -> change.isSelected() && !live.get(change.offset()));
    }

    /** @param others the messages that other handlers have */
    void delivered(DeliveredMessage message, List<DeliveredMessage> others) {
        Change change = changeOf(message);
        assertThat(change.isSelected()).as("the filter selects %s", change).isTrue();
        if (isOrdered) {
            assertThat(others)
                    .as("other handlers, while one gets %s", change)
                    .noneMatch(other -> changeOf(other).meets(change));
        }
        if (message.isReplay() && !isChosen(change)) {
            assertThat(way).as("the way that repeats %s", change).isNotEqualTo(Replay.Way.RANGE_ONLY);
            assertThat(change.offset()).isGreaterThanOrEqualTo(from);
        }
    }

    void handled(DeliveredMessage message) {
        Change change = changeOf(message);
        if (message.isReplay() && !isChosen(change) && isOrdered) {
            assertThat(repeatedSoFar.stream().anyMatch(change::meets))
                    .as("a reason to repeat %s", change)
                    .isTrue();
        }
        finished(change, message.isReplay());
        change.applyTo(rows);
    }

    /** Notes an acknowledgement or a dead letter. */
    void finished(Change change, boolean isReplay) {
        BitSet done = isReplay ? replayed : live;
        assertThat(done.get(change.offset())).as("%s has come before", change).isFalse();
        if (isOrdered || (isReplay && way != Replay.Way.RANGE_ONLY)) {
            int end = isReplay ? Math.min(to, change.offset()) : change.offset();
            for (int i = done.nextClearBit(isReplay ? from : 0); i < end; i = done.nextClearBit(i + 1)) {
                assertThat(changes.get(i).meets(change) && (!isReplay || isChosen(changes.get(i))))
                        .as("%s has overtaken %s", change, changes.get(i))
                        .isFalse();
            }
        }
        done.set(change.offset());
        if (isReplay) {
            repeatedSoFar.add(change);
        }
    }

    void done(Replay replay) {
        assertThat(range()).allMatch(change -> replayed.get(change.offset()));
        assertThat(replay.progress().settled()).isEqualTo(replayed.cardinality());
    }

    private Change changeOf(DeliveredMessage message) {
        return changes.get((int) message.event().offset());
    }
}
