package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.ConfigProblem;
import dev.penstock.base.config.ConfigRefused;
import dev.penstock.base.config.Secret;
import dev.penstock.base.config.YamlFile;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.features.resources.Definitions;
import dev.penstock.broker.features.resources.ResourceReader;
import dev.penstock.broker.features.resources.ValueSource;
import dev.penstock.broker.node.api.ResourceSections;
import dev.penstock.sinks.types.SinkTypes;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A resource file whose references have been replaced by their values, with the mistakes that it has. One thread. */
public final class ResourceFile {

    static final Definitions DEFINITIONS = ResourceSections.definitions(SinkTypes.ALL);

    private static final String REFERENCE = "{env: NAME} or {file: PATH}";

    /** Stands for any variable while the file is searched for secrets that it has itself. */
    private static final String VARIABLE = "penstock-variable";

    private final Path path;
    private final YamlFile yaml;
    private final Map<String, String> environment;

    /** The reference at each key that has one, in words. */
    private final Map<String, String> references = new HashMap<>();

    /** Each key has at most one problem, because a further one would follow from the first. */
    private final Set<String> reported = new HashSet<>();

    /** The keys whose variable or file is missing, even if it is optional. */
    private final Set<String> unresolved = new HashSet<>();

    private ResourceFile(Path path, YamlFile yaml, Map<String, String> environment) {
        this.path = path;
        this.yaml = yaml;
        this.environment = environment;
    }

    static YamlFile yaml(Path path) {
        try {
            return YamlFile.read(path);
        } catch (ConfigRefused e) {
            throw refusal(path, e.problems());
        }
    }

    public static ResourceFile read(Path path, Map<String, String> environment) {
        return of(path, yaml(path), environment);
    }

    static ResourceFile of(Path path, YamlFile yaml, Map<String, String> environment) {
        ResourceFile file = new ResourceFile(path, yaml, environment);
        for (Kind kind : Kind.values()) {
            JsonNode list = file.document().path(kind.section());
            for (int i = 0; i < list.size(); i++) {
                if (list.get(i) instanceof ObjectNode resource) {
                    file.resolve(kind, resource, kind.section() + "[" + i + "]");
                }
            }
        }
        ResourceReader.problemsOf(DEFINITIONS, file.document())
                .forEach(problem -> file.report(problem.key(), problem.message()));
        return file;
    }

    /** Returns the document for the HTTP API, which has the secrets. */
    public ObjectNode document() {
        return yaml.content();
    }

    /** Returns, in words, a variable or file that the resource at this key refers to and that is missing. */
    Optional<String> missingFor(String resourceKey) {
        return unresolved.stream()
                .filter(key -> key.startsWith(resourceKey + "."))
                .sorted()
                .flatMap(key -> referenceAt(key).stream())
                .findFirst();
    }

    Optional<String> referenceAt(String key) {
        return Optional.ofNullable(references.get(key));
    }

    /** Throws {@link CommandFailed} with all problems, if there are any. */
    public void requireValid() {
        if (!yaml.problems().isEmpty()) {
            throw refusal(path, yaml.problems());
        }
    }

    /** The same, together with the problems that the cluster has found. */
    public void requireValid(JsonNode plan) {
        List<ConfigProblem> all = new ArrayList<>(yaml.problems());
        plan.path("problems")
                .valueStream()
                .filter(problem -> !reported.contains(problem.path("key").asText()))
                .forEach(problem -> all.add(locate(problem)));
        all.sort(Comparator.comparingInt(ConfigProblem::line));
        if (!all.isEmpty()) {
            throw refusal(path, all);
        }
    }

    /** Adds the line to a problem or a warning of a plan. */
    public ConfigProblem locate(JsonNode problem) {
        String key = problem.path("key").asText();
        return yaml.locate(
                key,
                problem.path("message").asText()
                        + referenceAt(key).map(where -> " (see " + where + ")").orElse(""));
    }

    static CommandFailed refusal(Path path, List<ConfigProblem> problems) {
        return new CommandFailed(
                ExitCode.USAGE,
                path + " has " + problems.size() + (problems.size() == 1 ? " problem" : " problems")
                        + "; nothing was changed\n"
                        + problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")),
                "");
    }

    private void report(String key, String message) {
        if (reported.add(key)) {
            yaml.report(key, message);
        }
    }

