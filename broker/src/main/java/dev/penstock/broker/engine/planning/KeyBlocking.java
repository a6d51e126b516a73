package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a message of an ordered group is blocked: an earlier one with a key in common is blocked, unsettled,
 * or granted to another receive of the same round. {@link ReplayedMessages} decides what a replayed one blocks.
 */
final class KeyBlocking {

    private final MachineView view;
    private final GroupState group;
    private final BlockedEvents blocked;
    private final UnsettledKeys unsettled;
    private final ReplayedMessages replayed;
    private final Set<Long> keysOut = new HashSet<>();
    private final Set<Long> subjectsOut = new HashSet<>();

    /** The keys of the last one are collected only if the round has a further plan. */
    private final List<KeyedPicks> round = new ArrayList<>();

    KeyBlocking(
            MachineView view,
            GroupState group,
            BlockedEvents blocked,
            UnsettledKeys unsettled,
            ReplayedMessages replayed) {
        this.replayed = replayed;
        this.view = view;
        this.group = group;
        this.blocked = blocked;
        this.unsettled = unsettled;
    }

    /** Begins a plan. The messages of the one before go to a receive of their own. */
    void begin(KeyedPicks picks) {
        if (!round.isEmpty()) {
            KeyedPicks last = round.getLast();
            last.addKeysTo(keysOut);
            subjectsOut.addAll(last.subjects);
        }
        round.add(picks);
    }

    boolean isBlocked(KeyOrder order, long offset, KeyedPicks picks) {
        if (ReplayedOffset.isReplayed(offset)) {
            return meetsRound(order, picks) || meetsUnsettled(order);
        }
        boolean redriven = RedrivenOffset.isRedriven(offset);
        return (!redriven && blocked.holds(order, offset))
                || meetsRound(order, picks)
                || replayed.holds(order, offset)
                || (order.isBarrier() && waitsForOthers(order, offset))
                || isBehind(order.key(), offset, picks)
                || (order.hasOldKey() && isBehind(order.oldKey(), offset, picks))
                || isBehind(order.thirdKey(), offset, picks)
                || (!order.isBarrier() && isBehind(order.subject(), offset, picks))
                || (order.isBarrier() && !redriven && !blocked.reportsSubject(order.subject(), offset));
    }

    /** Returns whether an event at this offset would be blocked whatever its keys, because it follows a barrier. */
    boolean isBehindBarrier(long subject, long offset, KeyedPicks picks) {
        return isBlocked(new KeyOrder(0, 0, subject), offset, picks);
    }

    private boolean meetsRound(KeyOrder order, KeyedPicks picks) {
        return (!subjectsOut.isEmpty() && isOut(order))
                || picks.excludes(order)
                || (!picks.barriers.isEmpty() && picks.barriers.contains(order.subject()))
                || (order.isBarrier() && picks.subjects.contains(order.subject()));
    }

    /** A replayed message waits for all others that are unsettled, but may follow a new event in its response. */
    private boolean meetsUnsettled(KeyOrder order) {
        if (order.isBarrier()) {
            return unsettled.countOfSubject(order.subject()) > 0;
        }
        return !unsettled.isEmpty()
                && (isUnsettled(order.subject(), 0)
                        || Arrays.stream(order.keys()).anyMatch(key -> isUnsettled(key, 0)));
    }

    /** Returns whether the event waits for messages from before a {@link KeyMigration} of its table. */
    boolean waitsAtMigration(LogBatch batch, int i, KeyOrder order) {
        TableVersion version = batch.version(i).orElse(null);
        return version != null
                && blocked.migrations.holds(version, order, () -> view.tables(group.streamId()), this::isPending);
    }

    /** Makes candidates of the keys that no longer wait at a migration. */
    void endMigrationWaits() {
        blocked.migrations.release(this::isPending, blocked::candidateAgain);
    }

    /** It ignores the acknowledgements that precede the plan, because applying does not check this wait. */
    private boolean isPending(KeyMigration migration) {
        return migration.firstUnsettled(view, group).isPresent()
                || round.stream()
                        .flatMap(picks -> picks.events().stream())
                        .anyMatch(event -> migration.follows(event.order().subject(), event.offset()))
                || migration.subjects().stream()
                        .anyMatch(subject -> blocked.holds(new KeyOrder(subject, 0, subject), migration.offset()));
    }

    /** True if a receive planned before in this round has the key. */
    private boolean isOut(KeyOrder order) {
        return keysOut.contains(order.subject())
                || keysOut.contains(order.key())
                || (order.oldKey() != 0 && keysOut.contains(order.oldKey()))
                || (order.thirdKey() != 0 && keysOut.contains(order.thirdKey()))
                || (order.isBarrier() && subjectsOut.contains(order.subject()));
    }

    /**
     * An earlier message of the key is unsettled, and does not precede this one in the same response. Redriven messages
     * come before all of the log, but would follow it in a response.
     */
    private boolean isBehind(long key, long offset, KeyedPicks picks) {
        if (key == 0 || unsettled.isEmpty()) {
            return false;
        }
        boolean redriven = RedrivenOffset.isRedriven(offset);
        if (!redriven && group.redriven() > 0 && isUnsettled(key, RedrivenOffset.BASE)) {
            return true;
        }
        long from = redriven ? RedrivenOffset.BASE : picks.outBelow.getOrDefault(key, 0L);
        for (long before : unsettled.ofKey(key, from, offset, picks.retries.size() + 1)) {
            if (!picks.retries.containsKey(before)) {
                return true;
            }
        }
        if (!redriven) {
            picks.outBelow.merge(key, offset, Math::max);
        }
        return false;
    }

    private boolean isUnsettled(long key, long fromOffset) {
        return !unsettled.ofKey(key, fromOffset, Long.MAX_VALUE, 1).isEmpty();
    }

    /** A redriven truncate waits only for messages redriven before it: those of the log wait for it. */
    private boolean waitsForOthers(KeyOrder barrier, long offset) {
        if (!RedrivenOffset.isRedriven(offset)) {
            return isSubjectUnsettled(barrier, offset);
        }
        return view.unsettled(group, RedrivenOffset.BASE, 1, message -> true)
                        .get(0)
                        .offset()
                < offset;
    }

    private boolean isSubjectUnsettled(KeyOrder barrier, long offset) {
        int itself = view.unsettled(group, offset).isPresent() ? 1 : 0;
        return unsettled.countOfSubject(barrier.subject()) > itself;
    }
}
