package dev.penstock.broker.features.resources;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what the cluster would refuse in a plan, before any of it is applied. It waits for Postgres. One use, one thread. */
final class PlanChecks {

    private final Function<Kind, ResourceStore> stores;
    private final Predicate<String> isConfiguredSource;
    private final boolean hasMasterKey;
    private final List<Problem> problems;
    private final List<Problem> warnings = new ArrayList<>();
    private final Set<String> prepared = new HashSet<>();
    private final Map<String, Set<String>> identityStatements = new HashMap<>();
    private final boolean assumesOldValues;
    private final Set<Risk> acceptedAgain;

    /** The resources that exist before the deletions, by their identity. */
    private final Map<String, Resource> resources = new HashMap<>();

    /**
     * @param known the problems that were found in the document
     * @param assumesOldValues true if the caller gives consumers the old values that they need before it applies the plan
     * @param acceptedAgain the words with which the request accepts new causes of resources that have them already
     */
    PlanChecks(
            Function<Kind, ResourceStore> stores,
            Predicate<String> isConfiguredSource,
            boolean hasMasterKey,
            List<Problem> known,
            boolean assumesOldValues,
            Set<Risk> acceptedAgain) {
        this.acceptedAgain = acceptedAgain;
        this.assumesOldValues = assumesOldValues;
        this.stores = stores;
        this.isConfiguredSource = isConfiguredSource;
        this.hasMasterKey = hasMasterKey;
        this.problems = new ArrayList<>(known);
    }

    Plan check(Plan plan, List<Resource> present, String ownKey) {
        problems.addAll(plan.problems());
        Set<String> invalid = problems.stream()
                .map(problem -> problem.key().split("\\.", 2)[0])
                .collect(Collectors.toSet());
        present.forEach(resource -> resources.put(resource.identity(), resource));
        Set<String> streams = new TreeSet<>();
        present.stream()
                .filter(resource -> resource.kind() == Kind.STREAM)
                .forEach(stream -> streams.add(stream.name()));
        plan.changes().forEach(change -> resources.put(change.resource().identity(), change.resource()));
        resources.values().stream()
                .filter(resource -> resource.kind() == Kind.SOURCE)
                .forEach(source -> streams.add(source.name()));
        for (Change change : plan.changes()) {
            Resource resource = change.resource();
            Checks checks = new OfResource(resource);
            if (change.action() == Change.Action.DELETE) {
                checks.require(
                        resource.kind() != Kind.KEY || !resource.name().equals(ownKey),
                        "",
                        "pruning would revoke the key '" + ownKey
                                + "' of this request; add it to 'keys', or use another key");
                continue;
            }
            checkStream(resource, streams);
            if (!invalid.contains(resource.key())) {
                checks.attempt("", () -> checkChange(change, checks));
            }
        }
        return new Plan(plan.changes(), plan.unlisted(), List.copyOf(problems), List.copyOf(warnings));
    }

    private void checkStream(Resource resource, Set<String> streams) {
        String member = resource.kind() == Kind.STREAM ? "name" : "stream";
        String stream = resource.text(member);
        if (!stream.isEmpty() && !streams.contains(stream) && !isConfiguredSource.test(stream)) {
            problems.add(resource.problem(
                    member,
                    "neither the cluster nor the file has a source '" + stream + "'"
                            + DidYouMean.nearest(stream, streams, name -> name)
                                    .map(name -> "; did you mean " + name + "?")
                                    .orElse("")));
        }
    }

    private void checkChange(Change change, Checks checks) {
        Resource resource = change.resource();
        for (String secret : new TreeSet<>(resource.secrets())) {
            checks.require(
                    !resource.members().path(secret).equals(Resource.STORED),
                    secret,
                    "this secret must be supplied, because the stored one was encrypted with another master key");
        }
        boolean hasSecrets = resource.kind() == Kind.WEBHOOK
                || resource.secrets().stream()
                        .anyMatch(name ->
                                ValueSource.isEncrypted(resource.members().path(name)));
        checks.require(
                !hasSecrets || hasMasterKey,
                "",
                "the leader has no master key to encrypt secrets with; configure cluster.master_key on all nodes");
        stores.apply(resource.kind()).check(change, checks);
    }

    private final class OfResource implements Checks {

        private final Resource resource;

        OfResource(Resource resource) {
            this.resource = resource;
        }

        @Override
        public void require(boolean valid, String member, String problem) {
            if (!valid) {
                problems.add(resource.problem(member, problem));
            }
        }

        @Override
        public void attempt(String member, Runnable check) {
            Refusals.of(check).ifPresent(why -> problems.add(resource.problem(member, why)));
        }

        @Override
        public void refuse(String member, Refused refusal) {
            Problem problem = resource.problem(member, String.valueOf(refusal.getMessage()));
            problems.add(new Problem(problem.key(), problem.message(), refusal.hazards(), resource.text("stream")));
        }

        @Override
        public Acceptance acceptance(Change change) {
            return change.acceptance(acceptedAgain);
        }

        @Override
        public void warn(List<String> texts) {
            texts.forEach(text -> warnings.add(resource.problem("", text)));
        }

        @Override
        public Optional<Resource> find(Kind kind, String name) {
            return Optional.ofNullable(resources.get(Resource.identity(kind, name)));
        }

        @Override
        public void expectOldValues(String source, List<String> statements) {
            identityStatements.put(source, Set.copyOf(statements));
        }

        @Override
        public boolean getsOldValues(String source, List<String> statements) {
            return !statements.isEmpty()
                    && (assumesOldValues
                            || identityStatements.getOrDefault(source, Set.of()).containsAll(statements));
        }

        @Override
        public void once(String key, Runnable preparation) {
            if (prepared.add(key)) {
                preparation.run();
            }
        }
    }
}
