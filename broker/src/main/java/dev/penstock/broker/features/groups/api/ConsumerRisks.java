package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.ReaderAdmission;
import dev.penstock.broker.features.sources.warnings.ActionAdvice;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The risks and the implied actions of the consumers in a resource file. Thread-safe. */
record ConsumerRisks(FilterCheck check) {

    private static final String FILTER = "filter";
    private static final String ACTIONS = "actions";
    private static final String ACCEPT = AcceptedRisks.SETTING.name();

    /** Reports what the writing of the consumer would refuse. The tables that the plan adds to its source are known only then. */
    void check(Change change, Optional<GroupConfig> before, GroupConfig wanted, Checks checks) {
        Resource consumer = change.resource();
        String stream = consumer.text("stream");
        ReaderAdmission admission = check.admission();
        GroupConfig config = admission.withActions(wanted, before);
        Predicate<Hazard> isCured = hazard -> checks.getsOldValues(stream, statementsFor(stream, hazard));
        Acceptance acceptance = checks.acceptance(change);
        List<Hazard> earlier =
                before.map(stored -> admission.hazards(stream, stored)).orElse(List.of());
        boolean asksForRows = ActionAdvice.asksForRows(consumer.members());
        List<Hazard> refused = acceptance.refused(admission.hazards(stream, config), earlier).stream()
                .map(hazard -> asksForRows ? ActionAdvice.withRead(hazard) : hazard)
                .filter(hazard -> hazard.risk() != Risk.UNKNOWN_NAMES || !checks.isChanged(Kind.SOURCE, stream))
                .filter(isCured.negate())
                .toList();
        if (refused.isEmpty()) {
            checks.warn(Warning.texts(admission.warnings(stream, config).stream()
                    .filter(warning -> warning.hazard().filter(isCured).isEmpty())
                    .toList()));
        } else {
            checks.refuse("", acceptance.refusal(refused));
        }
    }

    private List<String> statementsFor(String stream, Hazard hazard) {
        Map<String, IdentityAdvice> toFull =
                check.publication(stream).identities().toFull();
        return hazard.needsFullIdentity().stream()
                .flatMap(table -> toFull.getOrDefault(table, IdentityAdvice.NONE).statements().stream())
                .toList();
    }

    /** Adds the risks that another cluster has to accept in order to create the same consumer. */
    void export(GroupState group, String stream, ObjectNode members) {
        GroupConfig stored = group.config();
        Set<Risk> risks = EnumSet.noneOf(Risk.class);
        risks.addAll(AcceptedRisks.of(stored));
        // No list of actions selects the same logical messages as a filter without one.
        if (stored.filter().actions().isEmpty() && !implied(stored).isEmpty()) {
            risks.add(Risk.HIDDEN_ACTION);
        }
        check.warnings(group, stream)
                .forEach(warning -> warning.hazard().map(Hazard::risk).ifPresent(risks::add));
        members.set(ACCEPT, AcceptedRisks.write(risks));
    }

    /** Returns the resource without its actions if the file names none, and its transform implies just those that are stored. */
    Resource withoutImpliedActions(Resource resource, Resource wanted, GroupConfig stored) {
        JsonNode transform = wanted.members().path("transform");
        if (wanted.members().path(FILTER).has(ACTIONS)
                || stored.filter().actions().isEmpty()
                || transform.isEmpty()
                || wanted.texts(ACCEPT).contains(Risk.HIDDEN_ACTION.word())) {
            return resource;
        }
        TaggedFields change = TaggedFields.NONE.with(
                GroupConfig.TRANSFORM_TAG, transform.toString().getBytes(StandardCharsets.UTF_8));
        List<String> implied = implied(stored.withSettings(stored.settings().changedBy(change)));
        if (!Set.copyOf(implied).equals(Set.copyOf(stored.filter().actions()))) {
            return resource;
        }
        ObjectNode members = resource.members().deepCopy();
        members.withObjectProperty(FILTER).remove(ACTIONS);
        return resource.with(members);
    }

    /** An exported {@code accept} is no change by itself, but it must be stored together with a change that may need it. */
    static Resource withStoredRisks(Resource agreed, Resource wanted, Resource present) {
        boolean isSame = Stream.of(FILTER, "transform")
                .allMatch(name ->
                        agreed.members().path(name).equals(wanted.members().path(name)));
        return isSame || !present.members().has(ACCEPT)
                ? agreed
                : agreed.with(agreed.members()
                        .deepCopy()
                        .set(ACCEPT, present.members().get(ACCEPT)));
    }

    private List<String> implied(GroupConfig config) {
        return check.admission()
                .withActions(withActions(config, List.of()), Optional.empty())
                .filter()
                .actions();
    }

    private static GroupConfig withActions(GroupConfig config, List<String> actions) {
        EventFilter filter = new EventFilter(
                config.filter().tables(), actions, config.filter().where());
        return new GroupChange.Builder().filter(filter).build().applyTo(config);
    }
}
