package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.expressions.lineage.DocumentNames;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.postgres.connection.ClusterPaused;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.Takeover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sources of the cluster, as applied on this node: first that of the nodes' configuration, then those that were added.
 * Thread-safe; reads the store.
 */
public final class ClusterSources implements FeatureSupport {

    /**
     * @param revision Raft index of an operator's last change; 0 for the source of the configuration
     * @param bound LSN up to which the log has its changes
     */
    public record ConfiguredSource(
            SourceConfig config, SourceDefinition definition, long revision, boolean paused, Lsn bound) {

        public String name() {
            return config.name();
        }

        /** True if both are read with the same settings. */
        public boolean isAs(ConfiguredSource other) {
            return revision == other.revision
                    && paused == other.paused
                    && definition.addedTables().equals(other.definition.addedTables())
                    && definition.excluded().equals(other.definition.excluded())
                    && config.options().equals(other.config.options());
        }
    }

    /** A revision that no source has otherwise, so that each gets new connections when the cluster is resumed. */
    private static final long IN_PAUSED_CLUSTER = -1;

    private final List<SourceConfig> configured;
    private final AppliedState state;
    private final Function<AddedSource, SourceConfig> configOf;

    /** @param configOf returns the configuration of an added source on this node */
    public ClusterSources(
            List<SourceConfig> configured, AppliedState state, Function<AddedSource, SourceConfig> configOf) {
        this.configured = List.copyOf(configured);
        this.state = state;
        this.configOf = configOf;
    }

    public List<ConfiguredSource> all() {
        try (MachineView view = state.openView()) {
            Set<String> paused = view.pausedSources();
            List<ConfiguredSource> all = new ArrayList<>();
            List<AddedSource> addedSources = view.addedSources();
            for (SourceConfig source : configured) {
                // The slot of an added source is unused while that one is paused, but it is not free.
                boolean taken = addedSources.stream()
                        .anyMatch(added -> added.setup().slot().equals(source.slot()));
                all.add(wanted(completed(source, view).withAdoption(source.adoptsSlot() && !taken), 0, paused, view));
            }
            for (AddedSource added : addedSources) {
                if (!isConfigured(added.name())) {
                    all.add(wanted(configOf.apply(added), added.revision(), paused, view));
                }
            }
            return all;
        }
    }

    /** Gives a new source of the configuration the settings that the configuration leaves out. */
    private SourceConfig completed(SourceConfig source, MachineView view) {
        boolean isNew = Feature.WHOLE_ROWS.isIn(state.formedAtLevel())
                || view.source(source.name())
                        .map(known -> view.largeValues(known.streamId()).hasNewDefaults())
                        .orElseGet(() -> Feature.WHOLE_ROWS.isIn(view.featureLevel()));
        return isNew
                ? source.withOptions(
                        CaptureSettings.OF_NEW_SOURCE.changedBy(source.options().withoutNulls()))
                : source;
    }

    /** Sources that are not paused. */
    public List<SourceConfig> toRead() {
        return all().stream()
                .filter(source -> !source.paused())
                .map(ConfiguredSource::config)
                .toList();
    }

    private ConfiguredSource wanted(SourceConfig named, long revision, Set<String> paused, MachineView view) {
        SourceDefinition definition = definition(named.name(), view);
        SourceConfig source = capturing(named, DefinitionChange.NONE);
        Lsn bound = view.source(source.name()).map(SourceState::bound).orElse(Lsn.ZERO);
        if (view.takeover().paused()) {
            SourceConfig offline = source.withAccount(source.jdbcUrl(), source.user(), () -> {
                throw new ClusterPaused();
            });
            return new ConfiguredSource(offline, definition, IN_PAUSED_CLUSTER, true, bound);
        }
        return new ConfiguredSource(source, definition, revision, paused.contains(source.name()), bound);
    }

    /** The source of a new cluster is new, although it was opened before the cluster had raised its level. */
    private SourceDefinition definition(String source, MachineView view) {
        SourceDefinition stored = view.definition(source);
        return Feature.SOURCE_DEFINITIONS.isIn(state.formedAtLevel())
                ? stored.minus(SourceDefinition.OF_OLD_SOURCE)
                : stored;
    }

