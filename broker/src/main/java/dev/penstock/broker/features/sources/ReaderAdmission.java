package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides with which actions a consumer is stored, and refuses one that runs a risk which it has not accepted. What exists is refused
 * only for the risks that a change brings. It uses the publication as it was last read. Thread-safe.
 */
public final class ReaderAdmission {

    private final FilterCheck check;
    private final Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions;

    ReaderAdmission(FilterCheck check, Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions) {
        this.check = check;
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
        return known.map(stored -> withActions(AcceptedRisks.takenFrom(stored, wanted), known))
                .orElseGet(() -> admitted(source, known, wanted));
    }

    /** Returns the filter to store, or throws {@link Refused}. */
    public EventFilter ofChange(String source, GroupConfig before, GroupConfig after) {
        return (reading(before).equals(reading(after)) ? after : admitted(source, Optional.of(before), after)).filter();
    }

    private GroupConfig admitted(String source, Optional<GroupConfig> before, GroupConfig wanted) {
        GroupConfig config = withActions(wanted, before);
        List<Hazard> refused = refused(source, before, config);
        if (!refused.isEmpty()) {
            throw Refused.of(refused);
        }
        return config;
    }

    /** @param config with its {@linkplain #withActions actions} */
    public List<Hazard> refused(String source, Optional<GroupConfig> before, GroupConfig config) {
        Set<Risk> accepted = AcceptedRisks.of(config);
        // A risk that is no longer accepted counts as new.
        List<Warning> earlier = before.stream()
                .flatMap(stored -> warnings(source, stored).stream()
                        .filter(one -> one.hazard()
                                .filter(hazard -> AcceptedRisks.of(stored).contains(hazard.risk()))
                                .isEmpty()))
                .toList();
        return Warning.refused(warnings(source, config), accepted, earlier);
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
