package dev.penstock.broker.features.verification.compare;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts differences, and names the first of each kind. Not thread-safe. */
final class Differences {

    static final int MAX_NAMED = 1_000;

    private final Map<Findings.Kind, Long> counts = new EnumMap<>(Findings.Kind.class);
    private final Map<String, Long> ofTarget = new HashMap<>();
    private final Map<Findings.Kind, List<Findings.Difference>> named = new EnumMap<>(Findings.Kind.class);

    void add(Findings.Difference difference) {
        counts.merge(difference.kind(), 1L, Long::sum);
        ofTarget.merge(difference.target(), 1L, Long::sum);
        name(difference);
    }

    void addAll(Differences others) {
        others.counts.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        others.ofTarget.forEach((target, count) -> ofTarget.merge(target, count, Long::sum));
        others.named().forEach(this::name);
    }

    private void name(Findings.Difference difference) {
        List<Findings.Difference> ofKind = named.computeIfAbsent(difference.kind(), first -> new ArrayList<>());
        if (ofKind.size() < MAX_NAMED) {
            ofKind.add(difference);
        }
    }

    long of(Findings.Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /** @param target empty for all */
    long in(Optional<String> target) {
        return target.map(name -> ofTarget.getOrDefault(name, 0L))
                .orElseGet(() ->
                        counts.values().stream().mapToLong(Long::longValue).sum());
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    List<Findings.Difference> named() {
        return named.values().stream().flatMap(List::stream).toList();
    }
}
