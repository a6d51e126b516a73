package dev.penstock.broker.cli.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What {@code penstock dev} takes from a resource file. Pure.
 *
 * @param leftOut the kind and the name of each resource that must not run
 */
public record Declared(List<Resource> resources, List<String> leftOut, List<String> notes) {
    public static final Declared NOTHING = new Declared(List.of(), List.of(), List.of());

    private static final String SOURCES = "sources";

    /** @param place file, line, kind and name, for messages */
    public record Resource(String section, String place, ObjectNode members) {
        String name() {
            return members.path("name").asText();
        }

        String kindAndName() {
            return section.replaceFirst("s$", "") + " " + name();
        }

        @Override
        public String toString() {
            return place;
        }
    }

    /** A file without a source can name the stream of one that the nodes of production have in their configuration. */
    public String stream() {
        return resources.stream()
                .map(one -> Set.of(SOURCES, "streams").contains(one.section())
                        ? one.name()
                        : one.members().path("stream").asText())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("main");
    }

    List<Resource> besideTheSource() {
        return resources.stream().filter(one -> !one.section().equals(SOURCES)).toList();
    }

    List<String> tables() {
        return source().map(source -> texts(source.path("tables"))).orElse(List.of());
    }

    List<String> oldValues() {
        return source().map(source -> texts(source.path("old_values"))).orElse(List.of());
    }

    /** Returns the name that the publication has in production. */
    String publication() {
        return source().map(source -> source.path("publication").textValue()).orElse("penstock");
    }

    /** Returns false for an export that was made while the database did not respond. */
    boolean knowsExcludedColumns() {
        return source().filter(source -> source.path("excluded_columns").isTextual())
                .isEmpty();
    }

    Map<String, List<String>> excludedColumns() {
        Map<String, List<String>> columns = new TreeMap<>();
        source().ifPresent(source ->
                source.path("excluded_columns").forEachEntry((table, names) -> columns.put(table, texts(names))));
        return columns;
    }

    /** Returns the settings that give events the form which they have in production. */
    Map<String, Object> settings() {
        Map<String, Object> settings = new TreeMap<>(Map.of("numeric", "string", "bigint", "safe", "whole_rows", true));
        source().ifPresent(source -> source.forEachEntry(settings::put));
        settings.keySet()
                .removeAll(Set.of(
                        "name", "url", "publication", "tables", "added_tables", "excluded_columns", "old_values"));
        return settings;
    }

    private Optional<ObjectNode> source() {
        return resources.stream()
                .filter(one -> one.section().equals(SOURCES))
                .findFirst()
                .map(Resource::members);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
