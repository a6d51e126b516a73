package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.defaults.FormerDefaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the resources of a file with those of a cluster. It is a pure function, and needs no list of the settings. */
public final class Planner {

    /** The stored messages of a group depend on these members, so only a new group can have other values. */
    private static final Set<String> FIXED = Set.of("stream", "key_columns", "type");

    /** These members say how a group begins, and mean nothing once it exists. */
    private static final Set<String> INITIAL = Set.of("start", "backfill", "exclusive_backfill", "paced_backfill");

    /** A key or a webhook always has one, so a file that leaves it out keeps it. */
    private static final String SECRET = "secret";

    private Planner() {}

    /** @param prune whether resources that are not wanted are deleted. A stream never is, because it has the events */
    public static Plan plan(List<Resource> wanted, List<Resource> present, boolean prune) {
        Map<String, Resource> others = new LinkedHashMap<>();
        present.forEach(resource -> others.put(resource.identity(), resource));
        List<Change> changes = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (Resource resource : wanted) {
            Optional<Resource> before = Optional.ofNullable(others.remove(resource.identity()));
            change(withStoredValues(resource, before, problems), before).ifPresent(changes::add);
        }
        // Retention follows the groups, so that it cannot trim what one of them is about to hold.
        changes.sort(Comparator.comparing((Change change) -> change.resource().kind() == Kind.STREAM)
                .thenComparing(change -> change.resource().kind()));
        List<Resource> unlisted = others.values().stream()
                .filter(resource -> resource.kind() != Kind.STREAM)
                .sorted(Comparator.comparing(Resource::kind).reversed())
                .toList();
        if (prune) {
            // Deletions come last, so that a run that fails earlier has deleted nothing.
            unlisted.forEach(gone -> changes.add(Change.deleting(gone)));
        }
        return new Plan(List.copyOf(changes), prune ? List.of() : unlisted, List.copyOf(problems), List.of());
    }

    private static Optional<Change> change(Resource wanted, Optional<Resource> before) {
        if (before.isEmpty()) {
            return Optional.of(new Change(Change.Action.CREATE, wanted, before, List.of()));
        }
        Optional<Change> change = difference(FormerDefaults.keptIn(wanted, before.get()), before.get());
        // A replacement is a creation, and so has today's defaults.
        return change.filter(found -> found.action() == Change.Action.REPLACE)
                .flatMap(replacement -> difference(wanted, before.get()))
                .or(() -> change);
    }

    private static Optional<Change> difference(Resource wanted, Resource before) {
        ObjectNode present = before.members();
        List<String> differing = Stream.concat(wanted.members().propertyStream(), present.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .filter(name -> !INITIAL.contains(name)
                        && !present.path(name).equals(wanted.members().path(name)))
                .toList();
        if (wanted.kind() != before.kind() || (wanted.kind().isGroup() && needsNewGroup(wanted, differing))) {
            return Optional.of(new Change(Change.Action.REPLACE, wanted, Optional.of(before), differing));
        }
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Change(Change.Action.UPDATE, wanted, Optional.of(before), differing));
    }

    private static boolean needsNewGroup(Resource wanted, List<String> differing) {
        boolean switchesOnOrder = (wanted.kind() == Kind.GROUP || wanted.kind() == Kind.WEBHOOK)
                && wanted.text("ordering").equals("key");
        return !Collections.disjoint(differing, FIXED) || (differing.contains("ordering") && !switchesOnOrder);
    }

    /** Returns the update that writes a member again, with the value that it has. */
    static Change restating(Resource wanted, Resource present, String member) {
        Resource whole = withStoredValues(wanted, Optional.of(present), new ArrayList<>());
        return new Change(
                Change.Action.UPDATE, FormerDefaults.keptIn(whole, present), Optional.of(present), List.of(member));
    }

    private static Resource withStoredValues(Resource wanted, Optional<Resource> before, List<Problem> problems) {
        ObjectNode members = wanted.members().deepCopy();
        ObjectNode stored = before.map(Resource::members).orElseGet(members::objectNode);
        if (!members.has(SECRET)
                && (wanted.kind() == Kind.KEY || (wanted.kind() == Kind.WEBHOOK && stored.has(SECRET)))) {
            members.set(SECRET, Resource.STORED);
        }
        for (String name : new TreeSet<>(wanted.secrets())) {
            fill(members, stored, name, wanted.key() + "." + name, problems);
        }
        return new Resource(wanted.kind(), wanted.key(), members, wanted.secrets(), wanted.named());
    }

    private static void fill(ObjectNode members, JsonNode stored, String name, String key, List<Problem> problems) {
        if (members.get(name) instanceof ObjectNode parts) {
            for (String part : parts.propertyStream().map(Map.Entry::getKey).toList()) {
                fill(parts, stored.path(name), part, key + "." + part, problems);
            }
        } else if (members.path(name).equals(Resource.STORED)) {
            if (stored.has(name)) {
                members.set(name, stored.get(name));
            } else {
                problems.add(new Problem(key, "this secret must be supplied, because the cluster does not have it"));
            }
        }
    }
}
