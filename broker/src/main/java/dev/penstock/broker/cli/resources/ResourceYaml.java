package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.features.resources.ValueSource;
import dev.penstock.broker.features.resources.VariableNames;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes a document of resources as a file. Stateless. */
final class ResourceYaml {

    /** Any other text gets double quotes, in which every character can be written. */
    private static final Pattern PLAIN = Pattern.compile("(?:[A-Za-z]|[0-9]+[A-Za-z])[A-Za-z0-9_.*-]*");

    private ResourceYaml() {}

    /** Replaces each stored secret of an exported document by an optional reference to a variable of its own. */
    static ObjectNode withReferences(ObjectNode exported) {
        ObjectNode document = exported.deepCopy();
        VariableNames variables = new VariableNames();
        for (Kind kind : Kind.values()) {
            for (JsonNode resource : document.path(kind.section())) {
                String owner =
                        kind.word() + "_" + resource.path(kind.identifier()).asText();
                for (Setting<?> setting : ResourceFile.DEFINITIONS.of(kind, resource)) {
                    String name = setting.name();
                    if (resource.has(name) && ValueSource.isSecret(setting, resource.path(name))) {
                        refer((ObjectNode) resource, name, owner, variables);
                    } else if (resource.has(name)) {
                        ((ObjectNode) resource).set(name, TextVariables.escaped(resource.path(name)));
                    }
                }
            }
        }
        return document;
    }

    private static void refer(ObjectNode members, String name, String owner, VariableNames variables) {
        if (members.get(name) instanceof ObjectNode parts) {
            parts.propertyStream()
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(part -> refer(parts, part, owner, variables));
        } else {
            members.putObject(name)
                    .put("env", variables.next(owner + "_" + name))
                    .put("optional", true);
        }
    }

    static String text(ObjectNode document) {
        YAMLFactory yaml = YAMLFactory.builder()
                .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER, YAMLGenerator.Feature.SPLIT_LINES)
                .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
                .build();
        StringWriter text = new StringWriter();
        try (YAMLGenerator out = yaml.createGenerator(text);
                JsonParser tokens = document.traverse()) {
            while (tokens.nextToken() != null) {
                out.configure(
                        YAMLGenerator.Feature.MINIMIZE_QUOTES,
                        PLAIN.matcher(tokens.getText()).matches());
                out.copyCurrentEvent(tokens);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing YAML to memory", e);
        }
        return text.toString();
    }
}
