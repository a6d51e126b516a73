package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which tables a pass reads, and what it may do about surplus rows. Pure. */
record Scope(CopyStatus copy, VerificationField.Request request, boolean isFirstPass) {
    /**
     * The tables that share a target.
     *
     * @param target is empty for all tables of a sink whose targets depend on the rows
     * @param answers the ids of the tables whose states the result decides
     * @param searches whether the target is searched for surplus rows
     */
    record Unit(
            Optional<String> target,
            List<TableVersion> tables,
            Set<Integer> answers,
            boolean searches,
            boolean deletes) {}

    boolean isAsked(int tableId) {
        return request.isWhole() || request.tables().contains(tableId);
    }

    TableState state(int tableId) {
        return Objects.requireNonNull(copy.record().tables().get(tableId));
    }

    boolean isMirrored() {
        return request.repair() && isFirstPass && copy.plan().traits().isMirror();
    }

    /**
     * @param mayHaveSurplus false for an archive
     */
    List<Unit> units(
            List<TableVersion> tables, Function<TableVersion, Optional<String>> homeOf, boolean mayHaveSurplus) {
        Map<TableVersion, Optional<String>> homes = new LinkedHashMap<>();
        Stream.concat(tables.stream(), former()).forEach(table -> homes.computeIfAbsent(table, homeOf));
        boolean dependsOnRows = homes.containsValue(Optional.<String>empty());
        Set<TableVersion> present = Set.copyOf(tables);
        List<Unit> units = new ArrayList<>();
        homes.keySet().stream()
                .collect(Collectors.groupingBy(
                        table -> dependsOnRows ? Optional.<String>empty() : homes.get(table),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((target, all) -> {
                    List<TableVersion> asked = all.stream()
                            .filter(table -> isAsked(table.tableId()))
                            .toList();
                    // Rows without a key are compared by counting them.
                    boolean searches = asked.stream()
                            .anyMatch(table -> table.key().isEmpty()
                                    || (mayHaveSurplus
                                            && (request.isWhole()
                                                    || state(table.tableId()).surplus() != SourceTables.Surplus.NONE)));
                    boolean deletes = mayHaveSurplus
                            && (request.isWhole()
                                    || (asked.stream().allMatch(table -> copy.ownsSurplus(state(table.tableId())))
                                            && all.stream()
                                                    .noneMatch(table -> copy.keepsRows(state(table.tableId())))));
                    if (!asked.isEmpty()) {
                        units.add(new Unit(
                                target,
                                (searches ? all : asked)
                                        .stream().filter(present::contains).toList(),
                                asked.stream().map(TableVersion::tableId).collect(Collectors.toSet()),
                                searches,
                                deletes));
                    }
                });
        return units;
    }

    private Stream<TableVersion> former() {
        return copy.record().tables().values().stream()
                .flatMap(state -> state.former().stream())
                .flatMap(number -> copy.plan().versions().version(number).stream());
    }
}
