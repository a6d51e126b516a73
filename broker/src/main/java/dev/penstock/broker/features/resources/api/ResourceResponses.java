package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.resources.ClusterResources;
import dev.penstock.broker.features.resources.Plan;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.RefusedRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the responses about resources and plans, without their secrets. Thread-safe. */
record ResourceResponses(ClusterResources cluster) {

    record ResourcePlan(
            List<ResourceChange> changes,
            @Doc("The resources that `prune` would delete.") List<String> unlisted,
            List<ResourceProblem> problems,
            List<ResourceProblem> warnings) {}

    record ResourceChange(
            Change.Action action,
            Kind kind,
            String name,

            @Doc("The place in the document. It is empty for a deletion.")
            String key,

            List<ChangedMember> members,
            List<String> effects) {}

    record ChangedMember(String name, boolean secret, Optional<JsonNode> from, Optional<JsonNode> to) {}

    record ResourceProblem(
            @Doc("The place in the document, such as `groups[0].filter`.")
            String key,

            String message,

            @Doc("The risks that the resource does not accept.") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<RefusedRisk> risks,

            @Doc("The stream of the consumer that runs these risks.") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            String stream) {}

    ObjectNode document(List<Resource> resources) {
        ObjectNode document = Member.object();
        for (Kind kind : Kind.values()) {
            document.putArray(kind.section());
        }
        for (Resource resource : resources) {
            ObjectNode members =
                    document.withArrayProperty(resource.kind().section()).addObject();
            withoutDefaults(resource).forEach(name -> members.set(name, resource.shown(name)));
        }
        // The command line of a release without documents or timers refuses a file with that section.
        return document.without(Stream.of(Kind.DOCUMENT, Kind.TIMER)
                .map(Kind::section)
                .filter(section -> document.path(section).isEmpty())
                .toList());
    }

    ResourcePlan plan(Plan plan) {
        // An invalid member counts as missing, so the changes would be misleading.
        boolean isValid = plan.problems().isEmpty();
        return new ResourcePlan(
                isValid ? plan.changes().stream().map(this::shown).toList() : List.of(),
                isValid ? plan.unlisted().stream().map(Resource::toString).toList() : List.of(),
                shown(plan.problems()),
                shown(plan.warnings()));
    }

    private static List<ResourceProblem> shown(List<Problem> problems) {
        return problems.stream()
                .map(problem -> new ResourceProblem(
                        problem.key(),
                        problem.message(),
                        problem.hazards().stream().map(RefusedRisk::of).toList(),
                        problem.stream()))
                .toList();
    }

    private ResourceChange shown(Change change) {
        Resource resource = change.resource();
        List<ChangedMember> members = new ArrayList<>();
        for (String name : change.action() == Change.Action.CREATE ? withoutDefaults(resource) : change.members()) {
            if (!name.equals(resource.kind().identifier())) {
                Optional<Resource> before =
                        change.before().filter(one -> one.members().has(name));
                members.add(new ChangedMember(
                        name,
                        before.orElse(resource).secrets().contains(name)
                                || resource.secrets().contains(name),
                        before.map(one -> one.shown(name)),
                        Optional.of(resource.shown(name)).filter(value -> !value.isMissingNode())));
            }
        }
        return new ResourceChange(
                change.action(), resource.kind(), resource.name(), resource.key(), members, cluster.effects(change));
    }

    private List<String> withoutDefaults(Resource resource) {
        return cluster.definitions().of(resource.kind(), resource.members()).stream()
                .filter(setting -> !setting.defaultJson()
                        .equals(Optional.ofNullable(resource.members().get(setting.name()))))
                .map(Setting::name)
                .toList();
    }
}
