package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.features.resources.ClusterResources;
import dev.penstock.broker.features.resources.Plan;
import java.util.List;
import java.util.Optional;

/** Writes resources and plans as JSON, without their secrets. Thread-safe. */
record ResourceResponses(ClusterResources cluster) {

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
        return document;
    }

    ObjectNode plan(Plan plan) {
        ObjectNode json = Member.object();
        ArrayNode changes = json.putArray("changes");
        ArrayNode unlisted = json.putArray("unlisted");
        // An invalid member counts as missing, so the changes would be misleading.
        if (plan.problems().isEmpty()) {
            plan.changes().forEach(change -> write(changes.addObject(), change));
            plan.unlisted().forEach(resource -> unlisted.add(resource.toString()));
        }
        write(json.putArray("problems"), plan.problems());
        write(json.putArray("warnings"), plan.warnings());
        return json;
    }

    private static void write(ArrayNode json, List<Problem> problems) {
        problems.forEach(problem -> json.addObject().put("key", problem.key()).put("message", problem.message()));
    }

    private void write(ObjectNode json, Change change) {
        Resource resource = change.resource();
        json.put("action", change.action().word())
                .put("kind", resource.kind().word())
                .put("name", resource.name())
                .put("key", resource.key());
        ArrayNode members = json.putArray("members");
        for (String name : change.action() == Change.Action.CREATE ? withoutDefaults(resource) : change.members()) {
            if (!name.equals(resource.kind().identifier())) {
                Optional<Resource> before =
                        change.before().filter(one -> one.members().has(name));
                ObjectNode member = members.addObject()
                        .put("name", name)
                        .put("secret", before.orElse(resource).secrets().contains(name));
                before.ifPresent(one -> member.set("from", one.shown(name)));
                if (resource.members().has(name)) {
                    member.set("to", resource.shown(name));
                }
            }
        }
        json.set("effects", Member.array(cluster.effects(change)));
    }

    private List<String> withoutDefaults(Resource resource) {
        return cluster.definitions().of(resource.kind(), resource.members()).stream()
                .filter(setting -> !setting.defaultJson()
                        .equals(Optional.ofNullable(resource.members().get(setting.name()))))
                .map(Setting::name)
                .toList();
    }
}
