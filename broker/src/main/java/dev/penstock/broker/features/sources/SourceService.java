package dev.penstock.broker.features.sources;

import static dev.penstock.broker.features.sources.SourceAdmission.conflict;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.features.sources.SourceAdmission.Admitted;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.connection.ClusterPaused;
import dev.penstock.replicator.postgres.slot.Removal.Kept;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Adds, pauses and removes sources while the cluster runs. Thread-safe; works on a ready leader only, as all commands
 * do. A password is encrypted before it enters a command. Reads the store; databases are asked on threads of its own.
 * Futures complete exceptionally with {@link Refused} only.
 */
public final class SourceService implements AutoCloseable {

    /**
     * Concurrent checks of databases, each of which may wait for one that does not respond; only operators cause them.
     */
    private static final int THREADS = 2;

    /**
     * @param existed true if the source existed, and was changed
     * @param warnings what the operator may not expect
     */
    public record Added(long logIndex, boolean existed, List<String> warnings) {}

    /** @param detail what stays in the database and why, one line each */
    public record Removed(
            long logIndex,
            String slot,
            boolean slotDropped,
            String publication,
            boolean publicationDropped,
            String detail) {}

    private final ClusterSources sources;
    private final CommandExecutor commands;
    private final SourceSetups setups;
    private final Databases databases;
    private final Supplier<CompletableFuture<Void>> followed;
    /** Names of the slots of sources that are being added, each with its source: the checks see only finished ones. */
    private final Map<String, String> claimedSlots = new ConcurrentHashMap<>();

    private final DatabaseThreads threads = new DatabaseThreads("penstock-source-admin", THREADS);
    private final SourceAdmission admission;
    private final SourceDoctor doctor;
    private final OldValuesService oldValues;

    /** @param followed completes when the leader's replicators match the log */
    public SourceService(
            ClusterSources sources,
            CommandExecutor commands,
            Optional<MasterKey> masterKey,
            Databases databases,
            Supplier<CompletableFuture<Void>> followed) {
        this.sources = sources;
        this.commands = commands;
        this.setups = new SourceSetups(sources, masterKey);
        this.databases = databases;
        this.followed = followed;
        this.admission = new SourceAdmission(sources, databases);
        this.doctor = new SourceDoctor(sources, setups, databases);
        this.oldValues = new OldValuesService(sources, setups, databases, this::define);
    }

    public OldValuesService oldValues() {
        return oldValues;
    }

    public SourceColumns columns() {
        return new SourceColumns(this, sources, setups, databases, threads);
    }

    public NamedTables tables() {
        return new NamedTables(this, sources, setups, databases, commands, threads);
    }

    public SourceDoctor doctor() {
        return doctor;
    }

    /** Empty if no source of this name is read or paused. */
    public Optional<SourceConfig> configOf(String name) {
        return sources.find(name).map(ClusterSources.ConfiguredSource::config);
    }

    /** Empty unless the source was added while the cluster ran. */
    public Optional<TaggedFields> settingsOf(String name) {
        return sources.added(name).map(CaptureSettings::of);
    }

    /** Empty unless the source was added while the cluster ran. */
    public Optional<SourceSetup> setupOf(String name) {
        return sources.added(name).map(AddedSource::setup);
    }

    public ClusterSources stored() {
        return sources;
    }

    public SourceDefinition definitionOf(String name) {
        return sources.definition(name);
    }

    public List<String> configuredNames() {
        return sources.all().stream()
                .map(ClusterSources.ConfiguredSource::name)
                .filter(sources::isConfigured)
                .toList();
    }

    /** True if the source is in the nodes' configuration. */
    public boolean isConfigured(String name) {
        return sources.isConfigured(name);
    }

    /** Checks the database first: a source that cannot be read is not added. If it exists, what is not named stays. */
    public CompletableFuture<Added> add(NewSource source) {
        return threads.run(() -> keepingTables(source)).thenCompose(whole -> replace(whole, List.of()));
    }

