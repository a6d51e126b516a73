package dev.penstock.broker.engine.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.settings.AcceptedRisks;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One step of a plan.
 *
 * @param resource the resource as it will be, or the one that is deleted
 * @param before the resource that is updated or replaced
 * @param members the names of the members that differ from those of {@code before}
 */
public record Change(Action action, Resource resource, Optional<Resource> before, List<String> members) {

    /** A replacement deletes a group and creates another one of its name. */
    public enum Action {
        CREATE,
        UPDATE,
        REPLACE,
        DELETE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Change deleting(Resource resource) {
        return new Change(Action.DELETE, resource, Optional.empty(), List.of());
    }

    public boolean creates() {
        return action == Action.CREATE || action == Action.REPLACE;
    }

    /** Returns whether the member is written. */
    public boolean sets(String member) {
        return creates() || members.contains(member);
    }

    /** @param again the words with which the request accepts new causes although the resource has them already */
    public Acceptance acceptance(Set<Risk> again) {
        Set<Risk> present =
                before.filter(any -> !creates()).map(Change::accepted).orElse(Set.of());
        return Acceptance.ofFile(present, accepted(resource), again);
    }

    /** Returns the change that writes {@code accept} if it has one of these words, because only then it accepts new causes. */
    public Change accepting(Set<Risk> again) {
        String accept = AcceptedRisks.SETTING.name();
        return action != Action.UPDATE || sets(accept) || Collections.disjoint(accepted(resource), again)
                ? this
                : new Change(
                        action,
                        resource,
                        before,
                        Stream.concat(members.stream(), Stream.of(accept)).toList());
    }

    private static Set<Risk> accepted(Resource of) {
        return AcceptedRisks.named(of.texts(AcceptedRisks.SETTING.name()));
    }

    /** Returns the members that differ, with null for those that are removed. */
    public ObjectNode patch() {
        ObjectNode patch = resource.members().objectNode();
        members.forEach(name -> patch.set(name, resource.members().get(name)));
        return patch;
    }

    /** Returns the texts of a member that is an object, with an empty text for each that an update removes. */
    public Map<String, String> replacing(String member) {
        Map<String, String> texts = Member.texts(resource.members().path(member));
        if (!creates()) {
            before.orElseThrow()
                    .members()
                    .path(member)
                    .fieldNames()
                    .forEachRemaining(name -> texts.putIfAbsent(name, ""));
        }
        return texts;
    }

    /** Returns the effect of each member that differs. The function returns an empty text for a member without one. */
    public List<String> effectsOfMembers(UnaryOperator<String> effect) {
        return members.stream()
                .map(effect)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        return action.word() + " " + resource;
    }
}
