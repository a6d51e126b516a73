package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.defaults.Leftover;
import dev.penstock.broker.features.defaults.LeftoverSearch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The resources of the cluster, on its leader. Every method may wait for Postgres or for the log.
 *
 * @param isConfiguredSource tells by its name whether the nodes' configuration has a source
 */
public record ClusterResources(
        Definitions definitions,
        Map<Kind, ResourceStore> stores,
        DefaultStream defaultStream,
        Predicate<String> isConfiguredSource,
        boolean hasMasterKey,
        LeftoverSearch leftovers) {

    /** Returns the resources by kind and name, with their secrets, which must not leave the node. */
    public List<Resource> all() {
        List<Resource> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (ObjectNode members : store(kind).read()) {
                all.add(ResourceReader.complete(
                        kind,
                        "",
                        definitions.of(kind, members),
                        Set.of(),
                        setting -> Optional.ofNullable(members.get(setting.name()))));
            }
        }
        all.sort(Comparator.comparing(Resource::kind).thenComparing(Resource::name));
        return all;
    }

    /** Returns {@link #all} as a new cluster needs them. */
    public List<Resource> exported() {
        return all().stream()
                .map(one -> store(one.kind()).exported(one))
                // The name alone says nothing that the nodes' configuration lacks.
                .filter(one -> !isConfigured(one)
                        || one.members().valueStream().anyMatch(value -> value.isContainerNode() && !value.isEmpty()))
                .toList();
    }

    private boolean isConfigured(Resource resource) {
        return resource.kind() == Kind.SOURCE && isConfiguredSource.test(resource.name());
    }

    /** @param ownKey the id of the request's key, which must not be pruned */
    public Plan plan(ObjectNode document, boolean prune, String ownKey) {
        return plan(document, prune, ownKey, false, Set.of());
    }

    /**
     * @param assumesOldValues true to plan as if the tables had the old values that consumers need, as far as that is safe
     * @param accept the words that accept new causes of the resources that have them already
     */
    public Plan plan(ObjectNode document, boolean prune, String ownKey, boolean assumesOldValues, Set<Risk> accept) {
        Set<String> sources = sourcesOf(document);
        ResourceReader reader = new ResourceReader(definitions, defaultStream.with(sources));
        List<Resource> wanted = reader.read(document);
        Map<String, Resource> present = new LinkedHashMap<>();
        // The source of the nodes' configuration is never pruned.
        all().stream()
                .filter(resource -> !isConfigured(resource) || sources.contains(resource.name()))
                .forEach(resource -> present.put(resource.identity(), resource));
        for (Resource one : wanted) {
            present.computeIfPresent(
                    one.identity(), (identity, stored) -> store(stored.kind()).comparedWith(one, stored));
        }
        List<Resource> compared = List.copyOf(present.values());
        Plan plan = Planner.plan(wanted, compared, prune);
        Plan checked = new PlanChecks(
                        this::store, isConfiguredSource, hasMasterKey, reader.problems(), assumesOldValues, accept)
                .check(plan, compared, ownKey);
        return new FileChoices(wanted).addTo(checked, leftovers.all());
    }

    private static Set<String> sourcesOf(ObjectNode document) {
        return document.path(Kind.SOURCE.section())
                .valueStream()
                .map(source -> source.path("name").asText())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns the updates that record the former defaults which a document names, after its plan was applied. They change no value. */
    public List<Change> choices(ObjectNode document) {
        List<Leftover> open = leftovers.all();
        return open.isEmpty()
                ? List.of()
                : new FileChoices(
                                new ResourceReader(definitions, defaultStream.with(sourcesOf(document))).read(document))
                        .updates(open, this::all);
    }

    /** Says what a change does beyond storing its values. */
    public List<String> effects(Change change) {
        List<String> effects = new ArrayList<>();
        if (change.action() == Change.Action.REPLACE) {
            effects.addAll(effects(Change.deleting(change.before().orElseThrow())));
        }
        effects.addAll(store(change.resource().kind()).effects(change));
        return effects;
    }

    /** Makes one change of a plan that has no problems. The other parameters are those of {@link ResourceStore.Run}. */
    public void write(Change change, BooleanSupplier isLate, boolean unattended) {
        if (change.action() == Change.Action.DELETE) {
            delete(change.resource());
        } else {
            store(change.resource().kind()).write(change, new ResourceStore.Run(isLate, unattended, this::delete));
        }
    }

    private void delete(Resource resource) {
        store(resource.kind()).delete(resource);
    }

    private ResourceStore store(Kind kind) {
        return Objects.requireNonNull(stores.get(kind));
    }
}
