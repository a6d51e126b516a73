package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.RejectedWrites;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The alerts about replica identities. All their advice is the guard's. Pure. */
public final class IdentityRules {

    /** An alert has the statements of this many tables, and then those of the next ones. */
    private static final int MAX_TABLES = 10;

    private IdentityRules() {}

    public static List<Finding> evaluate(StateSurvey state) {
        return state.publications().entrySet().stream()
                .flatMap(source -> Stream.of(
                        rejected(source.getKey(), source.getValue().identities().rejected()),
                        missing(
                                source.getKey(),
                                new TreeMap<>(source.getValue().identities().due()))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> rejected(String source, List<RejectedWrites> all) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        List<String> others = all.stream().skip(1).map(RejectedWrites::table).toList();
        String sql = all.stream()
                .filter(one -> !one.cure().isEmpty())
                .limit(MAX_TABLES)
                .flatMap(one -> one.cure().stream())
                .distinct()
                .collect(Collectors.joining("; "));
        Stream<String> advice = all.stream()
                .filter(one -> !one.advice().isEmpty())
                .min(Comparator.comparing(one -> !one.cure().isEmpty()))
                .map(one -> "About " + one.table() + ": " + one.advice() + ".")
                .stream();
        return Optional.of(new Finding(
                AlertCode.WRITES_REJECTED,
                Subject.source(source),
                all.getFirst().finding() + "."
                        + (others.isEmpty() ? "" : " It also refuses those of " + Words.names(others) + "."),
                Stream.concat(
                                Stream.of(sql)
                                        .filter(text -> !text.isEmpty())
                                        .map(text -> "As the owner, run `" + text + "`."),
                                advice)
                        .collect(Collectors.joining(" "))));
    }

    private static Optional<Finding> missing(String source, Map<String, IdentityAdvice> due) {
        if (due.isEmpty()) {
            return Optional.empty();
        }
        IdentityAdvice safe = IdentityAdvice.ofAll(due.values().stream()
                .filter(one -> one.obstacles().isEmpty())
                .limit(MAX_TABLES)
                .toList());
        List<String> fix = new ArrayList<>();
        if (!safe.statements().isEmpty()) {
            fix.add((safe.needsOwner()
                            ? "The source's role may not alter them, so their owner must run `"
                            : "Penstock keeps trying, but it waits only a moment for the lock. You can run `")
                    + safe.sql() + "`.");
        }
        due.values().stream()
                .flatMap(one -> one.obstacles().stream())
                .findFirst()
                .ifPresent(obstacle -> fix.add(obstacle + "."));
        fix.add("If you no longer need the old values, run `penstock sources replica-identity " + source
                + " --remove --table SCHEMA.TABLE`.");
        return Optional.of(new Finding(
                AlertCode.OLD_VALUES_MISSING,
                Subject.source(source),
                "Updates and deletes of these tables lack their old values, although source " + source
                        + " is to have them: " + Words.names(due.keySet()) + ".",
                String.join(" ", fix)));
    }
}
