package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.ConfigProblem;
import dev.penstock.base.config.YamlFile;
import dev.penstock.broker.engine.resources.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a production file that is safe on a developer's machine. It has no address from the file, because even one on loopback can be
 * a tunnel to production. Stateless.
 */
public final class LocalResources {
    private static final List<String> CONNECTION = List.of("url", "password", "password_file", "slot");

    private LocalResources() {}

    /**
     * Returns {@code resources}, each with its section, its place in the file and its members, the kinds and names of those that are
     * {@code leftOut}, and {@code notes} for the developer.
     *
     * @param destinations the address for each webhook and sink that is to run, by its name
     */
    public static ObjectNode read(Path path, Map<String, String> environment, Map<String, String> destinations) {
        YamlFile yaml = ResourceFile.yaml(path);
        disconnectSources(yaml);
        Map<String, String> variables = new HashMap<>(environment);
        NamedDestinations.replace(yaml, destinations, variables);
        ResourceFile file = ResourceFile.of(path, yaml, variables);
        List<ConfigProblem> problems = new ArrayList<>(yaml.problems());
        ObjectNode result = yaml.content().objectNode();
        ArrayNode resources = result.putArray("resources");
        ArrayNode leftOut = result.putArray("leftOut");
        ArrayNode notes = result.putArray("notes");
        for (Kind kind : Kind.values()) {
            JsonNode list = file.document().path(kind.section());
            for (int i = 0; i < list.size(); i++) {
                String key = kind.section() + "[" + i + "]";
                String name = list.path(i).path(kind.identifier()).asText();
                String place = path + ":" + yaml.locate(key, "").line() + ": " + kind.word() + " " + name;
                Optional<String> why = whyLeftOut(kind, name, destinations, file.missingFor(key));
                if (why.isPresent()) {
                    problems.removeIf(problem -> problem.key().startsWith(key));
                    leftOut.add(kind.word() + " " + name);
                    notes.add(place + " is left out, because " + why.get());
                } else {
                    resources
                            .addObject()
                            .put("section", kind.section())
                            .put("place", place)
                            .set("members", list.path(i));
                }
            }
        }
        if (!problems.isEmpty()) {
            throw ResourceFile.refusal(path, problems);
        }
        return result;
    }

    private static void disconnectSources(YamlFile yaml) {
        JsonNode sources = yaml.content().path(Kind.SOURCE.section());
        if (sources.isArray() && sources.size() > 1) {
            yaml.report(
                    "sources[1]",
                    "expected one source, because penstock dev reads one database; give each source a file of its own");
        }
        for (JsonNode source : sources) {
            if (source instanceof ObjectNode members) {
                // A source is valid only with a URL. Nobody connects to this one.
                members.remove(CONNECTION).put("url", "postgresql://dev@localhost/dev");
                JsonNode publication = members.path("publication");
                if (publication.isObject() || publication.asText().contains("${")) {
                    members.remove("publication"); // The variables of a source need not be set.
                }
            }
        }
    }

    private static Optional<String> whyLeftOut(
            Kind kind, String name, Map<String, String> destinations, Optional<String> missing) {
        if (NamedDestinations.KINDS.contains(kind) && !destinations.containsKey(name)) {
            return Optional.of(
                    "its destination may be that of production; to run it, add --destination " + name + "=ADDRESS");
        }
        return missing.filter(what -> kind == Kind.KEY).map(what -> what + " is missing");
    }
}
