package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings about the unlogged tables and partitions that a filter selects. {@link TableWarnings} has those that it names. Stateless. */
final class UnloggedWarnings {

    private UnloggedWarnings() {}

    /** @param filter as it was written, with the names of partitioned tables */
    static Stream<Warning> of(TableFilter filter, PublicationFacts facts) {
        return facts.unlogged().stream()
                .filter(one -> !filter.named().contains(one.table()) && one.isPartOf(filter::wants))
                .limit(FilterWarnings.MAX_WARNINGS)
                .map(one -> of(filter, one));
    }

    private static Warning of(TableFilter filter, Unlogged unlogged) {
        String name = unlogged.table().text();
        Optional<TableName> asked = unlogged.ancestors().stream()
                .filter(table -> filter.named().contains(table)
                        || filter.patterns().stream()
                                .anyMatch(pattern -> pattern.table().isPresent() && pattern.matches(table)))
                .findFirst();
        return asked.map(table -> Warning.of(new Hazard(
                                Risk.MISSED_EVENTS,
                                "the partition " + name + " of " + table.text()
                                        + " has no events, because it is unlogged",
                                String.join("; ", unlogged.cure()),
                                unlogged.obstacle(),
                                List.of())
                        .about("unlogged", name, "")))
                .orElseGet(() -> new Warning("table " + name
                        + " has no events, because it is unlogged. If you need them, " + unlogged.advice()));
    }
}
