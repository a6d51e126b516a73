package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import dev.penstock.replicator.postgres.inspection.ColumnFinder;
import dev.penstock.replicator.postgres.inspection.TableList;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.replicator.postgres.publication.ExcludedColumns;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.replicator.postgres.publication.TableAlteration;
import dev.penstock.replicator.postgres.slot.Removal;
import dev.penstock.replicator.render.JsonForm;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Databases in memory that are as a test wants them. */
public final class FakeDatabases implements Databases {

    public volatile List<SetupProblem> problems = List.of();
    public volatile List<String> withoutTls = List.of();
    public volatile List<String> losingPartitions = List.of();
    public volatile boolean ownsPublication = true;

    /** Slots that exist on every server. */
    public final Set<String> slots = ConcurrentHashMap.newKeySet();

    /** Servers by name of the source; that of any other source does not respond. */
    public final Map<String, ServerIdentity> servers = new ConcurrentHashMap<>();

    /** Slots that were dropped. */
    public final Queue<String> dropped = new ConcurrentLinkedQueue<>();

    @Override
    public SourcePreflight.Result check(SourceConfig source) {
        return new SourcePreflight.Result(
                problems, slots.contains(source.slot()), List.of(), List.of(), withoutTls, losingPartitions);
    }

    @Override
    public Set<String> storedTables(SourceConfig source) {
        return Set.of();
    }

    @Override
    public CatalogView published(SourceConfig source) {
        return new CatalogView(Snapshot.parse("1:1:"), Lsn.ZERO, 0, 1, Map.of(), Map.of(), Map.of());
    }

    @Override
    public Optional<String> refusalOfTables(SourceConfig source) {
        return Optional.empty();
    }

    @Override
    public Report examine(SourceConfig source, boolean dryRun) {
        return new Report("PostgreSQL 18.1", Optional.empty(), false, List.of());
    }

    @Override
    public FixResult apply(SourceConfig as, List<String> statements) {
        return new FixResult(statements, List.of());
    }

    @Override
    public TableList tables(SourceConfig source) {
        return new TableList(source.publication(), true, false, List.of());
    }

    @Override
    public Optional<ServerIdentity> identify(SourceConfig source) {
        return Optional.ofNullable(servers.get(source.name()));
    }

    @Override
    public Removal.Kept drop(SourceConfig source, Removal.Kept kept, List<String> unrelatedSlots) {
        if (kept.slot().isEmpty()) {
            dropped.add(source.slot());
        }
        return ownsPublication
                ? kept
                : new Removal.Kept(kept.slot(), Optional.of("run DROP PUBLICATION \"" + source.publication() + "\""));
    }

    @Override
    public IdentityChange fullIdentity(SourceConfig source, List<String> tables) {
        return IdentityChange.NONE;
    }

    @Override
    public IdentityChange defaultIdentity(SourceConfig source, List<String> tables, List<String> remaining) {
        return IdentityChange.NONE;
    }

    @Override
    public FixResult keepIdentities(SourceConfig source, List<String> tables) {
        return FixResult.NONE;
    }

    @Override
    public ExcludedColumns.Plan withoutColumns(SourceConfig source, Map<TableName, List<String>> columns) {
        return new ExcludedColumns.Plan(
                new TableAlteration(List.of(), List.of()), SourceDefinition.EMPTY, SourceDefinition.EMPTY);
    }

    @Override
    public ExcludedColumns.Plan withColumns(SourceConfig source, TableName table, List<String> columns) {
        return withoutColumns(source, Map.of());
    }

    @Override
    public List<BackfillTarget> backfillTargets(SourceConfig source, List<TableName> tables) {
        return tables.stream().map(BackfillTarget::of).toList();
    }

    @Override
    public Map<String, List<ColumnFinder.Column>> columns(SourceConfig source) {
        return Map.of(
                "public.orders",
                List.of(new ColumnFinder.Column("id", false, new JsonForm.BuiltIn("int4", JsonForm.Scalar.NUMBER))));
    }

    @Override
    public Optional<ColumnList.Listing> listing(SourceConfig source) {
        return Optional.empty();
    }

    /** Returns the service of the sources in these databases, beside the configured 'main'. */
    public SourceService service(LocalLog stored, Optional<MasterKey> masterKey) {
        ClusterSources sources = new ClusterSources(
                List.of(source("main", "penstock_main")),
                stored,
                added -> source(added.name(), added.setup().slot())
                        .withAccount("jdbc:" + added.setup().url(), "", () -> "")
                        .withOptions(SettingValues.stored(CaptureSettings.ALL, CaptureSettings.of(added))));
        return new SourceService(
                sources,
                new CommandExecutor(stored, stored),
                masterKey,
                this,
                () -> CompletableFuture.completedFuture(null));
    }

    private static SourceConfig source(String name, String slot) {
        return new SourceConfig(
                name,
                "",
                "",
                () -> "",
                slot,
                "penstock",
                List.of(),
                "c",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);
    }
}
