package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the unsettled messages of a generation, whether they have rows or are in leased ranges.
 *
 * @param mayHaveRanges false spares reads
 */
record UnsettledReader(KeyReader reader, int groupId, long generation, boolean mayHaveRanges) {

    static UnsettledReader of(KeyReader reader, Group group) {
        return new UnsettledReader(reader, group.id, group.generation, group.mayHaveRanges());
    }

    @Nullable
    UnsettledMessage get(long offset) {
        UnsettledTable.Stored row = UnsettledTable.get(reader, groupId, generation, offset);
        if (row != null) {
            return row.message();
        }
        return mayHaveRanges
                ? LeasedRangeTable.get(reader, groupId, generation, offset).message(offset)
                : null;
    }

    boolean mayHaveExpired(long offset, int featureLevel) {
        UnsettledTable.Stored row = UnsettledTable.get(reader, groupId, generation, offset);
        return !Feature.EXPIRY_FLAG.isIn(featureLevel) || (row != null && row.hasExpired());
    }

    /**
     * Lowest offset; {@link Long#MAX_VALUE} if there is none.
     *
     * @param from offset below which there is no message
     */
    long lowest(long from) {
        long lowest;
        try (Cursor rows = rows(from, ReplayedOffset.BASE)) {
            lowest = rows.isValid() ? UnsettledTable.at(rows).message().offset() : Long.MAX_VALUE;
        }
        if (!mayHaveRanges) {
            return lowest;
        }
        try (Cursor blocks = blocks(from)) {
            return blocks.isValid()
                    ? Math.min(
                            lowest, LeasedRangeTable.at(blocks).ranges().get(0).firstLeased())
                    : lowest;
        }
    }

    /**
     * Messages from the offset on that pass the test, by rising offset; at most {@code limit}.
     *
     * @param below an offset above the log
     */
    List<UnsettledMessage> list(long from, long below, int limit, Predicate<UnsettledMessage> test) {
        List<UnsettledMessage> found = new ArrayList<>();
        Deque<UnsettledMessage> ofBlock = new ArrayDeque<>();
        try (Cursor rows = rows(from, below);
                Cursor blocks = blocks(from)) {
            while (found.size() < limit && (rows.isValid() || blocks.isValid() || !ofBlock.isEmpty())) {
                if (ofBlock.isEmpty() && blocks.isValid()) {
                    LeasedRangeTable.at(blocks).ranges().forEach(range -> ofBlock.addAll(range.messages()));
                    blocks.next();
                }
                UnsettledMessage message = takeLowest(rows, ofBlock);
                if (message.offset() >= from && test.test(message)) {
                    found.add(message);
                }
            }
        }
        return found;
    }

    private static UnsettledMessage takeLowest(Cursor rows, Deque<UnsettledMessage> ofBlock) {
        if (rows.isValid()) {
            UnsettledMessage ofRow = UnsettledTable.at(rows).message();
            if (ofBlock.isEmpty() || ofRow.offset() < ofBlock.getFirst().offset()) {
                rows.next();
                return ofRow;
            }
        }
        return ofBlock.removeFirst();
    }

    private Cursor rows(long from, long below) {
        return reader.cursor(ColumnFamily.STATE, UnsettledTable.range(groupId, generation, from, below));
    }

    private Cursor blocks(long from) {
        return reader.cursor(ColumnFamily.STATE, LeasedRangeTable.range(groupId, generation, from));
    }
}