    private void resolve(Kind kind, ObjectNode resource, String resourceKey) {
        ObjectNode written = DEFINITIONS.normalized(
                kind, (ObjectNode) TextVariables.replaced(resource, resourceKey, reference -> VARIABLE));
        if (resource.get("transform") instanceof ObjectNode transform) {
            // These are the only flags within a setting, and YAML also has True and TRUE.
            for (String flag : List.of("allow_unknown", "context")) {
                if (transform.path(flag).isTextual()) {
                    transform.set(
                            flag, YamlFile.typed(transform.path(flag).asText().toLowerCase(Locale.ROOT)));
                }
            }
        }

        for (Setting<?> setting : DEFINITIONS.of(kind, resource)) {
            String name = setting.name();
            String key = resourceKey + "." + name;
            ValueSource source = ValueSource.of(setting);
            if (resource.has(name)) {
                resource.set(
                        name, TextVariables.replaced(resource.path(name), key, reference -> valueOf(reference, key)));
            }
            if (source == ValueSource.REFERENCE
                    && written.hasNonNull(name)
                    && !written.path(name).isObject()
                    && !written.path(name).asText().contains(VARIABLE)) {
                report(
                        key,
                        "expected " + REFERENCE + ", because a secret must not be in the file"
                                + (resource.has(name) ? "" : ", not even in a URL"));
            } else if (source == ValueSource.EITHER_FOR_EACH) {
                resource.path(name)
                        .properties()
                        .forEach(part -> part.setValue(value(setting, part.getValue(), key + "." + part.getKey())));
            } else if (source != ValueSource.LITERAL && resource.has(name)) {
                resource.set(name, value(setting, resource.path(name), key));
            }
        }
    }

    /** @param memberKey of the resource's member that has the text, and that a plan must therefore hide */
    private String valueOf(TextVariables.Reference reference, String memberKey) {
        references.put(memberKey, "the variable " + Excerpt.of(reference.name()));
        return variable(reference.name(), reference.key(), reference.fallback().isPresent())
                .or(reference::fallback)
                .orElseGet(() -> {
                    unresolved.add(memberKey);
                    return VARIABLE;
                });
    }

    private JsonNode value(Setting<?> setting, JsonNode written, String key) {
        if (written.isObject()) {
            return referenced(written, key, ValueSource.mayBeSecret(setting))
                    // Git may check out a PEM file with other line ends, which must not count as a change.
                    .map(text -> YamlFile.typed(setting, text.replace("\r\n", "\n")))
                    .orElseGet(() -> {
                        unresolved.add(key);
                        return Resource.STORED;
                    });
        }
        return written.isArray() || written.isNull() ? written : YamlFile.typed(setting, written.asText());
    }

    private Optional<String> referenced(JsonNode reference, String key, boolean isSecret) {
        JsonNode target = reference.path(reference.has("env") ? "env" : "file");
        JsonNode optional = YamlFile.typed(reference.path("optional").asText().toLowerCase(Locale.ROOT));
        if (!target.isTextual() || reference.size() != (isSecret && optional.isBoolean() ? 2 : 1)) {
            report(
                    key,
                    isSecret
                            ? "expected " + REFERENCE + ", perhaps with 'optional: true'"
                            : "expected a value, " + REFERENCE);
            return Optional.empty();
        }
        references.put(key, (reference.has("env") ? "the variable " : "the file ") + Excerpt.of(target.asText()));
        return reference.has("env")
                ? variable(target.asText(), key, optional.booleanValue())
                : file(target.asText(), key, optional.booleanValue());
    }

    private Optional<String> variable(String name, String key, boolean optional) {
        String value = environment.getOrDefault(name, "");
        if (!value.isBlank()) {
            return Optional.of(new Secret.FromEnvironment(name, value).reveal());
        }
        if (!optional) {
            report(key, "the environment variable " + Excerpt.of(name) + " is not set, or empty");
        }
        return Optional.empty();
    }

    private Optional<String> file(String name, String key, boolean optional) {
        try {
            Path file = path.resolveSibling(name);
            return optional && Files.notExists(file)
                    ? Optional.empty()
                    : Optional.of(new Secret.FromFile(file).reveal());
        } catch (Secret.Unreadable | InvalidPathException e) {
            report(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
