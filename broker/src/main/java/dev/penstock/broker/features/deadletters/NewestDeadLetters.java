package dev.penstock.broker.features.deadletters;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the dead letters of a group backwards, although cursors only move forwards. The groups of a stream share the numbers, so
 * those of one group may be dense or far apart: it reads ranges that grow while they have few, and shrink if they have too many.
 * Stateless.
 */
public final class NewestDeadLetters {

    private NewestDeadLetters() {}

    /** Returns at most {@code limit} dead letters, by falling number from {@code highest} on. */
    public static List<DeadLetter> read(MachineView view, GroupState group, long highest, int limit) {
        List<DeadLetter> found = new ArrayList<>();
        DeadLetter oldest =
                view.deadLetters().kept(group, 0, 1).stream().findFirst().orElse(null);
        if (oldest == null) {
            return found;
        }
        long to = Math.min(highest, view.stream(oldest.streamId()).orElseThrow().end());
        long width = limit;
        while (to >= oldest.number() && found.size() < limit) {
            long from = Math.max(oldest.number(), to - width + 1);
            long last = to;
            List<DeadLetter> range = view.deadLetters().kept(group, from, limit + 1).stream()
                    .filter(one -> one.number() <= last)
                    .toList();
            if (range.size() > limit) {
                width = Math.max(limit, width / 4);
            } else {
                for (int i = range.size() - 1; i >= 0 && found.size() < limit; i--) {
                    found.add(range.get(i));
                }
                to = from - 1;
                width *= 2;
            }
        }
        return found;
    }
}
