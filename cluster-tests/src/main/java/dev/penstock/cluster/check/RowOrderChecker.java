package dev.penstock.cluster.check;

import dev.penstock.cluster.check.Violations.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a group delivered the changes of each row in order: a change is first delivered after a consumer has
 * begun to acknowledge the one before it, or together with that one. It compares times, because an ack whose response was
 * lost has no known log index. Pure.
 */
public final class RowOrderChecker {
    private RowOrderChecker() {}

    /** Returns a sentence for each of the first violations. */
    public static List<String> check(History history) {
        Map<Long, List<Delivery>> deliveries = new HashMap<>();
        for (Delivery delivery : history.deliveries()) {
            deliveries
                    .computeIfAbsent(delivery.offset(), offset -> new ArrayList<>(1))
                    .add(delivery);
        }
        Map<Long, Long> ackBegunNanos = new HashMap<>();
        history.settlements().forEach(ack -> ackBegunNanos.merge(ack.offset(), ack.askedNanos(), Math::min));
        Violations violations = new Violations();
        Map<Change.Row, Long> newest = new HashMap<>();
        for (LogEntry entry : history.log()) {
            Long earlier = newest.put(entry.change().row(), entry.offset());
            Delivery first = firstOf(deliveries.getOrDefault(entry.offset(), List.of()));
            if (earlier == null || first == null) {
                continue;
            }
            boolean afterAck = ackBegunNanos.getOrDefault(earlier, Long.MAX_VALUE) <= first.answeredNanos();
            boolean together = deliveries.getOrDefault(earlier, List.of()).stream()
                    .anyMatch(other ->
                            other.askedNanos() == first.askedNanos() && other.answeredNanos() == first.answeredNanos());
            if (!afterAck && !together) {
                violations.add(
                        Kind.OUT_OF_ORDER,
                        "offset " + entry.offset() + " was delivered before offset " + earlier
                                + " of the same row was acknowledged");
            }
        }
        return violations.examples();
    }

    private static @Nullable Delivery firstOf(List<Delivery> deliveries) {
        return deliveries.stream()
                .min(Comparator.comparingLong(Delivery::answeredNanos))
                .orElse(null);
    }
}
