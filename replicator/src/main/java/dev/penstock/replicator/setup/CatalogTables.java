package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.inspection.CatalogTableFinder;
import dev.penstock.replicator.postgres.inspection.TableList;
import dev.penstock.replicator.postgres.inspection.TableListFinder;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.replicator.postgres.publication.ExcludedColumns;
import dev.penstock.replicator.postgres.publication.FullIdentity;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.replicator.postgres.rows.BackfillTargets;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tables in the catalog of a source's database. Stateless. */
public final class CatalogTables {
    private CatalogTables() {}

    /**
     * Lists all tables. Blocks.
     *
     * @throws NotAccepted with the reason, if the database cannot be asked
     */
    public static TableList all(SourceConfig config) {
        try {
            return TableListFinder.find(Replicator.settings(config, 0));
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** Reads what the publication lists; empty if it does not exist, or the database cannot be asked. Blocks. */
    public static Optional<Publication> publication(SourceConfig config) {
        try {
            return TableListFinder.publication(Replicator.settings(config, 0));
        } catch (SourceFault unreachable) {
            return Optional.empty();
        }
    }

    /**
     * See {@link CatalogTableFinder#find}. Blocks.
     *
     * @throws NotAccepted with the reason, if the database cannot be asked
     */
    public static List<CatalogTable> named(SourceConfig config, String schema, String table) {
        try {
            return CatalogTableFinder.find(Replicator.settings(config, 0), schema, table);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link FullIdentity#toFull}. Throws as {@link #all} does. */
    public static IdentityChange fullIdentity(SourceConfig config, List<String> tables) {
        try (FullIdentity identity = new FullIdentity(Replicator.settings(config, 0))) {
            return identity.toFull(tables);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link FullIdentity#toDefault}. Throws as {@link #all} does. */
    public static IdentityChange defaultIdentity(SourceConfig config, List<String> tables, List<String> remaining) {
        try (FullIdentity identity = new FullIdentity(Replicator.settings(config, 0))) {
            return identity.toDefault(tables, remaining);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link FullIdentity#keep}. A table that fails does not hold back the others. Throws as {@link #all} does. */
    public static FixResult keepIdentities(SourceConfig config, List<String> tables) {
        List<String> applied = new ArrayList<>();
        List<FixResult.Refused> refused = new ArrayList<>();
        try (FullIdentity identity = new FullIdentity(Replicator.settings(config, 0))) {
            for (String table : tables) {
                try {
                    identity.keep(TableName.parse(table)).ifPresent(applied::add);
                } catch (SourceFault fault) {
                    refused.add(new FixResult.Refused(
                            table, SqlFaults.isLocked(fault.getCause()) ? "it is in use" : fault.code()));
                }
            }
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
        return new FixResult(applied, refused);
    }

    /** See {@link ExcludedColumns#exclude}. Throws as {@link #all} does. */
    public static ExcludedColumns.Plan withoutColumns(SourceConfig config, Map<TableName, List<String>> columns) {
        try {
            return ExcludedColumns.exclude(Replicator.settings(config, 0), columns);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link ExcludedColumns#include}. Throws as {@link #all} does. */
    public static ExcludedColumns.Plan withColumns(SourceConfig config, TableName table, List<String> columns) {
        try {
            return ExcludedColumns.include(Replicator.settings(config, 0), table, columns);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link BackfillTargets#find}. Throws as {@link #all} does. */
    public static List<BackfillTarget> backfillTargets(SourceConfig config, List<TableName> tables) {
        try {
            return BackfillTargets.find(Replicator.settings(config, 0), tables);
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** See {@link ColumnList#listing}. Throws as {@link #all} does. */
    public static Optional<ColumnList.Listing> listing(SourceConfig source) {
        try {
            return ColumnList.listing(Replicator.settings(source, 0));
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }
}
