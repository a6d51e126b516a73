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
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.StoredTables;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks and changes the databases of sources. Blocks. */
public interface Databases {

    SourcePreflight.Result check(SourceConfig source);

    /** See {@link StoredTables#of}. Throws as {@link #tables} does. */
    Set<String> storedTables(SourceConfig source);

    /** See {@link StoredTables#published}. Throws as {@link #tables} does. */
    CatalogView published(SourceConfig source);

    /** See {@link StoredTables#refusal}. Throws as {@link #tables} does. */
    Optional<String> refusalOfTables(SourceConfig source);

    /** @param dryRun true to send a test message through the WAL as well */
    Report examine(SourceConfig source, boolean dryRun);

    FixResult apply(SourceConfig as, List<String> statements);

    /** Throws {@link dev.penstock.replicator.flow.NotAccepted} if the database cannot be asked. */
    TableList tables(SourceConfig source);

    /** Returns the columns of each published table, and throws as {@link #tables} does. */
    Map<String, List<ColumnFinder.Column>> columns(SourceConfig source);

    /** Returns what gives tables their old values, and throws as {@link #tables} does. */
    IdentityChange fullIdentity(SourceConfig source, List<String> tables);

    /** Returns what takes them away, apart from those of the remaining names and patterns. Throws as {@link #tables} does. */
    IdentityChange defaultIdentity(SourceConfig source, List<String> tables, List<String> remaining);

    /** Sets or takes back REPLICA IDENTITY FULL as the definition and the guard say. Throws as {@link #tables} does. */
    FixResult keepIdentities(SourceConfig source, List<String> tables);

    /** Throws as {@link #tables} does. */
    ExcludedColumns.Plan withoutColumns(SourceConfig source, Map<TableName, List<String>> columns);

    /** Throws as {@link #tables} does. */
    ExcludedColumns.Plan withColumns(SourceConfig source, TableName table, List<String> columns);

    /** Returns what backfills of these tables would read, and throws as {@link #tables} does. */
    List<BackfillTarget> backfillTargets(SourceConfig source, List<TableName> tables);

    /** Empty if the source's server cannot be asked. */
    Optional<ServerIdentity> identify(SourceConfig source);

    /**
     * Drops slot and publication as {@link Removal#drop} does. Throws {@link dev.penstock.replicator.flow.NotAccepted}
     * if that fails.
     */
    Removal.Kept drop(SourceConfig source, Removal.Kept kept, List<String> unrelatedSlots);

    /** See {@link ColumnList#listing}. Throws as {@link #tables} does. */
    Optional<ColumnList.Listing> listing(SourceConfig source);
}
