package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.events.KeyedEvents;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks the responses of an ordered group against the log alone, without the planner's or the machine's rules. */
final class KeyOrderChecker {

    private final List<KeyedEvents.Seen> events;
    private final Set<Integer> delivered = new HashSet<>();
    private final Set<Integer> settled = new HashSet<>();
    private final Set<Integer> soughtPast = new HashSet<>();
    private final Set<Integer> mayBeDiscarded = new HashSet<>();
    private Predicate<KeyedEvents.Seen> selected = _ -> true;
    private boolean filtersChange;
    private boolean rowsOnly;
    private int earliest;
    private int highest = -1;
    private long redelivered;
    private long overtaken;

    /** @param events by offset; may grow */
    KeyOrderChecker(List<KeyedEvents.Seen> events) {
        this.events = events;
    }

    boolean matches(int offset) {
        KeyedEvents.Seen event = events.get(offset);
        return !event.table().equals("ignored") && !(rowsOnly && event.truncate());
    }

    /** Mode rows: a version may be left out for a newer one of the same row, and truncates are. */
    void rowsOnly() {
        rowsOnly = true;
    }

    boolean hasNewer(int offset) {
        for (int later = offset + 1; later < events.size(); later++) {
            if (events.get(later).isOfSameRow(events.get(offset))) {
                return true;
            }
        }
        return false;
    }

    /** From now on truncates and the table of customers may be left out at times. */
    void filtersChange() {
        filtersChange = true;
    }

    /** The group delivers only what its new filter selects, and may discard the other messages that it has. */
    void filterChanged(Predicate<KeyedEvents.Seen> selects) {
        selected = selects;
        delivered.stream().filter(offset -> !selects.test(events.get(offset))).forEach(mayBeDiscarded::add);
    }

    /** Whether the event must be delivered, under any of the group's filters. */
    boolean isAlwaysWanted(int offset) {
        return matches(offset) && !soughtPast.contains(offset) && !mayBeLeftOut(offset);
    }

    private boolean mayBeLeftOut(int offset) {
        KeyedEvents.Seen event = events.get(offset);
        return (filtersChange && (event.truncate() || event.table().equals("customers")))
                || (rowsOnly && hasNewer(offset));
    }

    /** A seek: all events from there on are delivered again; earlier unsettled messages are not. */
    void sought(int to) {
        settled.removeIf(offset -> offset >= to);
        delivered.removeIf(offset -> offset >= to);
        soughtPast.clear();
        for (int offset = 0; offset < to; offset++) {
            soughtPast.add(offset);
        }
        highest = to - 1;
    }

    /** Retention: unsettled messages below the offset are lost, and block nothing. */
    void trimmed(int start) {
        earliest = Math.max(earliest, start);
    }

    /** Events that matched and were lost to retention: neither acknowledged nor skipped by a seek. */
    long lost() {
        long lost = 0;
        for (int offset = 0; offset < earliest; offset++) {
            lost += matches(offset) && !settled.contains(offset) ? 1 : 0;
        }
        return lost;
    }

    int earliest() {
        return earliest;
    }

    boolean isSettled(int offset) {
        return settled.contains(offset);
    }

    void settled(int offset) {
        settled.add(offset);
    }

    /** A dead letter no longer counts for the order: redriven, it comes late. */
    void died(int offset) {
        settled.add(offset);
        delivered.add(offset);
    }

    /** A redriven message: it must be acknowledged again, before undelivered events of its keys. */
    void putBack(int offset) {
        settled.remove(offset);
    }

    long redelivered() {
        return redelivered;
    }

    /** Events delivered for the first time after one that stands behind them in the log. */
    long overtaken() {
        return overtaken;
    }

    /** @param response offsets in the order of the response */
    void check(List<Integer> response) {
        Set<Integer> before = new HashSet<>();
        for (int offset : response) {
            require(!settled.contains(offset), "settled stays settled: event " + offset);
            require(matches(offset) && selected.test(events.get(offset)), "the filter matches event " + offset);
            mayBeDiscarded.remove(offset);
            require(!soughtPast.contains(offset), "event " + offset + " was sought past");
            if (!delivered.add(offset)) {
                redelivered++;
            } else {
                checkOrder(offset, before);
            }
            before.add(offset);
            highest = Math.max(highest, offset);
        }
    }

    private void checkOrder(int offset, Set<Integer> before) {
        KeyedEvents.Seen event = events.get(offset);
        for (int earlier = 0; earlier < offset; earlier++) {
            if (matches(earlier)
                    && !isPassed(earlier, before)
                    && events.get(earlier).holdsBack(event)) {
                throw unexpected("event " + earlier + " is settled, or stands before " + offset + " in the answer");
            }
        }
        for (int later : delivered) {
            if (later > offset && event.holdsBack(events.get(later))) {
                throw unexpected("event " + offset + " is delivered before " + later);
            }
        }
        overtaken += offset < highest ? 1 : 0;
    }

    private boolean isPassed(int earlier, Set<Integer> before) {
        return settled.contains(earlier)
                || before.contains(earlier)
                || soughtPast.contains(earlier)
                || mayBeDiscarded.contains(earlier)
                || earlier < earliest
                || (mayBeLeftOut(earlier) && !delivered.contains(earlier));
    }

    private static AssertionError unexpected(String expected) {
        return new AssertionError("expected: " + expected);
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw unexpected(what);
        }
    }
}