    /** Changes what is named, and publishes the named tables. The URL may be empty. */
    public CompletableFuture<Added> update(NewSource change) {
        return threads.run(() -> {
                    admission.refuseConfigured(sources.named(change.name()).name(), "changed");
                    return keepingTables(change);
                })
                .thenCompose(whole -> replace(whole, change.tables()));
    }

    /** Only the list of a resource file takes tables from a source, because its plan shows that. Others may mean to add the tables that they name. */
    private NewSource keepingTables(NewSource given) {
        NewSource whole = setups.completed(given);
        List<String> givenUp =
                given.tables().isEmpty() || sources.added(given.name()).isEmpty()
                        ? List.of()
                        : admission.tablesGivenUp(setups.of(whole));
        if (!givenUp.isEmpty()) {
            throw conflict("the source also stores " + Words.names(givenUp)
                    + ", which these tables leave out. To add a table, run"
                    + " `penstock sources add-table`. To stop storing one, run `penstock sources forget`");
        }
        return whole;
    }

    /**
     * Adds or changes a source, with the default for what is not named.
     *
     * @param toPublish those of its tables that are added to a publication that exists without them
     */
    public CompletableFuture<Added> replace(NewSource source, List<String> toPublish) {
        return threads.run(() -> {
                    admission.refuseConfigured(source.name(), "changed");
                    AddedSource wanted = setups.of(source);
                    SourceSetup setup = wanted.setup();
                    if (!claimedSlots
                            .computeIfAbsent(setup.slot(), slot -> source.name())
                            .equals(source.name())) {
                        throw conflict("another source with a slot '" + setup.slot() + "' is being added; try again");
                    }
                    return wanted;
                })
                .thenCompose(wanted -> threads.run(() -> prepare(source, wanted, toPublish))
                        .thenCompose(checked -> put(wanted, checked))
                        .whenComplete((added, failure) ->
                                claimedSlots.remove(wanted.setup().slot(), source.name())))
                .thenCompose(this::followed);
    }

    /** Changes nothing, and so needs no feature level, if the definition is as wanted. */
    CompletableFuture<?> define(String name, DefinitionChange change) {
        SourceDefinition stored = sources.definition(name);
        return change.applyTo(stored).equals(stored)
                ? CompletableFuture.completedFuture(stored)
                : define(name, change.removed(), change.added());
    }

    /** The definition comes first, so that the source never reads with its new tables and its old definition. */
    CompletableFuture<Added> store(AddedSource wanted) {
        return define(wanted.name(), sources.changeFor(wanted))
                .thenCompose(defined -> commands.execute(
                        SourceSetups.command(wanted),
                        (index, reply) -> new Added(
                                index,
                                CommandExecutor.expect(Reply.SourcesChanged.class, reply)
                                        .existed(),
                                List.of())));
    }

    /** Changes the stored definition of a source. Completes with the command's Raft index when the source is read with the new one. */
    public CompletableFuture<Long> define(String name, SourceDefinition removed, SourceDefinition added) {
        return execute(new Command.ChangeDefinition(name, removed, added));
    }

    /** Returns the tables that the source's publication has had, as the log knows them. */
    public List<String> knownTables(String name) {
        return sources.tables(name).map(Command.SourceTables::tables).orElse(List.of());
    }

    /** Makes the checks of {@link #replace} and completes with its warnings, but changes nothing. */
    public CompletableFuture<List<String>> preview(NewSource source, List<String> toPublish) {
        return threads.run(() -> {
            AddedSource wanted = setups.of(source);
            Admitted admitted = admission.check(source, wanted);
            List<String> warnings = new ArrayList<>(admitted.published().warnings());
            List<String> givenUp = admission.tablesGivenUp(wanted);
            if (!givenUp.isEmpty()) {
                warnings.add("the source stops storing the changes of " + Words.names(givenUp)
                        + ", and cannot read them again later");
            }
            publish(wanted, admitted, toPublish, true)
                    .forEach(sql -> warnings.add(
                            "all readers of the publication get the changes of further tables, whose existing rows need a backfill: "
                                    + sql));
            return warnings;
        });
    }

