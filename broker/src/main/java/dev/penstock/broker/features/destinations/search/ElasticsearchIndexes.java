package dev.penstock.broker.features.destinations.search;

import static dev.penstock.broker.features.destinations.search.ElasticsearchErrors.success;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.destinations.search.SearchHttp.Response;
import dev.penstock.sinks.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the indexes of one sink, and adds fields to their mappings. It creates an index without fields and reads it back, so that the
 * user's index templates come first. It is for one thread.
 */
final class ElasticsearchIndexes {

    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchIndexes.class);

    /**
     * The server remembers the version of a deleted document for {@code gc_deletes}, and refuses late requests for that long.
     * With {@code ignore_malformed} a value such as the timestamp infinity does not keep the rest of its row from being found.
     */
    private static final Map<String, Object> NEW_INDEX =
            Map.of("index.gc_deletes", "10m", "index.mapping.ignore_malformed", true);

    /** The member of an index's {@code _meta} that says whose offsets its versions are. */
    private static final String STREAM = "penstock_stream";

    private static final Outcome OTHER_STREAM = Outcome.misconfigured(
            "the index was filled from another stream or cluster, whose offsets would make the server"
                    + " ignore these events; delete the index, or change the setting index");

    private static final int MAX_KNOWN_INDEXES = 10_000;

    /** The server limits the first line of a request to 4 KiB. */
    private static final int MAX_LIST_CHARACTERS = 2_000;

    /** The server gives a text that it maps by itself this further field, so queries work on both kinds of index. */
    private static final Map<String, Object> KEYWORD =
            Map.of("keyword", Map.of("type", "keyword", "ignore_above", 256));

    /** What is known of an index. The sink adds fields only to one that it {@code manages}. */
    private record Index(boolean manages, Set<String> declared) {}

    private final Api api;
    private final Map<String, Index> known = new HashMap<>();
    private String stream = "";

    ElasticsearchIndexes(Api api) {
        this.api = api;
    }

    /** Forgets the indexes that were deleted, because a write would create them again with guessed types. */
    void begin(String ofStream, Set<String> names) {
        stream = ofStream;
        if (known.size() > MAX_KNOWN_INDEXES) {
            known.clear();
        }
        List<String> some = new ArrayList<>();
        int characters = 0;
        for (String name : names) {
            Index index = known.get(name);
            if (index != null && index.manages) {
                some.add(name);
                characters += Api.encode(name).length() + 1;
            }
            if (characters > MAX_LIST_CHARACTERS) {
                forgetDeleted(some);
                some.clear();
                characters = 0;
            }
        }
        forgetDeleted(some);
    }

    private void forgetDeleted(List<String> names) {
        if (!names.isEmpty()) {
            String list = names.stream().map(Api::encode).collect(Collectors.joining(","));
            JsonNode found = Documents.parse(
                    api.call("GET", "/" + list + "/_mapping?ignore_unavailable=true&filter_path=**._meta." + STREAM)
                            .body());
            names.stream().filter(name -> !found.has(name)).forEach(known::remove);
        }
    }

    void declare(String name, List<Field> fields) {
        Index index = known.computeIfAbsent(name, this::open);
        if (!index.manages || fields.stream().allMatch(field -> index.declared.contains(field.name()))) {
            return;
        }
        List<JsonNode> mappings = mappings(name);
        Map<String, Object> added = new LinkedHashMap<>();
        for (Field field : fields) {
            if (mappings.stream().allMatch(mapping -> leavesToGuessing(mapping, field))) {
                added.put(field.name(), definition(field.kind()));
            }
        }
        if (!added.isEmpty() && isRefused(api.call("PUT", path(name) + "/_mapping", Map.of("properties", added)))) {
            LOG.warn(
                    "A search server has refused the types of {} fields and will guess them; allow the sink's user to update mappings, or raise index.mapping.total_fields.limit",
                    added.size());
        }
        fields.forEach(field -> index.declared.add(field.name()));
    }

    /** If the server does not let the sink create the index, the first write does that, or says why it cannot. */
    private Index open(String name) {
        Response response = api.call("GET", path(name) + "/_mapping?filter_path=**._meta." + STREAM);
        if (response.status() == 404) {
            Object index = Map.of("settings", NEW_INDEX, "mappings", Map.of("_meta", Map.of(STREAM, stream)));
            return new Index(!isRefused(api.call("PUT", path(name), index)), new HashSet<>());
        }
        List<String> streams =
                response.status() == 403 ? List.of() : success(response).findValuesAsText(STREAM);
        if (!streams.stream().allMatch(stream::equals)) {
            throw new RequestFailed(OTHER_STREAM);
        }
        return new Index(!streams.isEmpty(), new HashSet<>());
    }

    List<Field> misfits(String name, List<Field> fields) {
        List<JsonNode> mappings = mappings(name);
        return fields.stream()
                .filter(field -> mappings.stream()
                        .flatMap(mapping -> kindIn(mapping, field).stream())
                        .anyMatch(kind -> !kind.holds(field.kind())))
                .toList();
    }

    /** Returns several for an alias, and none if the index is missing or the user may not read its mapping. */
    private List<JsonNode> mappings(String name) {
        Response response = api.call("GET", path(name) + "/_mapping");
        return response.status() == 403 || response.status() == 404
                ? List.of()
                : success(response)
                        .valueStream()
                        .map(index -> index.path("mappings"))
                        .toList();
    }

    /** Returns false if the field has a type, or if the user has said what is to happen to new fields. */
    private static boolean leavesToGuessing(JsonNode mapping, Field field) {
        JsonNode object = mapping;
        for (String name : field.path()) {
            if (!object.path("dynamic").asText("true").equals("true")
                    || !object.path("enabled").asBoolean(true)
                    || !object.path("type").asText("object").equals("object")) {
                return false;
            }
            object = object.path("properties").path(name);
        }
        return object.isMissingNode() && mapping.path("dynamic_templates").isEmpty();
    }

    private static Optional<Field.Kind> kindIn(JsonNode mapping, Field field) {
        JsonNode definition = mapping;
        for (String name : field.path()) {
            definition = definition.path("properties").path(name);
        }
        return Optional.ofNullable(
                switch (definition.path("type").asText(definition.isObject() ? "object" : "")) {
                    case "boolean" -> Field.Kind.BOOLEAN;
                    case "byte", "short", "integer", "long" -> Field.Kind.INTEGER;
                    case "half_float", "float", "scaled_float", "double" -> Field.Kind.DECIMAL;
                    case "date", "date_nanos" -> Field.Kind.DATE;
                    case "keyword", "text" -> Field.Kind.TEXT;
                    case "object", "nested" -> Field.Kind.STORED;
                    default -> null;
                });
    }

    private static Map<String, Object> definition(Field.Kind kind) {
        return switch (kind) {
            case BOOLEAN -> Map.of("type", "boolean");
            case INTEGER -> Map.of("type", "long");
            case DECIMAL, VECTOR -> Map.of("type", "double");
            case DATE -> Map.of("type", "date");
            case KEYWORD -> Map.of("type", "keyword", "ignore_above", 8_191, "fields", KEYWORD);
            case TEXT -> Map.of("type", "text", "fields", KEYWORD);
            case STORED -> Map.of("type", "object", "enabled", false);
        };
    }

    /** Throws {@link RequestFailed} for a failure that will pass, such as a blocked index. */
    private static boolean isRefused(Response response) {
        if ((response.status() == 400 || response.status() == 403) && !ElasticsearchErrors.willPass(response)) {
            return true;
        }
        success(response);
        return false;
    }

    private static String path(String index) {
        return "/" + Api.encode(index);
    }
}
