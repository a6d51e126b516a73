package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.AcceptedCauses;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Decides with which actions a consumer is stored, and gives {@link Acceptance} its hazards. It records the causes that
 * are accepted. It uses the publication as it was last read. Thread-safe.
 */
public final class ReaderAdmission {

    private final FilterCheck check;
    private final FeatureSupport cluster;
    private final Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions;

    ReaderAdmission(
            FilterCheck check,
            FeatureSupport cluster,
            Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions) {
        this.check = check;
        this.cluster = cluster;
        this.sinkExpressions = sinkExpressions;
    }

    /** All of a configuration that its risks depend on, and that a change can alter. */
    private record Reading(
            EventFilter filter,
            GroupConfig.Mode mode,
            Transform transform,
            Map<String, ValueExpression> expressions,
            boolean removesRows,
            Set<Risk> accepted) {}

    /** Returns the configuration to store, or throws {@link Refused}. A repeated request finds its group, whatever risks it accepts. */
    public GroupConfig ofCreation(String source, Optional<GroupConfig> known, GroupConfig wanted) {
        if (known.isPresent()) {
            return withActions(AcceptedRisks.takenFrom(known.get(), wanted), known);
        }
        GroupConfig config = withActions(wanted, known);
        Acceptance acceptance = Acceptance.ofCreation(AcceptedRisks.of(config));
        List<Hazard> found = hazards(source, config);
        acceptance.require(found, List.of());
        return config.withSettings(config.settings().changedBy(causes(source, config, acceptance, found)));
    }

    /** Returns the change to store, or throws {@link Refused}. */
    public GroupChange ofChange(String source, GroupState group, GroupChange change) {
        GroupConfig before = group.config();
        GroupConfig after = change.applyTo(before);
        Acceptance acceptance = AcceptedRisks.ofChange(before, change);
        if (acceptance.named().isEmpty() && reading(before).equals(reading(after))) {
            return change;
        }
        GroupConfig config = reading(before).equals(reading(after)) ? after : withActions(after, Optional.of(before));
        List<Hazard> found = new ArrayList<>(hazards(source, config));
        acceptance.require(found, hazards(source, before));
        if (config.filter().equals(before.filter())) {
            // The alert has these, which differ for a group that does not follow its tables.
            found.addAll(check.hazards(group, source));
        }
        GroupChange admitted = config.filter().equals(after.filter()) ? change : change.withFilter(config.filter());
        return admitted.withSettings(admitted.settings().followedBy(causes(source, before, acceptance, found)));
    }

    /**
     * Refuses the filter of a replay or a discard if it has an unknown name or cannot match. The other risks of a filter concern events
     * that may come, whereas such a request reads its events, and is refused if it cannot decide on one.
     */
    public CompletableFuture<Void> ofChoice(String source, GroupState group, EventFilter choice) {
        EventFilter own = group.config().filter();
        EventFilter both = new EventFilter(
                choice.tables().isEmpty() ? own.tables() : choice.tables(),
                choice.actions().isEmpty() ? own.actions() : choice.actions(),
                choice.where());
        EventFilter without = new EventFilter(own.tables(), own.actions(), "");
        return check.refresh(source, List.of(group.name(), choice), Looks.WAIT_OF_PLAN)
                .thenRunAsync(() ->
                        Acceptance.ofCreation(Set.of()).require(mistakes(source, both), mistakes(source, without)));
    }

    private List<Hazard> mistakes(String source, EventFilter filter) {
        return Warning.hazards(check.warnings(filter, Transform.NONE, source)).stream()
                .filter(hazard -> hazard.risk() == Risk.UNKNOWN_NAMES || hazard.acceptable() != Hazard.Acceptable.YES)
                .toList();
    }

    /** Returns the change that records the present causes of a group which has only words. It is empty while they are not known. */
    TaggedFields presentCauses(String source, GroupState group) {
        Acceptance acceptance = Acceptance.ofCreation(AcceptedRisks.of(group.config()));
        return causes(source, group.config(), acceptance, check.hazards(group, source))
                .differingFrom(group.config().settings());
    }

    private TaggedFields causes(String source, GroupConfig stored, Acceptance acceptance, List<Hazard> found) {
        return cluster.supports(Feature.ACCEPTED_CAUSES)
                        && ConsumerKind.ofConfig(stored).can(Ability.FILTER)
                ? AcceptedCauses.of(stored)
                        .after(acceptance, found, check.knowsTables(source), table -> check.namesOf(table, source))
                        .stored()
                : TaggedFields.NONE;
    }

    /** @param config with its {@linkplain #withActions actions} */
    public List<Hazard> hazards(String source, GroupConfig config) {
        return Warning.hazards(warnings(source, config));
    }

    public List<Warning> warnings(String source, GroupConfig config) {
        return ConsumerKind.ofConfig(config).can(Ability.FILTER)
                ? check.warnings(config, GroupSettings.transformOf(config), Map.of(), source)
                : List.of();
    }

    /** Adds the {@link ImpliedActions}, unless the consumer exists without them and keeps the form of its messages. */
    public GroupConfig withActions(GroupConfig wanted, Optional<GroupConfig> before) {
        EventFilter implied = implied(wanted);
        boolean keepsAll = before.filter(stored -> stored.filter().actions().isEmpty()
                        && !implied(stored).actions().isEmpty())
                .isPresent();
        return keepsAll
                ? wanted
                : new GroupChange.Builder().filter(implied).build().applyTo(wanted);
    }

    /** A sink that keeps rows applies a delete as such, and the mode rows has none. */
    private EventFilter implied(GroupConfig config) {
        if (RemovalField.of(config).keepsRows()
                || config.mode() == GroupConfig.Mode.ROWS
                || AcceptedRisks.of(config).contains(Risk.HIDDEN_ACTION)
                || !ConsumerKind.ofConfig(config).can(Ability.FILTER)) {
            return config.filter();
        }
        return ImpliedActions.of(
                config.filter(),
                GroupSettings.transformOf(config),
                sinkExpressions.apply(config).values(),
                RemovalField.isOn(config) ? Set.of(Action.DELETE) : Set.of());
    }

    private Reading reading(GroupConfig config) {
        return new Reading(
                config.filter(),
                config.mode(),
                GroupSettings.transformOf(config),
                sinkExpressions.apply(config),
                RemovalField.isOn(config),
                AcceptedRisks.of(config));
    }
}
