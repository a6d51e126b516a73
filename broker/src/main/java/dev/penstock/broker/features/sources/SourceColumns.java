package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.publication.ExcludedColumns.Plan;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Excludes columns from a source, and includes them again. Thread-safe. Futures complete exceptionally with {@link Refused} only. */
public final class SourceColumns {

    private final SourceService service;
    private final ClusterSources sources;
    private final SourceSetups setups;
    private final Databases databases;
    private final DatabaseThreads threads;

    SourceColumns(
            SourceService service,
            ClusterSources sources,
            SourceSetups setups,
            Databases databases,
            DatabaseThreads threads) {
        this.service = service;
        this.sources = sources;
        this.setups = setups;
        this.databases = databases;
        this.threads = threads;
    }

    /** Completes when the source stores no further value of the columns. */
    public CompletableFuture<?> exclude(String source, TableName table, List<String> columns, boolean dryRun) {
        return exclude(source, () -> sources.named(source).config(), Map.of(table, columns), dryRun);
    }

    /** Does the same before a source is added or changed. A name that is excluded already may be that of a renamed or dropped column. */
    public CompletableFuture<?> exclude(NewSource wanted, Map<TableName, List<String>> columns, boolean dryRun) {
        List<ExcludedColumn> known = sources.definition(wanted.name()).excluded();
        Map<TableName, List<String>> further = new HashMap<>(columns);
        further.replaceAll((table, names) -> names.stream()
                .filter(name -> known.stream()
                        .noneMatch(
                                one -> one.table().equals(table) && one.column().equals(name)))
                .toList());
        further.values().removeIf(List::isEmpty);
        return further.isEmpty()
                ? CompletableFuture.completedFuture(further)
                : exclude(wanted.name(), () -> setups.configOf(wanted), further, dryRun);
    }

    private CompletableFuture<?> exclude(
            String name, Supplier<SourceConfig> source, Map<TableName, List<String>> columns, boolean dryRun) {
        return planned(() -> databases.withoutColumns(source.get(), columns)).thenCompose(plan -> {
            sources.requireStorable(name, DefinitionChange.adding(plan.added()), "exclude a column");
            return dryRun ? CompletableFuture.completedFuture(plan) : define(name, plan);
        });
    }

    /** Completes with the statements for the publication, which has to change only if it has a list of the table's columns. */
    public CompletableFuture<List<String>> include(
            String source, TableName table, List<String> columns, Optional<SourceDoctor.Account> as, boolean dryRun) {
        return planned(() -> databases.withColumns(sources.named(source).config(), table, columns))
                .thenCompose(plan -> dryRun
                        ? CompletableFuture.completedFuture(plan)
                        : service.doctor()
                                .listColumns(source, plan.publication().statements(), as)
                                .thenCompose(listed -> define(source, plan)))
                .thenApply(plan -> plan.publication().statements());
    }

    private CompletableFuture<Plan> define(String source, Plan plan) {
        return service.define(source, new DefinitionChange(plan.removed(), plan.added()))
                .thenApply(defined -> plan);
    }

    private CompletableFuture<Plan> planned(Supplier<Plan> database) {
        return threads.run(() -> {
            Plan plan = SourceAdmission.asked(database);
            if (!plan.publication().obstacles().isEmpty()) {
                throw SourceAdmission.conflict(
                        String.join("\n", plan.publication().obstacles()));
            }
            return plan;
        });
    }
}
