package dev.penstock.broker.features.defaults;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.features.defaults.FormerDefault.Advice;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.Choice;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.broker.features.sources.OldSources;
import dev.penstock.broker.features.sources.ReaderAdmission;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the resources that run on {@link FormerDefaults}. It reads only the store. Thread-safe. */
public record LeftoverSearch(AppliedState state, ClusterSources sources, ReaderAdmission admission, SinkService sinks) {

    /** What the list may ask about a group, a queue, a webhook or a sink. */
    record StoredConsumer(LeftoverSearch cluster, MachineView view, GroupState group, ConsumerKind kind) {

        GroupConfig config() {
            return group.config();
        }

        Advice update(String cure, String keep) {
            return Advice.toRun("penstock groups update " + group.name(), cure, keep);
        }

        boolean isOpen(Choice choice) {
            return choice.isOpenIn(config()) && OldSources.has(cluster.state, view, group.streamId());
        }

        Optional<String> obstacleToOrder() {
            return OrderSwitch.obstacle(view, group.name());
        }

        /** Returns the actions that a new consumer would get in place of none. */
        List<String> impliedActions() {
            return config().filter().actions().isEmpty()
                    ? cluster.admission
                            .withActions(config(), Optional.empty())
                            .filter()
                            .actions()
                    : List.of();
        }

        boolean keepsRows() {
            return cluster.sinks.keepsRows(config());
        }

        List<String> tablesOfSource() {
            return view.stream(group.streamId())
                    .map(stream -> cluster.sources.topmostTables(stream.name()))
                    .orElse(List.of());
        }
    }

    /** @param named the settings that its user has given a value */
    record StoredSource(String name, boolean isConfigured, Predicate<Setting<?>> named) {

        Optional<Advice> unlessNamed(Setting<?> setting, String cure, String keep) {
            String option = "--" + setting.name().replace('_', '-') + "=";
            Advice advice = isConfigured
                    ? new Advice(inConfiguration(setting, cure), inConfiguration(setting, keep))
                    : Advice.toRun("penstock sources update " + name, option + cure, option + keep);
            return advice.when(!named.test(setting));
        }

        private static String inConfiguration(Setting<?> setting, String value) {
            return "set source." + setting.name() + " to " + value
                    + " in the penstock.yaml of each node, and restart them one by one";
        }
    }

    /** Returns none until the upgrade is finalized, because no choice can be stored before, and a rolling upgrade waits for a cluster that is well. */
    public List<Leftover> in(MachineView view) {
        return view.supports(Feature.CHOSEN_DEFAULTS)
                ? Stream.concat(
                                view.sources().stream()
                                        .filter(source -> OldSources.has(state, view, source.streamId()))
                                        .flatMap(source ->
                                                Stream.concat(ofSource(view, source.name()), ofTimers(view, source))),
                                view.groups().stream().flatMap(group -> ofConsumer(view, group)))
                        .toList()
                : List.of();
    }

    public List<Leftover> all() {
        try (MachineView view = state.openView()) {
            return in(view);
        }
    }

    private Stream<Leftover> ofSource(MachineView view, String name) {
        Optional<StoredSource> stored = sources.isConfigured(name)
                ? sources.find(name)
                        .map(found -> new StoredSource(
                                name,
                                true,
                                setting -> found.config().options().get(setting).isPresent()))
                : view.addedSources().stream()
                        .filter(added -> added.name().equals(name))
                        .findFirst()
                        .map(added -> new StoredSource(
                                name,
                                false,
                                setting -> CaptureSettings.of(added).has(setting.tag())));
        return stored.stream()
                .flatMap(source ->
                        FormerDefaults.OF_SOURCES.stream().flatMap(former -> former.in(Kind.SOURCE, name, source)));
    }

    private static Stream<Leftover> ofTimers(MachineView view, SourceState source) {
        return view.documents(source.streamId()).stream()
                .map(DocumentState::definition)
                .filter(DocumentDefinition::isTimer)
                .flatMap(timer -> FormerDefaults.OF_TIMERS.stream()
                        .flatMap(former -> former.in(Kind.TIMER, timer.name(), timer)));
    }

    private Stream<Leftover> ofConsumer(MachineView view, GroupState group) {
        StoredConsumer consumer = new StoredConsumer(this, view, group, ConsumerKind.of(view, group));
        return Kind.of(consumer.kind).stream()
                .flatMap(kind -> FormerDefaults.OF_CONSUMERS.stream()
                        .flatMap(former -> former.in(kind, group.name(), consumer)));
    }
}
