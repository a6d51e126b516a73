package dev.penstock.broker.features.resources;

import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.defaults.Leftover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a resource file says about the former defaults on which resources run. To name one is to choose it, but that is no change in a plan. */
final class FileChoices {

    private final Map<String, Resource> wanted;

    FileChoices(List<Resource> wanted) {
        this.wanted = byIdentity(wanted);
    }

    /** A file that has a resource twice is refused elsewhere. */
    private static Map<String, Resource> byIdentity(List<Resource> resources) {
        return resources.stream().collect(Collectors.toMap(Resource::identity, one -> one, (first, _) -> first));
    }

    /** Warns of each former default that would be left after the plan. */
    Plan addTo(Plan plan, List<Leftover> leftovers) {
        Set<String> ending = plan.changes().stream()
                .filter(change -> change.action() != Change.Action.UPDATE)
                .map(change -> change.resource().identity())
                .collect(Collectors.toSet());
        Stream<Problem> warnings = leftovers.stream()
                .filter(leftover -> !ending.contains(leftover.identity())
                        && deciding(leftover).isEmpty())
                .map(leftover -> entryOf(leftover)
                        .filter(entry ->
                                entry.kind() != Kind.SOURCE || entry.named().contains("url"))
                        .map(entry -> entry.problem("", leftover.warning() + " Give it the same value in this file."))
                        .orElseGet(() -> new Problem("", leftover.warning())));
        return new Plan(
                plan.changes(),
                plan.unlisted(),
                plan.problems(),
                Stream.concat(plan.warnings().stream(), warnings).toList());
    }

    /** @param present is asked only if there is something to record, because it may wait for Postgres */
    List<Change> updates(List<Leftover> leftovers, Supplier<List<Resource>> present) {
        List<Leftover> chosen = leftovers.stream()
                .filter(leftover -> deciding(leftover).isPresent())
                .toList();
        Map<String, Resource> stored = chosen.isEmpty() ? Map.of() : byIdentity(present.get());
        return chosen.stream()
                .flatMap(leftover -> Stream.ofNullable(stored.get(leftover.identity()))
                        .map(resource ->
                                Planner.restating(deciding(leftover).orElseThrow(), resource, leftover.member())))
                .toList();
    }

    private Optional<Resource> deciding(Leftover leftover) {
        return entryOf(leftover).filter(leftover.isDecidedBy());
    }

    private Optional<Resource> entryOf(Leftover leftover) {
        return Optional.ofNullable(wanted.get(leftover.identity()));
    }
}
