package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import java.util.List;
import java.util.stream.Stream;

/**
 * The alerts for unlogged tables. A whole table may be unlogged on purpose, whereas a partition leaves a hole in a table that has events. Pure.
 */
public final class UnloggedRules {

    private UnloggedRules() {}

    public static List<Finding> evaluate(StateSurvey state) {
        return state.publications().entrySet().stream()
                .flatMap(source -> Stream.concat(
                        finding(source.getKey(), source.getValue().unlogged(), true),
                        finding(source.getKey(), source.getValue().unlogged(), false)))
                .toList();
    }

    private static Stream<Finding> finding(String source, List<Unlogged> all, boolean ofPartitions) {
        List<Unlogged> found = all.stream()
                .filter(one -> one.ancestors().isEmpty() != ofPartitions)
                .toList();
        return found.stream()
                .limit(1)
                .map(first -> new Finding(
                        ofPartitions ? AlertCode.PARTITIONS_UNLOGGED : AlertCode.TABLES_UNLOGGED,
                        Subject.source(source),
                        "Source " + source + " gets no changes of these " + (ofPartitions ? "partitions" : "tables")
                                + ", because they are unlogged: "
                                + Words.names(found.stream()
                                        .map(one -> one.table().text())
                                        .toList())
                                + ".",
                        "Make each one whose changes you need logged, which rewrites it under a lock, and then start a backfill of its table. For the first, "
                                + first.advice() + "."));
    }
}
