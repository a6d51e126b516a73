package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a document of resources, and collects all mistakes that can be found without a cluster. One use, one thread. */
public final class ResourceReader {

    /** Twice the default of {@code limits.groups}. The leader has the whole plan in its heap. */
    private static final int MAX_RESOURCES = 20_000;

    private final Definitions definitions;
    private final String defaultStream;
    private final List<Problem> problems = new ArrayList<>();

    ResourceReader(Definitions definitions, String defaultStream) {
        this.definitions = definitions;
        this.defaultStream = defaultStream;
    }

    public static List<Problem> problemsOf(Definitions definitions, ObjectNode document) {
        ResourceReader reader = new ResourceReader(definitions, DefaultStream.MAIN);
        reader.read(document);
        return reader.problems();
    }

    List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the resources that have a valid name, without their invalid members. */
    List<Resource> read(ObjectNode document) {
        reportUnknown(document, Stream.of(Kind.values()).map(Kind::section).toList(), "");
        if (document.isEmpty()) {
            // A failed export leaves an empty file, with which pruning would delete everything.
            problems.add(new Problem("", "expected at least one section, such as 'groups: []', but there is none"));
        }
        if (document.valueStream().mapToInt(JsonNode::size).sum() > MAX_RESOURCES) {
            problems.add(new Problem("", "expected at most " + MAX_RESOURCES + " resources; split the file"));
            return List.of();
        }
        Map<String, Resource> resources = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            JsonNode list = document.path(kind.section());
            if (!list.isArray() && document.hasNonNull(kind.section())) {
                problems.add(new Problem(kind.section(), "expected a list; begin each entry with '- '"));
                continue;
            }
            for (int i = 0; i < list.size(); i++) {
                String key = kind.section() + "[" + i + "]";
                if (list.get(i) instanceof ObjectNode members) {
                    add(resources, resource(kind, key, definitions.normalized(kind, members)));
                } else {
                    problems.add(new Problem(key, "expected keys such as '" + kind.identifier() + ":'"));
                }
            }
        }
        return List.copyOf(resources.values());
    }

    private void add(Map<String, Resource> resources, Resource resource) {
        Resource first = resource.name().isEmpty() ? null : resources.putIfAbsent(resource.identity(), resource);
        if (first != null) {
            problems.add(resource.problem(
                    resource.kind().identifier(), "expected another name, because " + first.key() + " has this one"));
        }
    }

    private Resource resource(Kind kind, String key, ObjectNode given) {
        // A webhook is the same resource in both sections, so that moving its entry does not replace it.
        if (kind == Kind.SINK && given.path("type").asText().equals(Kind.WEBHOOK.word())) {
            return resource(Kind.WEBHOOK, key, given.without("type"));
        }
        List<Setting<?>> settings = definitions.of(kind, given);
        Map<String, String> types = definitions.of(kind).types();
        if (types.isEmpty() || types.containsKey(given.path("type").asText())) {
            reportUnknown(given, settings.stream().map(Setting::name).toList(), key + ".");
        }
        Set<String> named =
                settings.stream().map(Setting::name).filter(given::hasNonNull).collect(Collectors.toSet());
        definitions.of(kind).defaults(given, defaultStream).forEach((name, value) -> {
            if (!named.contains(name)) {
                given.put(name, value);
            }
        });
        return complete(kind, key, settings, named, setting -> value(setting, given, key + "." + setting.name()));
    }

    /** Returns the resource that has these values, and else the defaults. */
    static Resource complete(
            Kind kind,
            String key,
            List<Setting<?>> settings,
            Set<String> named,
            Function<Setting<?>, Optional<JsonNode>> values) {
        ObjectNode members = Member.object();
        for (Setting<?> setting : settings) {
            values.apply(setting).or(setting::defaultJson).ifPresent(value -> members.set(setting.name(), value));
        }
        return new Resource(
                kind,
                key,
                members,
                settings.stream()
                        .filter(setting -> ValueSource.isSecret(setting, members.path(setting.name())))
                        .map(Setting::name)
                        .collect(Collectors.toSet()),
                named);
    }

    private Optional<JsonNode> value(Setting<?> setting, ObjectNode given, String key) {
        if (!given.hasNonNull(setting.name())) {
            if (setting.isRequired()) {
                problems.add(new Problem(key, "required, but missing"));
            }
            return Optional.empty();
        }
        JsonNode value = given.path(setting.name());
        if (ValueSource.mayBeSecret(setting) && value.equals(Resource.STORED)) {
            return Optional.of(value);
        }
        try {
            return Optional.of(canonical(setting, value));
        } catch (RuntimeException failure) {
            report(setting, value, key, String.valueOf(Refusals.refusal(failure).getMessage()));
            return Optional.empty();
        }
    }

    /** In a request an empty part of a secret removes that part. In a file it is more likely a variable that is not set. */
    private static JsonNode canonical(Setting<?> setting, JsonNode value) {
        JsonNode canonical = setting.canonical(value);
        if (setting.isSecret()) {
            canonical.forEachEntry(
                    (name, part) -> ValueType.require(!part.isNull(), "a value", setting.name() + "." + name));
            ValueType.require(canonical.size() == value.size(), "each name once", setting.name());
        }
        return canonical;
    }

    /** A parser stops at the first mistake in a nested value, so each part is tried alone to find the others and their keys. */
    private void report(Setting<?> setting, JsonNode value, String key, String message) {
        int before = problems.size();
        if (setting.type().argument() == ValueType.Argument.JSON && value.isObject()) {
            List<String> known = ResourceSchema.partsOf(setting);
            if (!known.isEmpty()) {
                reportUnknown(value, known, key + ".");
            }
            value.forEachEntry((name, part) -> {
                // hold_bytes is valid only beside another limit.
                if ((known.isEmpty() || known.contains(name)) && !name.equals("hold_bytes")) {
                    Refusals.of(() -> canonical(setting, Member.object().set(name, part)))
                            .ifPresent(why -> problems.add(new Problem(key + "." + Excerpt.of(name), why)));
                }
            });
        }
        if (problems.size() == before) {
            problems.add(new Problem(key, message));
        }
    }

    private void reportUnknown(JsonNode object, List<String> known, String prefix) {
        object.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !known.contains(name))
                .map(Excerpt::of)
                .forEach(name -> {
                    String hint = DidYouMean.nearest(name, known, word -> word)
                            .map(nearest -> "did you mean " + nearest + "?")
                            .orElseGet(() -> "expected one of " + String.join(", ", known));
                    problems.add(new Problem(prefix + name, "unknown key; " + hint));
                });
    }
}
