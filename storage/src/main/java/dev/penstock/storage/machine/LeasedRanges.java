package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeasedRange;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.DueTable;
import dev.penstock.storage.table.DueTable.Due;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.LeasedRangeTable.Block;
import dev.penstock.storage.table.SweepTable;
import dev.penstock.storage.table.UnsettledKeyTable;
import dev.penstock.storage.table.UnsettledTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that are stored as {@link LeasedRange}s, with one due row for each range. They can only be acknowledged.
 * Anything else first splits the range into the rows of {@link UnsettledMessages}, which changes no reply and no view.
 * Apply thread only.
 */
final class LeasedRanges {

    private final MachineState state;
    private final DueTimes dueTimes;
    private final OpenAttempts attempts;

    LeasedRanges(MachineState state, DueTimes dueTimes, OpenAttempts attempts) {
        this.state = state;
        this.dueTimes = dueTimes;
        this.attempts = attempts;
    }

    /** Leases the fresh messages of a grant, with consecutive ordinals. */
    void lease(ApplyContext entry, Group group, Command.Grant grant, int firstOrdinal, long dueMillis) {
        long[] offsets = grant.fresh();
        int next = 0;
        while (next < offsets.length) {
            long base = LeasedRange.baseOf(offsets[next]);
            int first = next;
            long granted = 0;
            for (; next < offsets.length && LeasedRange.baseOf(offsets[next]) == base; next++) {
                granted |= LeasedRange.bitOf(offsets[next]);
            }
            List<KeyOrder> orders = group.ordered() ? grant.keys().fresh().subList(first, next) : List.of();
            LeasedRange range = new LeasedRange(
                    base, granted, granted, entry.index, firstOrdinal + first, dueMillis, entry.wallMillis, orders);
            orders.forEach(order -> group.keyCounts().addInRange(order));
            Block block = block(entry, group, base);
            List<LeasedRange> ranges = new ArrayList<>(block.ranges());
            ranges.add(range);
            LeasedRangeTable.put(entry.tx, block, ranges);
            insertDue(entry, dueOf(block, range));
        }
        group.leased += offsets.length;
        group.touch();
    }

    /** The block in which the offset lies. Reads nothing where no range can be. */
    Block block(ApplyContext entry, Group group, long offset) {
        long base = LeasedRange.baseOf(offset);
        return group.mayHaveRanges() && base >= 0 && base < group.readPosition
                ? LeasedRangeTable.get(entry.tx, group.id, group.generation, base)
                : Block.empty(group.id, group.generation, base);
    }

    /** @param messages bits of leased messages of the block, at least one */
    void settle(ApplyContext entry, Group group, Block block, long messages) {
        remove(entry, block, messages);
        for (LeasedRange range : block.ranges()) {
            if ((range.leased() & messages) != 0) {
                attempts.leaseChanged(range.leaseIndex(), range.firstOrdinal());
            }
            for (KeyOrder order : range.without(~messages).orders()) {
                group.keyCounts().removeFromRange(order);
                entry.noteFreed(group, order);
            }
        }
        group.leased -= Long.bitCount(messages);
        group.touchLowWatermark(block.base() + Long.numberOfTrailingZeros(messages));
    }

    /** Splits the range of the message, and returns the message's row; null if it is in no range. */
    @Nullable
    Stored splitAt(ApplyContext entry, Group group, long offset) {
        Block block = block(entry, group, offset);
        LeasedRange range = block.rangeOf(offset);
        if (range == null) {
            return null;
        }
        split(entry, block, List.of(range));
        return UnsettledTable.get(entry.tx, group.id, group.generation, offset);
    }

    /** Splits the range of a due row, and returns its size; 0 if the row is not that of a range. */
    int splitDue(ApplyContext entry, Due due) {
        Block block = LeasedRangeTable.get(entry.tx, due.groupId(), due.generation(), due.offset());
        for (LeasedRange range : block.ranges()) {
            if (dueOf(block, range).equals(due)) {
                split(entry, block, List.of(range));
                return range.size();
            }
        }
        return 0;
    }

    /** Splits ranges until the lowest {@code count} messages of the generation have rows. */
    void splitLowest(ApplyContext entry, SweepTable.EndedGeneration ended, int count) {
        List<Block> blocks = new ArrayList<>();
        int messages = 0;
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE, LeasedRangeTable.range(ended.groupId(), ended.generation(), ended.fromOffset()))) {
            for (; cursor.isValid() && messages < count; cursor.next()) {
                Block block = LeasedRangeTable.at(cursor);
                blocks.add(block);
                messages += block.ranges().stream().mapToInt(LeasedRange::size).sum();
            }
        }
        blocks.forEach(block -> split(entry, block, block.ranges()));
    }

    private void split(ApplyContext entry, Block block, List<LeasedRange> ranges) {
        Group group = state.group(block.groupId());
        // First, because the due row of a range has the same key as that of its first message.
        remove(entry, block, ranges.stream().mapToLong(LeasedRange::leased).reduce(0, (a, b) -> a | b));
        for (LeasedRange range : ranges) {
            for (UnsettledMessage message : range.messages()) {
                UnsettledTable.insert(entry.tx, block.groupId(), block.generation(), message);
                UnsettledKeyTable.insert(entry.tx, block.groupId(), block.generation(), message);
                if (group != null && group.ordered() && group.generation == block.generation()) {
                    group.keyCounts().removeFromRange(message.order());
                    group.keyCounts().add(message);
                }
                insertDue(entry, new Due(message.dueMillis(), block.groupId(), block.generation(), message.offset()));
            }
        }
    }

    private void remove(ApplyContext entry, Block block, long messages) {
        List<LeasedRange> left = new ArrayList<>(block.ranges().size());
        for (LeasedRange range : block.ranges()) {
            LeasedRange rest = range.without(messages);
            if (rest.size() > 0) {
                left.add(rest);
            } else {
                DueTable.delete(entry.tx, dueOf(block, range));
                dueTimes.remove(range.dueMillis());
            }
        }
        LeasedRangeTable.put(entry.tx, block, left);
    }

    private void insertDue(ApplyContext entry, Due due) {
        DueTable.insert(entry.tx, due);
        dueTimes.add(due.dueMillis());
    }

    private static Due dueOf(Block block, LeasedRange range) {
        return new Due(range.dueMillis(), block.groupId(), block.generation(), range.firstGranted());
    }
}
