package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The references to environment variables inside the texts of a resource file. Pure. */
final class TextVariables {

    /** A second dollar sign in front makes it plain text. */
    private static final Pattern REFERENCE = Pattern.compile("(\\$?)\\$\\{([A-Za-z_][A-Za-z0-9_]*)(?::-([^}]*))?}");

    /** @param key of the text in the file */
    record Reference(String key, String name, Optional<String> fallback) {}

    private TextVariables() {}

    /** Returns a copy with a value for each reference. A value is not searched for further references. */
    static JsonNode replaced(JsonNode node, String key, Function<Reference, String> values) {
        return rewritten(
                node,
                key,
                (at, match) -> match.group(1).isEmpty()
                        ? values.apply(new Reference(at, match.group(2), Optional.ofNullable(match.group(3))))
                        : match.group().substring(1));
    }

    /** Returns a copy from which {@link #replaced} makes the original. */
    static JsonNode escaped(JsonNode node) {
        return rewritten(node, "", (at, match) -> "$" + match.group());
    }

    private static JsonNode rewritten(JsonNode node, String key, BiFunction<String, MatchResult, String> rewrite) {
        if (node instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            // The rules of a transform have their tables as names.
            object.forEachEntry((name, value) ->
                    copy.set(rewritten(name, key, rewrite), rewritten(value, key + "." + name, rewrite)));
            return copy;
        }
        if (node instanceof ArrayNode array) {
            return array.arrayNode()
                    .addAll(array.valueStream()
                            .map(item -> rewritten(item, key, rewrite))
                            .toList());
        }
        return node.isTextual() ? TextNode.valueOf(rewritten(node.asText(), key, rewrite)) : node;
    }

    private static String rewritten(String text, String key, BiFunction<String, MatchResult, String> rewrite) {
        return REFERENCE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(rewrite.apply(key, match)));
    }
}
