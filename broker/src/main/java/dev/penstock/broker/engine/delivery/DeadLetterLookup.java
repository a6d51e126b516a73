package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds messages of a group that became dead letters, and those that were redriven since. For the log a lease from
 * before names a message that is gone; for its holder it is the same message. Over one view, one thread. Blocks on the
 * store: about a millisecond for each thousand dead letters since the oldest of the leases.
 */
final class DeadLetterLookup {

    private static final int ROWS_AT_ONCE = 1_000;

    /** Numbers of the dead letters, by lease. */
    record Found(Map<LeaseRef, Long> kept, Map<LeaseRef, Long> redriven) {
        static final Found NOTHING = new Found(Map.of(), Map.of());
    }

    private interface DeadLetterRows {
        /** Dead letters from a number on, in order. */
        List<DeadLetter> from(long deadLetter, int limit);
    }

    private final MachineView view;
    private final GroupState group;

    DeadLetterLookup(MachineView view, GroupState group) {
        this.view = view;
        this.group = group;
    }

    /** @param gone leases of the group's present generation whose messages are gone */
    Found find(List<LeaseRef> gone) {
        Map<Long, List<LeaseRef>> byOffset = new HashMap<>();
        Map<LeaseRef, Long> kept = new HashMap<>();
        for (LeaseRef lease : gone) {
            if (!RedrivenOffset.isRedriven(lease.offset())) {
                byOffset.computeIfAbsent(lease.offset(), offset -> new ArrayList<>())
                        .add(lease);
            } else if (isKept(RedrivenOffset.deadLetter(lease.offset()))) {
                kept.put(lease, RedrivenOffset.deadLetter(lease.offset()));
            }
        }
        kept.putAll(among((deadLetter, limit) -> view.deadLetters().kept(group, deadLetter, limit), byOffset));
        return new Found(
                kept, among((deadLetter, limit) -> view.deadLetters().redriven(group, deadLetter, limit), byOffset));
    }

    private boolean isKept(long deadLetter) {
        return view.deadLetters().kept(group, deadLetter, 1).stream().anyMatch(found -> found.number() == deadLetter);
    }

    private Map<LeaseRef, Long> among(DeadLetterRows deadLetters, Map<Long, List<LeaseRef>> byOffset) {
        Map<LeaseRef, Long> found = new HashMap<>();
        long oldest = byOffset.values().stream()
                .flatMap(List::stream)
                .mapToLong(LeaseRef::leaseIndex)
                .min()
                .orElse(Long.MAX_VALUE);
        List<DeadLetter> some =
                byOffset.isEmpty() ? List.of() : deadLetters.from(firstSince(deadLetters, oldest), ROWS_AT_ONCE);
        while (!some.isEmpty()) {
            for (DeadLetter deadLetter : some) {
                if (deadLetter.origin() == group.id()) {
                    byOffset.getOrDefault(deadLetter.message(), List.of()).stream()
                            // After a seek the same event is another message.
                            .filter(lease -> storedAt(deadLetter) > lease.leaseIndex())
                            .forEach(lease -> found.put(lease, deadLetter.number()));
                }
            }
            some = deadLetters.from(some.get(some.size() - 1).number() + 1, ROWS_AT_ONCE);
        }
        return found;
    }

    /** The lowest number of a dead letter that was stored after that entry: numbers follow the order of the log. */
    private long firstSince(DeadLetterRows deadLetters, long logIndex) {
        List<DeadLetter> first = deadLetters.from(0, 1);
        if (first.isEmpty()) {
            return 0;
        }
        long low = first.get(0).number();
        long high = view.stream(first.get(0).streamId()).orElseThrow().end();
        while (low < high) {
            long middle = (low + high) >>> 1;
            List<DeadLetter> next = deadLetters.from(middle, 1);
            if (next.isEmpty() || storedAt(next.get(0)) > logIndex) {
                high = middle;
            } else {
                low = next.get(0).number() + 1;
            }
        }
        return low;
    }

    /** Index of the entry that first stored it. */
    private long storedAt(DeadLetter deadLetter) {
        return view.batchTimesAt(deadLetter.streamId(), deadLetter.number())
                .orElseThrow(
                        () -> new IllegalStateException("expected the payload of dead letter " + deadLetter.number()))
                .logIndex();
    }
}