    /** Returns the source with the filter that follows from its stored definition, after a change that is planned. */
    SourceConfig capturing(SourceConfig source, DefinitionChange planned) {
        AtomicReference<@Nullable Capture> last = new AtomicReference<>();
        return source.withCapture(() -> {
            try (MachineView view = state.openView()) {
                SourceDefinition definition = planned.applyTo(definition(source.name(), view));
                StreamTables versions = view.source(source.name())
                        .map(known -> view.tables(known.streamId()))
                        .orElse(StreamTables.EMPTY);
                boolean keepsPrimaryKeys = !Feature.ROW_IDENTITIES.isIn(view.featureLevel());
                Capture known = last.get();
                if (known == null
                        || known.revision != versions.revision()
                        || known.filter.keepsPrimaryKeys() != keepsPrimaryKeys
                        || !known.filter.definition().equals(definition)) {
                    known = new Capture(
                            versions.revision(),
                            new CaptureFilter(source.tables(), definition, versions, keepsPrimaryKeys));
                    last.set(known);
                }
                return known.filter;
            }
        });
    }

    /** @param revision of the table versions */
    private record Capture(long revision, CaptureFilter filter) {}

    public Optional<ConfiguredSource> find(String name) {
        return all().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** Returns whether a source of this name is configured or added, paused or not. */
    public boolean has(String name) {
        return find(name).isPresent();
    }

    Optional<AddedSource> added(String name) {
        try (MachineView view = state.openView()) {
            return view.addedSources().stream()
                    .filter(added -> added.name().equals(name) && !isConfigured(name))
                    .findFirst();
        }
    }

    /** Refused if there is no such source. */
    ConfiguredSource named(String name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    static Refused unknown(String name) {
        return new Refused(ErrorCode.UNKNOWN_STREAM, "expected a source that is read, but there is no '" + name + "'");
    }

    /** Tables that its publication has or had, as the log knows them; empty if the source was never reached. */
    Optional<Command.SourceTables> tables(String name) {
        try (MachineView view = state.openView()) {
            return view.source(name)
                    .map(SourceState::streamId)
                    .map(stream -> new Command.SourceTables(stream, view.publishedTables(stream)));
        }
    }

    /** True if the log has the source's intent, from which on the slot of its name is its own. */
    boolean ownsSlot(String name) {
        return reached(name).isPresent();
    }

    Optional<SourceState> reached(String name) {
        try (MachineView view = state.openView()) {
            return view.source(name);
        }
    }

    /** True if the source is in the nodes' configuration. */
    public boolean isConfigured(String name) {
        return configured.stream().anyMatch(source -> source.name().equals(name));
    }

    /** Returns whether it is one of the {@link OldSources}. */
    boolean isOld(String name) {
        try (MachineView view = state.openView()) {
            return view.source(name)
                    .filter(known -> OldSources.has(state, view, known.streamId()))
                    .isPresent();
        }
    }

    Takeover takeover() {
        return state.takeover();
    }

    @Override
    public int featureLevel() {
        return state.featureLevel();
    }

    SourceConfig configOf(AddedSource added) {
        return capturing(configOf.apply(added), changeFor(added));
    }

    SourceDefinition definition(String source) {
        try (MachineView view = state.openView()) {
            return definition(source, view);
        }
    }

    /** Returns whether a source of this name stores its whole publication, whichever tables it names. */
    boolean takesAllTables(String source) {
        return !Feature.SOURCE_DEFINITIONS.isIn(Math.max(featureLevel(), state.formedAtLevel()))
                || DefinitionChange.takesAll(definition(source));
    }

    /** Refuses a change that the cluster cannot store yet, as the command would. A check proposes no command. */
    void requireStorable(String source, DefinitionChange change, String what) {
        SourceDefinition stored = definition(source);
        if (!supports(Feature.SOURCE_DEFINITIONS) && !change.applyTo(stored).equals(stored)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "the cluster can " + what
                            + " only when its upgrade is finished; run `penstock cluster finalize-upgrade`");
        }
    }

    /** Returns the change of its definition that goes with storing this source. */
    DefinitionChange changeFor(AddedSource wanted) {
        String name = wanted.name();
        return DefinitionChange.ofTables(
                definition(name),
                added(name).map(stored -> stored.setup().tables()),
                wanted.setup().tables(),
                topmostTables(name));
    }

    /** Returns the tables that a source has stored. The root of partitions stands for them, because it also means later ones. */
    public List<String> topmostTables(String source) {
        try (MachineView view = state.openView()) {
            return view.source(source).stream()
                    .flatMap(known -> StoredPublication.newest(view.tables(known.streamId())).stream())
                    .filter(table -> table.isPublished() && !table.isDerived())
                    .map(table -> table.has(TableTrait.WHOLE_ROOT)
                            ? table.ancestors().getLast().name()
                            : table.name())
                    .map(TableName::text)
                    .distinct()
                    .toList();
        }
    }

    List<DocumentDefinition> documents(String source) {
        try (MachineView view = state.openView()) {
            return view.source(source).stream()
                    .flatMap(known -> view.documents(known.streamId()).stream())
                    .map(one -> DocumentNames.today(one.definition(), view.tables(one.streamId())))
                    .toList();
        }
    }
}
