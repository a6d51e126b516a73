package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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

    public boolean creates() {
        return action == Action.CREATE || action == Action.REPLACE;
    }

    /** Returns whether the member is written. */
    public boolean sets(String member) {
        return creates() || members.contains(member);
    }

    /** Returns the members that differ, with null for those that are removed. */
    public ObjectNode patch() {
        ObjectNode patch = resource.members().objectNode();
        members.forEach(name -> patch.set(name, resource.members().get(name)));
        return patch;
    }

    @Override
    public String toString() {
        return action.word() + " " + resource;
    }
}