    private Admitted prepare(NewSource source, AddedSource wanted, List<String> toPublish) {
        Admitted admitted = admission.check(source, wanted);
        if (toPublish.isEmpty()
                && !admitted.unpublished().isEmpty()
                && sources.find(source.name()).isEmpty()) {
            refuseUnpublished(wanted);
        }
        return publish(wanted, admitted, toPublish, false).isEmpty() ? admitted : admitted.published();
    }

    /** A new source would never get the changes of such tables. Later tables of a pattern have an alert instead. */
    private void refuseUnpublished(AddedSource wanted) {
        List<String> failures = databases.examine(sources.configOf(wanted), false).findings().stream()
                .filter(finding -> finding.check() == Check.PUBLICATION && finding.status() == Finding.Status.FAIL)
                .map(Finding::sentence)
                .toList();
        if (!failures.isEmpty()) {
            throw conflict(String.join("\n", failures));
        }
    }

    private List<String> publish(AddedSource source, Admitted admitted, List<String> tables, boolean rollsBack) {
        return tables.isEmpty() || admitted.unpublished().isEmpty()
                ? List.of()
                : doctor.publish(sources.configOf(source), tables, Optional.empty(), rollsBack);
    }

    /** The intent makes an adopted slot the source's own, for every later leader too. */
    private CompletableFuture<Added> put(AddedSource wanted, Admitted checked) {
        SourceSetup setup = wanted.setup();
        CompletableFuture<Added> stored =
                store(wanted).thenApply(added -> new Added(added.logIndex(), added.existed(), checked.warnings()));
        if (checked.adoption().isEmpty()) {
            return stored;
        }
        Command intent = new Command.SourceIntent(wanted.name(), setup.database(), setup.slot(), setup.publication());
        // With the intent alone, the source would take a reader with a similar name for its predecessor.
        BooleanSupplier isUnclaimed = () -> sources.takeover().claim(wanted.name()) == SlotClaim.NONE;
        return stored.thenCompose(added ->
                        claimIf(wanted.name(), SlotClaim.GRANTED, isUnclaimed).thenApply(claimed -> added))
                .thenCompose(added -> commands.execute(intent, (index, reply) -> {
                    CommandExecutor.expect(Reply.SourceOpened.class, reply);
                    return new Added(index, added.existed(), added.warnings());
                }));
    }

    /** Completes with the command's Raft index, once the source is no longer read, or is read again. */
    public CompletableFuture<Long> pause(String name, boolean paused) {
        return threads.run(() -> {
                    if (!paused && sources.takeover().paused()) {
                        throw conflict(ClusterPaused.MESSAGE);
                    }
                    return sources.named(name);
                })
                .thenCompose(source -> execute(new Command.PauseSource(name, paused)));
    }

    /** Ends the pause of a restored cluster. Completes with false if there was none. */
    public CompletableFuture<Boolean> resumeCluster() {
        return threads.run(() -> sources.takeover().paused())
                .thenCompose(paused -> paused
                        ? execute(new HistoryCommand.PauseCluster(false)).thenApply(index -> true)
                        : CompletableFuture.completedFuture(false));
    }

    /** Gives the source a slot that another cluster has used. Changes nothing if the slot is its own already. */
    public CompletableFuture<?> takeSlot(String name) {
        return claimIf(
                name,
                SlotClaim.GRANTED,
                () -> !sources.ownsSlot(sources.named(name).name())
                        || sources.takeover().claim(name) != SlotClaim.NONE);
    }

