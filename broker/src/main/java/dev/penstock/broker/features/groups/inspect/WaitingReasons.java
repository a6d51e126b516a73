package dev.penstock.broker.features.groups.inspect;

import dev.penstock.broker.engine.planning.UnsettledKeys;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why keys of an ordered group are blocked, by the planner's rules in reverse. A blocked event may wait for
 * another blocked one: the chain is followed, towards lower offsets, to the unsettled message at its root. One thread,
 * for the life of one view.
 */
final class WaitingReasons {

    /** @param root the unsettled message at the root of the block */
    record Reason(BlockedReason why, Optional<UnsettledMessage> root) {
        static final Reason NOTHING = new Reason(BlockedReason.NOTHING, Optional.empty());
        static final Reason UNKNOWN = new Reason(BlockedReason.UNKNOWN, Optional.empty());

        /** The same root, as the reason of a key that waits behind it. */
        Reason as(BlockedReason from) {
            return why == BlockedReason.NOTHING || why == BlockedReason.UNKNOWN ? this : new Reason(from, root);
        }
    }

    /** Longer chains are rare, and explain little more. */
    private static final int MAX_STEPS = 16;

    private final MachineView view;
    private final GroupState group;
    private final UnsettledKeys unsettled;
    private final InspectedLog log;
    private final Collection<BlockedKey> all;
    private final Map<Long, BlockedKey> byKey = new HashMap<>();
    private @Nullable FirstRows firstRows;

    WaitingReasons(MachineView view, GroupState group, InspectedLog log, Collection<BlockedKey> all) {
        this.view = view;
        this.group = group;
        this.unsettled = new UnsettledKeys(view, group);
        this.log = log;
        this.all = all;
    }

    /**
     * Whether the event at the offset is blocked by the key: where the log was not read again, the offset is only a
     * lower bound.
     */
    boolean isKeyOf(long key, long offset) {
        return orderOf(key, offset).isPresent();
    }

    Reason of(BlockedKey blocked) {
        return of(blocked.isWholeTable() ? firstOf(blocked) : blocked, MAX_STEPS);
    }

    /** Returns the reasons of the keys and the table that may block the event at the offset. */
    Stream<Reason> ofEvent(long offset) {
        KeyOrder order = log.order(offset).orElse(null);
        if (order == null) {
            return Stream.empty();
        }
        BlockedKey table = byKey(BlockedKey.tableKey(order.subject()));
        if (table != null && table.offset() <= offset) {
            Reason first = of(table);
            boolean followsTruncate = first.why() == BlockedReason.TRUNCATE
                    || log.order(table.offset()).filter(KeyOrder::isBarrier).isPresent();
            return Stream.of(
                    table.offset() == offset
                            ? first
                            : first.as(followsTruncate ? BlockedReason.TRUNCATE : BlockedReason.TABLE));
        }
        return all.stream()
                .filter(blocked -> blocked.offset() <= offset
                        && LongStream.of(order.waitingKeys()).anyMatch(key -> key == blocked.key()))
                .map(this::of);
    }

    /** A table waits for the same reason as its first event. */
    private BlockedKey firstOf(BlockedKey table) {
        long key = orderOf(table.key(), table.offset())
                .map(order -> order.waitingKeys()[0])
                .orElse(table.subject());
        return new BlockedKey(key, table.offset(), table.subject());
    }

    private Reason of(BlockedKey blocked, int steps) {
        if (steps == 0) {
            return Reason.UNKNOWN;
        }
        long key = blocked.key();
        long subject = blocked.subject();
        Optional<UnsettledMessage> back = redriven(blocked);
        if (back.isPresent()) {
            return new Reason(key == subject ? BlockedReason.TRUNCATE : BlockedReason.KEY, back);
        }
        Optional<UnsettledMessage> earlier = firstOfKey(key, blocked.offset());
        if (earlier.isPresent()) {
            return new Reason(key == subject ? BlockedReason.TRUNCATE : BlockedReason.KEY, earlier);
        }
        Optional<UnsettledMessage> truncate = key == subject ? Optional.empty() : firstOfKey(subject, blocked.offset());
        if (truncate.isPresent()) {
            return new Reason(BlockedReason.TRUNCATE, truncate);
        }
        Optional<KeyOrder> order = orderOf(key, blocked.offset());
        Reason own = order.map(KeyOrder::isBarrier).orElse(key == subject)
                ? ofTruncate(blocked)
                : order.map(known -> ofOtherKeys(blocked, known, steps)).orElse(Reason.NOTHING);
        if (own.why() != BlockedReason.NOTHING) {
            return own;
        }
        Optional<UnsettledMessage> migrated =
                log.migrationBefore(blocked.offset()).flatMap(migration -> migration.firstUnsettled(view, group));
        if (migrated.isPresent()) {
            return new Reason(BlockedReason.TABLE, migrated);
        }
        BlockedKey before = blockedBefore(byKey(subject), blocked);
        return before == null ? Reason.NOTHING : of(before, steps - 1).as(BlockedReason.TRUNCATE);
    }

