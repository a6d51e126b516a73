package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.Change.Kind;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the changes of a batch into few sets, each of which one statement can write. Changes of one row are merged where
 * possible, and otherwise go into later rounds, because a statement can touch a row only once. Pure.
 */
final class Plan {

    private static final class Step {
        final int round;
        Change change;

        Step(int round, Change change) {
            this.round = round;
            this.change = change;
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private final Map<List<Object>, Step> lastOfRow = new HashMap<>();
    private final Map<TableName, Change> lastOfTable = new HashMap<>();
    private int firstOpenRound;
    private int rounds;

    private Plan() {}

    /** Returns the sets in the order in which they must be written. */
    static List<List<Change>> of(List<Change> changes) {
        Plan plan = new Plan();
        changes.forEach(plan::add);
        return plan.sets();
    }

    private void add(Change change) {
        Kind kind = change.kind();
        if (kind == Kind.TRUNCATE || kind == Kind.UPDATE_ONE || kind == Kind.DELETE_ONE) {
            closeRounds();
            place(firstOpenRound, change);
            closeRounds();
            return;
        }
        Change before = lastOfTable.put(change.table().name(), change);
        if (before != null && !hasSameColumns(before.match(), change.match())) {
            // Rows cannot be compared across a change of the key's columns.
            closeRounds();
        }
        if (kind == Kind.APPEND) {
            place(firstOpenRound, change);
        } else {
            addKeyed(change);
        }
    }

    private static boolean hasSameShape(Change one, Change other) {
        return one.kind() == other.kind()
                && one.table().name().equals(other.table().name())
                && hasSameColumns(one.match(), other.match())
                && hasSameColumns(one.row(), other.row());
    }

    /** Their order counts too. */
    private static boolean hasSameColumns(Map<String, ?> one, Map<String, ?> other) {
        return Arrays.equals(one.keySet().toArray(), other.keySet().toArray());
    }

    private void addKeyed(Change change) {
        List<Object> row = Change.identity(change.table(), change.match());
        Step last = lastOfRow.get(row);
        if (change.kind() == Kind.MOVE) {
            List<Object> newRow = Change.identity(change.table(), change.newKey());
            Step step = place(Math.max(after(last), after(lastOfRow.get(newRow))), change);
            lastOfRow.put(row, step);
            lastOfRow.put(newRow, step);
        } else if (last != null && last.change.kind() != Kind.MOVE && last.change.kind() != Kind.DELETE) {
            Change merged = change.kind() == Kind.PATCH ? change.completedBy(last.change.row()) : change;
            boolean staysNew = last.change.kind() == Kind.INSERT && merged.kind() == Kind.UPSERT;
            last.change = staysNew ? merged.as(Kind.INSERT) : merged;
        } else {
            lastOfRow.put(row, place(after(last), change));
        }
    }

    private int after(@Nullable Step step) {
        return step == null ? firstOpenRound : step.round + 1;
    }

    private Step place(int round, Change change) {
        Step step = new Step(round, change);
        steps.add(step);
        rounds = Math.max(rounds, round + 1);
        return step;
    }

    private void closeRounds() {
        firstOpenRound = rounds;
        lastOfRow.clear();
    }

    private List<List<Change>> sets() {
        steps.sort(Comparator.<Step>comparingInt(step -> step.round).thenComparingInt(step -> rank(step.change)));
        Map<List<Object>, List<Change>> sets = new LinkedHashMap<>();
        List<Change> set = new ArrayList<>();
        Step before = null;
        for (Step step : steps) {
            Change change = step.change;
            if (before == null || before.round != step.round || !hasSameShape(before.change, change)) {
                List<Object> shape = List.of(
                        step.round,
                        change.kind(),
                        change.table().name(),
                        change.match().keySet(),
                        change.row().keySet());
                set = sets.computeIfAbsent(shape, key -> new ArrayList<>());
            }
            set.add(change);
            before = step;
        }
        return List.copyOf(sets.values());
    }

    /** A delete frees the values of unique indexes, but a row that others refer to goes only after these have changed. */
    private static int rank(Change change) {
        if (change.kind() != Kind.DELETE) {
            return 1;
        }
        return change.table().referenced() ? 2 : 0;
    }
}
