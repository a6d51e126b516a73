package dev.penstock.broker.engine.planning;

import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.KeyOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log again for the {@link BlockedTables} that may go on, and hands their events to the planner as if they were new. Tables that wait in
 * the same part of the log share one pass over it. For one plan.
 */
final class TableCatchUp {

    /** The tables of one pass. A grant has to write the offset of each. */
    private static final int MAX_TOGETHER = 1_000;

    /** What the planner has done with an event. */
    enum Outcome {
        /** It is granted, left out, or blocked by its keys. */
        PASSED,
        /** The response is full. */
        LEFT,
        /** It waits, and with it the rest of its table. */
        WAITS
    }

    interface Events {

        /** Returns null if the group does not get the event. */
        @Nullable
        KeyOrder orderAt(long offset);

        Outcome evaluate(KeyOrder order, long offset);

        /** Returns whether the plan has done all the work that it may. */
        boolean isSpent();
    }

    private final BlockedTables tables;
    private final Events events;
    private final long earliest;
    private final long to;
    private final Deque<BlockedKey> due;
    private final Set<Long> reading = new HashSet<>();
    private long budget = UnorderedGrantPlanner.READ_BUDGET;
    private boolean more;

    /**
     * @param earliest events below it are lost
     * @param to a table that gets here has caught up
     */
    TableCatchUp(BlockedTables tables, Events events, long earliest, long to) {
        this.tables = tables;
        this.events = events;
        this.earliest = earliest;
        this.to = to;
        this.due = new ArrayDeque<>(tables.awake());
    }

    /** Returns whether a further plan may find more. That is so after any progress, for which another table may be waiting. */
    boolean run() {
        while (!due.isEmpty()) {
            if (!pass()) {
                return true;
            }
        }
        return more;
    }

    /** Reads from the first due table on, until all that have joined it wait or have caught up. Returns false if the plan is spent before. */
    private boolean pass() {
        long from = startOf(due.getFirst());
        for (long at = from; ; at++) {
            while (!due.isEmpty() && startOf(due.getFirst()) == at && reading.size() < MAX_TOGETHER) {
                reading.add(due.removeFirst().subject());
            }
            if (at >= to) {
                reading.forEach(tables::end);
                reading.clear();
                more = true;
                return true;
            }
            if (budget-- <= 0 || events.isSpent()) {
                for (long subject : reading) {
                    tables.block(subject, at);
                }
                return false;
            }
            read(at);
            if (reading.isEmpty()) {
                more |= at > from;
                return true;
            }
        }
    }

    private void read(long offset) {
        KeyOrder order = events.orderAt(offset);
        if (order == null || !reading.contains(order.subject())) {
            return;
        }
        tables.block(order.subject(), offset);
        Outcome outcome = events.evaluate(order, offset);
        if (outcome == Outcome.PASSED) {
            tables.block(order.subject(), offset + 1);
        } else {
            reading.remove(order.subject());
            more |= outcome == Outcome.LEFT;
        }
    }

    private long startOf(BlockedKey table) {
        return Math.max(table.offset(), earliest);
    }
}