    private Reason ofTruncate(BlockedKey blocked) {
        FirstRows rows = firstRows();
        UnsettledMessage first = rows.ofSubject.get(blocked.subject());
        if (first != null && first.offset() < blocked.offset()) {
            return new Reason(BlockedReason.TABLE, Optional.of(first));
        }
        if (first == null && rows.readTo < blocked.offset()) {
            return Reason.UNKNOWN;
        }
        // An earlier blocked event of the table has its root there too.
        return Reason.NOTHING;
    }

    private Reason ofOtherKeys(BlockedKey blocked, KeyOrder order, int steps) {
        for (long other : order.waitingKeys()) {
            if (other != blocked.key()) {
                Optional<UnsettledMessage> earlier = firstOfKey(other, blocked.offset());
                if (earlier.isPresent()) {
                    return new Reason(BlockedReason.OTHER_KEY, earlier);
                }
                BlockedKey before = blockedBefore(byKey(other), blocked);
                if (before != null) {
                    return of(before, steps - 1).as(BlockedReason.OTHER_KEY);
                }
            }
        }
        return Reason.NOTHING;
    }

    private Optional<UnsettledMessage> firstOfKey(long key, long below) {
        return unsettled.ofKey(key, 0, below, 1).stream().findFirst().flatMap(offset -> view.unsettled(group, offset));
    }

    /** A redriven message of the key, which comes before all of the log. */
    private Optional<UnsettledMessage> redriven(BlockedKey blocked) {
        if (group.redriven() == 0) {
            return Optional.empty();
        }
        return unsettled.ofKey(blocked.key(), RedrivenOffset.BASE, Long.MAX_VALUE, 1).stream()
                .findFirst()
                .flatMap(offset -> view.unsettled(group, offset));
    }

    private Optional<KeyOrder> orderOf(long key, long offset) {
        return log.order(offset).filter(order -> {
            for (long waits : order.waitingKeys()) {
                if (waits == key) {
                    return true;
                }
            }
            return key == BlockedKey.tableKey(order.subject());
        });
    }

    private @Nullable BlockedKey byKey(long key) {
        index();
        return byKey.get(key);
    }

    /** Only lower offsets block, so following them ends. */
    private static @Nullable BlockedKey blockedBefore(@Nullable BlockedKey other, BlockedKey blocked) {
        return other != null && other.offset() < blocked.offset() ? other : null;
    }

    private void index() {
        if (byKey.isEmpty()) {
            all.forEach(blocked -> byKey.put(blocked.key(), blocked));
        }
    }

    /** @param readTo all messages below it were read */
    private record FirstRows(Map<Long, UnsettledMessage> ofSubject, long readTo) {}

    /** The first unsettled message of each subject, as far as the rows of one request go. */
    private FirstRows firstRows() {
        FirstRows known = firstRows;
        if (known == null) {
            Map<Long, UnsettledMessage> ofSubject = new HashMap<>();
            long at = 0;
            for (int looked = 0; looked < InspectedLog.MAX_ROWS; looked += InspectedLog.ROWS_AT_ONCE) {
                List<UnsettledMessage> rows = InspectedLog.nextRows(view, group, at);
                rows.forEach(row -> ofSubject.putIfAbsent(row.order().subject(), row));
                at = rows.size() < InspectedLog.ROWS_AT_ONCE
                        ? Long.MAX_VALUE
                        : rows.get(rows.size() - 1).offset() + 1;
                if (at == Long.MAX_VALUE) {
                    break;
                }
            }
            known = new FirstRows(ofSubject, at);
            firstRows = known;
        }
        return known;
    }
}
