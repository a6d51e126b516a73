package dev.penstock.broker.features.sources;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import dev.penstock.replicator.postgres.inspection.ColumnFinder;
import dev.penstock.replicator.postgres.inspection.TableList;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.replicator.postgres.publication.ExcludedColumns;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.replicator.postgres.slot.Removal;
import dev.penstock.replicator.setup.CatalogTables;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.replicator.setup.PublishedColumns;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.SourceRemoval;
import dev.penstock.replicator.setup.StoredTables;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks and changes the databases of sources. Stateless. */
public final class PostgresDatabases implements Databases {

    @Override
    public SourcePreflight.Result check(SourceConfig source) {
        return SourcePreflight.examine(source);
    }

    @Override
    public Set<String> storedTables(SourceConfig source) {
        return StoredTables.of(source);
    }

    @Override
    public CatalogView published(SourceConfig source) {
        return StoredTables.published(source);
    }

    @Override
    public Optional<String> refusalOfTables(SourceConfig source) {
        return StoredTables.refusal(source);
    }

    @Override
    public Report examine(SourceConfig source, boolean dryRun) {
        return dryRun ? Doctor.examine(source) : Doctor.examineWithoutDryRun(source);
    }

    @Override
    public FixResult apply(SourceConfig as, List<String> statements) {
        return Doctor.apply(as, statements);
    }

    @Override
    public TableList tables(SourceConfig source) {
        return CatalogTables.all(source);
    }

    @Override
    public Optional<ServerIdentity> identify(SourceConfig source) {
        return SourceRemoval.identify(source);
    }

    @Override
    public Removal.Kept drop(SourceConfig source, Removal.Kept kept, List<String> unrelatedSlots) {
        return SourceRemoval.drop(source, kept, unrelatedSlots);
    }

    @Override
    public IdentityChange fullIdentity(SourceConfig source, List<String> tables) {
        return CatalogTables.fullIdentity(source, tables);
    }

    @Override
    public IdentityChange defaultIdentity(SourceConfig source, List<String> tables, List<String> remaining) {
        return CatalogTables.defaultIdentity(source, tables, remaining);
    }

    @Override
    public FixResult keepIdentities(SourceConfig source, List<String> tables) {
        return CatalogTables.keepIdentities(source, tables);
    }

    @Override
    public ExcludedColumns.Plan withoutColumns(SourceConfig source, Map<TableName, List<String>> columns) {
        return CatalogTables.withoutColumns(source, columns);
    }

    @Override
    public ExcludedColumns.Plan withColumns(SourceConfig source, TableName table, List<String> columns) {
        return CatalogTables.withColumns(source, table, columns);
    }

    @Override
    public List<BackfillTarget> backfillTargets(SourceConfig source, List<TableName> tables) {
        return CatalogTables.backfillTargets(source, tables);
    }

    @Override
    public Map<String, List<ColumnFinder.Column>> columns(SourceConfig source) {
        return PublishedColumns.of(source);
    }

    @Override
    public Optional<ColumnList.Listing> listing(SourceConfig source) {
        return CatalogTables.listing(source);
    }
}
