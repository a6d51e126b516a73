package dev.penstock.broker.sim;

import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The dead letters of one group: which are kept, and which were put back and where they stand then. */
final class LetterLedger {

    private final TreeSet<Long> kept = new TreeSet<>();
    private final TreeSet<Long> away = new TreeSet<>();
    private final Map<Long, Long> putBackAt = new HashMap<>();
    /** Where the event of each stands in the log. */
    private final Map<Long, Long> offsets = new HashMap<>();
    /** Index of the entry by which each died first. */
    private final Map<Long, Long> diedAt = new HashMap<>();
    /** Acked after their death, if only before a seek. */
    private final Set<Long> doneLate = new HashSet<>();

    /** By the offset at which each stood; none that was kept is gone without having been put back. */
    Map<Long, DeadLetter> newlyKept(MachineView view, int groupId, long index) {
        Map<Long, DeadLetter> found = new LinkedHashMap<>();
        GroupState group = view.group(groupId).orElse(null);
        if (group == null) {
            return found;
        }
        TreeSet<Long> seen = new TreeSet<>();
        for (DeadLetter deadLetter : view.deadLetters().kept(group, 0, Integer.MAX_VALUE)) {
            seen.add(deadLetter.number());
            offsets.put(deadLetter.number(), deadLetter.offset());
            diedAt.putIfAbsent(deadLetter.number(), index);
            if (kept.add(deadLetter.number())) {
                boolean again = away.remove(deadLetter.number());
                found.put(again ? RedrivenOffset.of(deadLetter.number()) : deadLetter.offset(), deadLetter);
            }
        }
        if (!seen.equals(kept)) {
            kept.removeAll(seen);
            throw new AssertionError("dead letters " + kept + " of group " + group.name() + " are gone");
        }
        return found;
    }

    /** As Postgres committed it. */
    static String line(MachineView view, DeadLetter deadLetter) {
        byte[] payload = view.batchAt(deadLetter.streamId(), deadLetter.number())
                .orElseThrow()
                .encoded();
        return SimulatedSource.line(BatchCodec.decode(payload).event(0));
    }

    /** Where they stand. */
    List<Long> putBack(long[] deadLetters, long index) {
        List<Long> offsets = new ArrayList<>();
        for (long deadLetter : deadLetters) {
            if (kept.remove(deadLetter)) {
                away.add(deadLetter);
                offsets.add(RedrivenOffset.of(deadLetter));
                putBackAt.put(RedrivenOffset.of(deadLetter), index);
            }
        }
        return offsets;
    }

    void doneLate(LeaseRef lease) {
        offsets.keySet().stream()
                .filter(deadLetter -> isMeant(deadLetter, lease))
                .forEach(doneLate::add);
    }

    boolean isDoneLate(long deadLetter) {
        return doneLate.contains(deadLetter);
    }

    /** Taken away, by somebody who did its work late. */
    void dropped(long deadLetter) {
        kept.remove(deadLetter);
    }

    /** The dead letters that a lease can mean, of what died since it was given. */
    List<Long> keptOf(LeaseRef lease) {
        return kept.stream().filter(deadLetter -> isMeant(deadLetter, lease)).toList();
    }

    private boolean isMeant(long deadLetter, LeaseRef lease) {
        return RedrivenOffset.of(deadLetter) == lease.offset()
                || (Objects.equals(offsets.get(deadLetter), lease.offset())
                        && diedAt.getOrDefault(deadLetter, 0L) > lease.leaseIndex());
    }

    /** Where the event of a message that was put back stands in the log. */
    long offsetOf(long redrivenOffset) {
        return Objects.requireNonNull(offsets.get(RedrivenOffset.deadLetter(redrivenOffset)));
    }

    long putBackAt(long offset) {
        return putBackAt.getOrDefault(offset, -1L);
    }

    /** What was put back and has not died again. */
    List<Long> away() {
        return away.stream().map(RedrivenOffset::of).toList();
    }

    /** What was put back leaves with all that is unsettled; what is kept stays. */
    void sought() {
        away.clear();
    }
}
