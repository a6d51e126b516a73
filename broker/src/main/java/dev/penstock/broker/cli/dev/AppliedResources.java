package dev.penstock.broker.cli.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.dev.Declared.Resource;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Gives the node the resources of a file. One that the node refuses, such as a timer whose table is not migrated yet, does not hold back the
 * others, because a worker ends if its group is missing. Confined to one thread.
 */
public final class AppliedResources {
    private final PenstockClient client;
    private final Consumer<String> say;
    private final Notices problems;
    private final Notices notes;
    private final DeclaredOldValues oldValues;

    /** What was removed from the file during this run or is left out, as a plan names it. Other resources were made by hand, and are never deleted. */
    private final Set<String> removed = new HashSet<>();

    private List<Resource> wanted = List.of();
    private boolean isComplete = true;

    /** The tables whose REPLICA IDENTITY FULL would cure refusals of the last attempt. */
    private final Set<String> lackingIdentity = new TreeSet<>();

    public AppliedResources(PenstockClient client, Consumer<String> say) {
        this.client = client;
        this.say = say;
        this.oldValues = new DeclaredOldValues(client, say);
        this.problems = new Notices(line -> say.accept("not applied yet: " + line));
        this.notes = new Notices(line -> say.accept("note: " + line));
    }

    public void want(Declared declared) {
        notes.show(declared.notes());
        oldValues.want(declared);
        wanted.forEach(one -> removed.add(one.kindAndName()));
        // An earlier run on the same data directory may have created them.
        declared.leftOut().stream().filter(one -> !one.startsWith("key ")).forEach(removed::add);
        wanted = declared.besideTheSource();
        wanted.forEach(one -> removed.remove(one.kindAndName()));
        isComplete = wanted.isEmpty() && removed.isEmpty();
    }

    public boolean isComplete() {
        return isComplete;
    }

    List<String> lackingIdentity() {
        return isComplete ? List.of() : List.copyOf(lackingIdentity);
    }

    /** Applies all resources, or fails with their problems. */
    public void require() throws DevException {
        oldValues.attempt();
        List<String> refused = isComplete ? List.of() : apply();
        if (!refused.isEmpty()) {
            throw new DevException("the resource file cannot be applied:\n" + String.join("\n", refused));
        }
    }

    /** Applies what is left and can be applied, and says what cannot. */
    public void attempt() {
        oldValues.attempt();
        if (!isComplete) {
            problems.show(apply());
        }
    }

    private List<String> apply() {
        List<String> refused = new ArrayList<>();
        lackingIdentity.clear();
        List<Resource> accepted = new ArrayList<>(wanted);
        try {
            ObjectNode plan = client.resources().plan(document(accepted), false);

            while (!plan.path("problems").isEmpty()) {
                JsonNode found = plan.path("problems");
                found.forEach(problem -> refused.add(located(problem, accepted)));
                found.findValues("needs_full_identity")
                        .forEach(tables -> tables.forEach(table -> lackingIdentity.add(table.asText())));
                if (!accepted.removeAll(found.valueStream()
                        .flatMap(problem -> subject(problem, accepted).stream())
                        .toList())) {
                    return refused;
                }
                plan = client.resources().plan(document(accepted), false);
            }
            if (!plan.path("changes").isEmpty()) {
                report(client.resources().apply(document(accepted), false, true), accepted);
            }
            plan.path("unlisted")
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(removed::contains)
                    .forEach(this::delete);
        } catch (PenstockException e) {
            refused.add(e.detail());
        }
        isComplete = refused.isEmpty();
        return refused;
    }

    private void report(ObjectNode applied, List<Resource> resources) {
        applied.path("warnings").forEach(warning -> say.accept("warning: " + located(warning, resources)));
        for (JsonNode change : applied.path("changes")) {
            say.accept("applied: " + change.path("action").asText() + " "
                    + change.path("kind").asText() + " " + change.path("name").asText());
        }
    }

    private void delete(String resource) {
        String[] kindAndName = resource.split(" ", 2);
        String name = kindAndName[1];
        switch (kindAndName[0]) {
            case "timer" -> client.timers().delete(name);
            case "document" -> client.documents().delete(name);
            case "webhook" -> client.webhooks().delete(name);
            case "sink" -> client.sinks().delete(name);

            default -> {
                return; // A mistyped name would end the worker of a group, or revoke a key for good.
            }
        }
        removed.remove(resource);
        say.accept("applied: delete " + resource);
    }

    private static ObjectNode document(List<Resource> resources) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        // A document without any section is refused.
        document.putArray("groups");
        resources.forEach(one -> document.withArrayProperty(one.section()).add(one.members()));
        return document;
    }

    private static String located(JsonNode problem, List<Resource> resources) {
        return subject(problem, resources).map(one -> one.place() + ": ").orElse("")
                + problem.path("message").asText();
    }

    /** Finds the resource of a key such as {@code timers[0].table}. */
    private static Optional<Resource> subject(JsonNode problem, List<Resource> resources) {
        String[] key = problem.path("key").asText().split("[\\[\\]]", 3);
        return key.length < 3
                ? Optional.empty()
                : resources.stream()
                        .filter(one -> one.section().equals(key[0]))
                        .skip(Long.parseLong(key[1]))
                        .findFirst();
    }
}