    /** Does the same for each source that has read nothing yet, unless it has seen another cluster at its slot. */
    public CompletableFuture<?> takeSlotsOfNewSources() {
        return threads.run(() -> sources.all().stream()
                        .filter(source -> source.bound().equals(Lsn.ZERO))
                        .map(ClusterSources.ConfiguredSource::name)
                        .filter(name -> sources.takeover().claim(name) != SlotClaim.CONTESTED)
                        .map(this::takeSlot)
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(CompletableFuture::allOf);
    }

    /**
     * Adds a source for a node that starts. That is no operator's decision to adopt a used slot, because a cluster that has lost its data
     * starts with the same file.
     */
    public CompletableFuture<Added> addUnattended(NewSource source, List<String> toPublish) {
        return claimIf(source.name(), SlotClaim.UNCHECKED, () -> !sources.ownsSlot(source.name()))
                .thenCompose(claimed -> replace(source, toPublish));
    }

    private CompletableFuture<?> claimIf(String name, SlotClaim claim, BooleanSupplier needed) {
        return threads.run(needed::getAsBoolean)
                .thenCompose(isNeeded -> isNeeded
                        ? commands.execute(
                                new HistoryCommand.ClaimSlot(name, claim),
                                (index, reply) -> CommandExecutor.expect(Reply.Done.class, reply))
                        : CompletableFuture.completedFuture(new Reply.Done()));
    }

    /**
     * The stream stays, and can be read.
     *
     * @param drop takes slot and publication out of the database too, unless somebody else may use them; if that fails
     *     the source stays, paused
     */
    public CompletableFuture<Removed> remove(String name, boolean drop) {
        return threads.run(() -> {
                    admission.refuseConfigured(name, "removed");
                    return sources.named(name).config();
                })
                .thenCompose(source -> (drop ? dropped(source) : threads.run(() -> left(source)))
                        .thenCompose(kept -> execute(new Command.RemoveSource(name))
                                .thenApply(index -> removed(index, source, kept))));
    }

    /** Pauses the source first: a reader without its slot would record a gap. */
    private CompletableFuture<Kept> dropped(SourceConfig source) {
        return execute(new Command.PauseSource(source.name(), true))
                .thenCompose(paused -> threads.run(() -> {
                    OtherSources others = new OtherSources(source, sources, databases);
                    Kept kept = new Kept(whyNotOwnSlot(source, others), others.usingPublication());
                    try {
                        return databases.drop(source, kept, others.unrelatedSlots());
                    } catch (NotAccepted e) {
                        throw conflict(e.getMessage()
                                + "; the source is paused, and was not removed: fix this and repeat, or"
                                + " remove the source without dropping anything");
                    }
                }));
    }

    private Kept left(SourceConfig source) {
        String notAsked = "dropping it was not asked for";
        String slot = whyNotOwnSlot(source, new OtherSources(source, sources, databases))
                .orElse(notAsked + ". It keeps WAL: add the source again and it goes on from there, or run SELECT"
                        + " pg_drop_replication_slot('" + source.slot() + "')");
        return new Kept(Optional.of(slot), Optional.of(notAsked));
    }

    private Optional<String> whyNotOwnSlot(SourceConfig source, OtherSources others) {
        if (Set.of(SlotClaim.UNCHECKED, SlotClaim.CONTESTED)
                .contains(sources.takeover().claim(source.name()))) {
            return Optional.of(
                    "it may belong to another cluster. If nobody needs it, run SELECT pg_drop_replication_slot('"
                            + source.slot() + "')");
        }
        return others.usingSlot()
                .or(() -> sources.ownsSlot(source.name())
                        ? Optional.empty()
                        : Optional.of("this source has neither created nor adopted a slot. If it exists and nobody"
                                + " needs it, run SELECT pg_drop_replication_slot('" + source.slot() + "')"));
    }

    private static Removed removed(long logIndex, SourceConfig source, Kept kept) {
        List<String> lines = new ArrayList<>();
        kept.slot().ifPresent(why -> lines.add("slot '" + source.slot() + "' stays, because " + why));
        kept.publication()
                .ifPresent(why -> lines.add("publication '" + source.publication() + "' stays, because " + why));
        return new Removed(
                logIndex,
                source.slot(),
                kept.slot().isEmpty(),
                source.publication(),
                kept.publication().isEmpty(),
                String.join("\n", lines));
    }

    CompletableFuture<Long> execute(Command command) {
        return commands.execute(command, (index, reply) -> {
                    CommandExecutor.expect(Reply.SourcesChanged.class, reply);
                    return index;
                })
                .thenCompose(this::followed);
    }

    <T> CompletableFuture<T> followed(T response) {
        return followed.get().thenApply(done -> response);
    }

    @Override
    public void close() {
        threads.close();
        doctor.close();
        oldValues.close();
    }
}
