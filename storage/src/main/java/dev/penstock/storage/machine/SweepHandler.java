package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.table.DeadLetterTable;
import dev.penstock.storage.table.LinkTable;
import dev.penstock.storage.table.SweepTable;
import dev.penstock.storage.table.UnsettledTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes rows of ended generations, dead letters of deleted groups, and unused links. Touches at most nine rows per message,
 * {@link ExpiryHandler#MAX_ROWS} of them, and splits ranges with as many messages and one block more.
 */
final class SweepHandler {

    private final UnsettledMessages messages;
    private final LeasedRanges ranges;
    private final DeadLetters deadLetters;

    SweepHandler(UnsettledMessages messages, LeasedRanges ranges, DeadLetters deadLetters) {
        this.messages = messages;
        this.ranges = ranges;
        this.deadLetters = deadLetters;
    }

    Reply sweep(ApplyContext entry, Command.Sweep c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        if (c.max() < 0) {
            return Refusal.malformed("expected a bound of at least 0");
        }
        int left = Math.min(c.max(), ExpiryHandler.MAX_ROWS);
        int swept = 0;
        SweepTable.EndedGeneration ended = SweepTable.first(entry.tx);
        while (ended != null && left > 0) {
            boolean isOfLinks = ended.groupId() == SweepTable.LINKS;
            if (isOfLinks || ended.generation() == SweepTable.DEAD_LETTERS) {
                int dropped = isOfLinks ? sweepLinks(entry, ended, left) : sweepDeadLetters(entry, ended, left);
                swept += dropped;
                left -= Math.max(1, dropped);
                ended = SweepTable.first(entry.tx);
                continue;
            }
            ranges.splitLowest(entry, ended, left);
            List<Stored> rows = collect(entry, ended, left);
            for (Stored row : rows) {
                messages.removeEnded(entry, ended.groupId(), ended.generation(), row);
            }
            int blocked = messages.removeBlocked(entry, ended.groupId(), ended.generation(), left - rows.size());
            swept += rows.size() + blocked;
            if (rows.size() + blocked == left && rows.isEmpty()) {
                left = 0;
            } else if (rows.size() + blocked == left) {
                SweepTable.advance(
                        entry.tx, ended, rows.get(rows.size() - 1).message().offset() + 1);
                left = 0;
            } else {
                SweepTable.delete(entry.tx, ended);
                // A generation without rows counts as one row too, so that a command ends.
                left -= Math.max(1, rows.size() + blocked);
            }
            ended = SweepTable.first(entry.tx);
        }
        return new Reply.Swept(swept, ended != null);
    }

    private static int sweepLinks(ApplyContext entry, SweepTable.EndedGeneration ended, int max) {
        List<Long> pages = LinkTable.deleteSome(entry.tx, ended.generation(), ended.fromOffset(), max);
        if (pages.size() == max) {
            SweepTable.advance(entry.tx, ended, pages.get(max - 1));
        } else {
            SweepTable.delete(entry.tx, ended);
        }
        return pages.size();
    }

    private int sweepDeadLetters(ApplyContext entry, SweepTable.EndedGeneration ended, int max) {
        List<DeadLetterTable.Stored> found = new ArrayList<>();
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE,
                DeadLetterTable.range(ended.groupId(), DeadLetter.Place.KEPT, ended.fromOffset()))) {
            for (; cursor.isValid() && found.size() < max; cursor.next()) {
                found.add(DeadLetterTable.at(cursor));
            }
        }
        found.forEach(deadLetter -> deadLetters.drop(entry, ended.groupId(), DeadLetter.Place.KEPT, deadLetter));
        if (found.size() == max) {
            SweepTable.advance(entry.tx, ended, found.get(max - 1).deadLetter().number() + 1);
        } else {
            SweepTable.delete(entry.tx, ended);
        }
        return found.size();
    }

    private static List<Stored> collect(ApplyContext entry, SweepTable.EndedGeneration ended, int max) {
        List<Stored> rows = new ArrayList<>();
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE, UnsettledTable.range(ended.groupId(), ended.generation(), ended.fromOffset()))) {
            for (; cursor.isValid() && rows.size() < max; cursor.next()) {
                rows.add(UnsettledTable.at(cursor));
            }
        }
        return rows;
    }
}
