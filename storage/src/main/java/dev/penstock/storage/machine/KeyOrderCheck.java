package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledKeyTable;
import dev.penstock.storage.table.UnsettledTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the key order of grants. A message may be delivered only if every earlier unsettled message with a common key
 * is delivered in the same grant, and no event waiting behind its key is skipped. So the order holds even if the
 * planner counted on an acknowledgement that was then refused. Reads only for keys that may be unsettled; hash
 * collisions only block more.
 *
 * <p>Blocked keys are stored per key, not per event. Apply cannot read the log, and trusts the planner for the waiting
 * events of a key, with one check: an event is unblocked only if all of its keys are blocked at or below its offset,
 * and no key of a delivered event is blocked at or below its offset afterwards. So none is delivered twice. The row of a
 * {@linkplain BlockedKey#ofTable whole table} stands for all keys of its subject. The grant that moves it may block single keys in the range that
 * it leaves.
 *
 * <p>A redriven message comes before the whole log: events of its keys wait for it, and it waits only for messages that
 * were redriven before it. So the first redriven message can always be delivered, and there is no circular wait.
 *
 * <p>A replayed message waits for earlier replayed ones, and for all others that were unsettled before the grant. These wait for it only
 * while it is leased, or if they lie beyond the fence of its replay, and then they are not unsettled yet.
 */
final class KeyOrderCheck {

    private final ApplyContext entry;
    private final Group group;
    private final long earliest;
    private final Command.Grant grant;
    private final List<Outgoing> outgoing;
    private final Map<Long, BlockedKey> blocks = new TreeMap<>();
    private final boolean blocksTables;

    /** @param earliest first offset of the log: events below it were trimmed, and wait no longer */
    KeyOrderCheck(
            ApplyContext entry, Group group, long earliest, int level, Command.Grant grant, List<Outgoing> outgoing) {
        this.blocksTables = Feature.BLOCKED_TABLES.isIn(level);
        this.entry = entry;
        this.group = group;
        this.earliest = earliest;
        this.grant = grant;
        this.outgoing = outgoing;
        grant.keys().blocks().forEach(block -> blocks.put(block.key(), block));
    }

    /** Fault of a grant that is invalid in every state; null if there is none. */
    static @Nullable String faultOf(Group group, Command.Grant c) {
        KeyPlan keys = c.keys();
        if (!group.ordered()) {
            return keys.isEmpty() ? null : "expected no keys in a grant of an unordered group";
        }
        if (keys.fresh().size() != c.fresh().length || keys.unblockedOrders().size() != keys.unblocked().length) {
            return "expected the keys of each fresh and each unblocked offset";
        }
        if (keys.blocks().size() > GrantHandler.MAX_BLOCKED) {
            return "expected at most " + GrantHandler.MAX_BLOCKED + " blocked keys in a grant";
        }
        for (BlockedKey block : keys.blocks()) {
            boolean inside = block.offset() == KeyPlan.NOTHING_WAITS
                    || (block.offset() >= 0 && block.offset() < c.newReadPosition());
            if (block.key() == 0 || !inside) {
                return "expected a blocked key below the read position " + c.newReadPosition();
            }
        }
        return null;
    }

    /** Offset that may not be delivered, or of a blocked key that may not move; -1 if there is none. */
    long firstBlocked() {
        long misplaced = firstMisplacedBlock();
        if (misplaced >= 0) {
            return misplaced;
        }
        for (int i = 0; i < grant.keys().unblocked().length; i++) {
            long offset = grant.keys().unblocked()[i];
            if (offset < earliest || !waits(grant.keys().unblockedOrders().get(i), offset)) {
                return offset;
            }
        }
        LongCounts ofSubject = new LongCounts();
        for (Outgoing out : outgoing) {
            if (!isPassed(out.order(), out.offset())) {
                return out.offset();
            }
            ofSubject.add(out.order().subject(), 1);
        }
        for (Outgoing out : outgoing) {
            boolean mayGo = ReplayedOffset.isReplayed(out.offset())
                    ? mayReplay(Objects.requireNonNull(out.prior()).message(), ofSubject)
                    : !group.replayed.holds(out.order(), out.offset(), group.fence())
                            && (!out.order().isBarrier() || mayPassBarrier(out.order(), out.offset(), ofSubject));
            if (!mayGo) {
                return out.offset();
            }
        }
        return group.unsettledRows() == group.replayed.size() ? -1 : firstBehindOthers();
    }

    private boolean mayReplay(UnsettledMessage message, LongCounts ofSubject) {
        KeyOrder order = message.order();
        if (group.replayed.isBehind(message, earlier -> Arrays.binarySearch(grant.retries(), earlier) >= 0)) {
            return false;
        }
        return order.isBarrier()
                ? ofSubject.get(order.subject()) == 1 && group.keyCounts().ofSubject(order.subject()) == 0
                : !isUnsettled(order.subject()) && Arrays.stream(order.keys()).noneMatch(this::isUnsettled);
    }

    private boolean isUnsettled(long keyHash) {
        return group.keyCounts().isInRange(keyHash)
                || (group.keyCounts().mayContain(keyHash) && hasRowFrom(keyHash, group.lowWatermark));
    }

    private long firstBehindOthers() {
        KeyCounts counts = group.keyCounts();
        Map<Long, Long> lastByKey = new TreeMap<>();
        Map<Long, Long> lastRedrivenByKey = new TreeMap<>();
        for (Outgoing out : outgoing) {
            KeyOrder order = out.order();
            for (long key : new long[] {order.key(), order.oldKey(), order.thirdKey(), order.subject()}) {
                if (key != 0
                        && !ReplayedOffset.isReplayed(out.offset())
                        && (counts.isInRange(key) || counts.mayContain(key))) {
                    (RedrivenOffset.isRedriven(out.offset()) ? lastRedrivenByKey : lastByKey).put(key, out.offset());
                }
            }
        }
        long behind = firstBehindUnsettled(lastByKey);
        return behind >= 0 ? behind : firstBehindARedriven(lastRedrivenByKey);
    }

    /** A key becomes blocked within the newly evaluated range, and otherwise its offset only rises. */
    private long firstMisplacedBlock() {
        long ofTables = evaluatedOfTablesFrom();
        int blocked = group.blocked.size();
        for (BlockedKey block : blocks.values()) {
            BlockedKey prior = group.blocked.get(block.key());
            boolean ends = block.offset() == KeyPlan.NOTHING_WAITS;
            long least = Math.min(
                    prior == null ? grant.previousReadPosition() : prior.offset(),
                    block.isWholeTable() ? Long.MAX_VALUE : ofTables);
            if (ends
                    ? prior == null
                    : block.offset() < least || (prior != null && block.subject() != prior.subject())) {
                return Math.max(0, block.offset());
            }
            blocked += (prior == null ? 1 : 0) - (ends ? 1 : 0);
        }
        return !blocksTables && blocked > GrantHandler.MAX_BLOCKED_KEYS ? grant.previousReadPosition() : -1;
    }

    /** Returns the lowest offset that the grant moves a table from. A row that has moved between partitions has a key in two of them. */
    private long evaluatedOfTablesFrom() {
        long from = Long.MAX_VALUE;
        for (BlockedKey block : blocks.values()) {
            if (block.isWholeTable()) {
                from = Math.min(from, tableBlockedFrom(block.subject()));
            }
        }
        return from;
    }

    /** Returns the offset before the grant, or {@link Long#MAX_VALUE} if the table is not blocked. */
    private long tableBlockedFrom(long subject) {
        BlockedKey table = blocksTables ? group.blocked.get(BlockedKey.tableKey(subject)) : null;
        return table == null ? Long.MAX_VALUE : table.offset();
    }

    private boolean waits(KeyOrder order, long offset) {
        // An unsettled event was delivered already.
        return (tableBlockedFrom(order.subject()) <= offset || waitsAtItsKeys(order, offset))
                && UnsettledReader.of(entry.tx, group).get(offset) == null;
    }

    private boolean waitsAtItsKeys(KeyOrder order, long offset) {
        for (long key : order.waitingKeys()) {
            BlockedKey prior = group.blocked.get(key);
            if (prior == null || prior.offset() > offset) {
                return false;
            }
        }
        return true;
    }

    /** True if neither the event's table nor one of its keys is blocked at or below its offset after the grant. */
    private boolean isPassed(KeyOrder order, long offset) {
        if (RedrivenOffset.isAboveLog(offset) || (blocks.isEmpty() && group.blocked.size() == 0)) {
            return true;
        }
        for (long key : order.waitingKeys()) {
            if (staysBlocked(key, offset)) {
                return false;
            }
        }
        return !blocksTables || !staysBlocked(BlockedKey.tableKey(order.subject()), offset);
    }

    private boolean staysBlocked(long key, long offset) {
        BlockedKey after = blocks.containsKey(key) ? blocks.get(key) : group.blocked.get(key);
        return after != null && after.offset() != KeyPlan.NOTHING_WAITS && after.offset() <= offset;
    }

    /**
     * A barrier is delivered alone: no other event of its subject is unsettled, waits before it, or is delivered with
     * it. A redriven barrier cannot wait for events of the log, which wait for it: it is delivered once all messages
     * redriven before it are settled, whatever their subject.
     */
    private boolean mayPassBarrier(KeyOrder barrier, long offset, LongCounts ofSubject) {
        if (RedrivenOffset.isRedriven(offset)) {
            return ofSubject.get(barrier.subject()) == 1 && isFirstRedriven(offset);
        }
        boolean isRetry = Arrays.binarySearch(grant.retries(), offset) >= 0;
        int itself = isRetry ? 1 : 0;
        return group.keyCounts().ofSubject(barrier.subject()) == itself
                && ofSubject.get(barrier.subject()) == 1
                && !anyWaitsBefore(barrier, offset);
    }

    private boolean isFirstRedriven(long offset) {
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE, UnsettledTable.range(group.id, group.generation, RedrivenOffset.BASE))) {
            return cursor.isValid() && UnsettledTable.at(cursor).message().offset() == offset;
        }
    }

    private boolean anyWaitsBefore(KeyOrder barrier, long offset) {
        boolean newlyBlocked = blocks.values().stream()
                .anyMatch(block ->
                        block.subject() == barrier.subject() && block.offset() >= 0 && block.offset() < offset);
        return newlyBlocked || group.blocked.anyOfSubjectBelow(barrier.subject(), offset, blocks.keySet());
    }

    private long firstBehindUnsettled(Map<Long, Long> lastByKey) {
        Map<Long, Long> inRanges =
                lastByKey.keySet().stream().anyMatch(group.keyCounts()::isInRange) ? firstInRanges() : Map.of();
        for (Map.Entry<Long, Long> key : lastByKey.entrySet()) {
            if (inRanges.getOrDefault(key.getKey(), Long.MAX_VALUE) < key.getValue()
                    || (group.keyCounts().mayContain(key.getKey()) && isBehind(key.getKey(), key.getValue()))) {
                return key.getValue();
            }
        }
        return -1;
    }

    /** Returns the lowest offset of each key. A right plan needs this only to retry a message while a later one of its key is leased. */
    private Map<Long, Long> firstInRanges() {
        Map<Long, Long> first = new TreeMap<>();
        for (UnsettledMessage message :
                LeasedRangeTable.messages(entry.tx, group.id, group.generation, group.lowWatermark)) {
            for (long key : message.order().keys()) {
                first.putIfAbsent(key, message.offset());
            }
        }
        return first;
    }

    private long firstBehindARedriven(Map<Long, Long> lastByKey) {
        for (Map.Entry<Long, Long> key : lastByKey.entrySet()) {
            if (anyStays(key.getKey(), RedrivenOffset.BASE, key.getValue())) {
                return key.getValue();
            }
        }
        return -1;
    }

    /**
     * True if an earlier message of the key stays behind: all rows below the key's last delivered message must be in
     * the grant. No row lies below the low watermark. Redriven messages must be settled first: in one response they
     * would come last.
     */
    private boolean isBehind(long keyHash, long last) {
        return anyStays(keyHash, group.lowWatermark, last)
                || (group.redriven > group.replayed.size() && hasRowFrom(keyHash, RedrivenOffset.BASE));
    }

    private boolean hasRowFrom(long keyHash, long offset) {
        KeyRange rows = UnsettledKeyTable.range(group.id, group.generation, keyHash, offset, Long.MAX_VALUE);
        try (Cursor cursor = entry.tx.cursor(ColumnFamily.STATE, rows)) {
            return cursor.isValid();
        }
    }

    private boolean anyStays(long keyHash, long from, long last) {
        if (last <= from) {
            return false;
        }
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE, UnsettledKeyTable.range(group.id, group.generation, keyHash, from, last))) {
            for (; cursor.isValid(); cursor.next()) {
                if (Arrays.binarySearch(grant.retries(), UnsettledKeyTable.offsetAt(cursor)) < 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
