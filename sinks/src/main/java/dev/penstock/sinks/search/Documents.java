package dev.penstock.sinks.search;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.sinks.json.Json;
import dev.penstock.sinks.json.Output;
import dev.penstock.sinks.json.RawJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Edits documents in place, and reads the other JSON of requests and responses as trees. No function changes its arguments. */
final class Documents {

    /** Limits the recursion over a document. No search server indexes one that is nearly as deep. */
    static final int MAX_DEPTH = 500;

    /** Keeps the value of a column whose name the server needs for the id of the document. */
    static final String DISPLACED_ID = "penstock_row_id";

    /** Postgres' numeric has 131,072 digits before the point and 16,383 after it. */
    private static final int MAX_NUMBER_CHARACTERS = 150_000;

    /** Bounds a tree. The response to the largest batch has about half as many tokens if each of its documents is refused. */
    private static final int MAX_TOKENS = 100_000;

    /** An id has at most 512 bytes, and an escape has six. */
    private static final int MAX_ID_BYTES = 4_096;

    /** Requests and responses put further levels around a document. */
    private static final JsonMapper JSON = mapper(2 * MAX_DEPTH);

    private Documents() {}

    private static JsonMapper mapper(int maxDepth) {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(maxDepth)
                                .maxTokenCount(MAX_TOKENS)
                                .maxNumberLength(MAX_NUMBER_CHARACTERS)
                                .maxStringLength(Integer.MAX_VALUE)
                                .maxNameLength(Integer.MAX_VALUE)
                                .build())
                        .streamWriteConstraints(StreamWriteConstraints.builder()
                                .maxNestingDepth(maxDepth)
                                .build())
                        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                        .build())
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .build();
    }

    static ObjectNode empty() {
        return JSON.createObjectNode();
    }

    /** Returns the missing node if the bytes are not JSON within the limits. The parser's message would quote values. */
    static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException | NumberFormatException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the lines that are not empty. It stops after one more than expected. */
    static List<RawJson> lines(byte[] lines, int expected) {
        List<RawJson> values = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= lines.length && values.size() <= expected; i++) {
            if (i == lines.length || lines[i] == '\n') {
                if (i > start) {
                    values.add(new RawJson(lines, start, i));
                }
                start = i + 1;
            }
        }
        return values;
    }

    static byte[] bytes(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a part of a response is a whole object. */
    static boolean isObject(RawJson value) {
        return value.isObject() && value.depth() < Integer.MAX_VALUE;
    }

    /** Reads a value that may be an id or a version, and returns the missing node for a larger one. */
    static JsonNode parseShort(Json value) {
        return Output.lengthOf(value::writeTo) <= MAX_ID_BYTES ? parse(value.bytes()) : MissingNode.getInstance();
    }

    /**
     * Returns the document with the values that the earlier one has at these paths.
     *
     * @param level how many names of each path lead to the two documents
     * @param notFound gets the other paths
     */
    static Json filled(Json document, Json earlier, List<List<String>> paths, int level, List<List<String>> notFound) {
        Map<String, List<List<String>>> byName = new LinkedHashMap<>();
        paths.forEach(path -> byName.computeIfAbsent(path.get(level), name -> new ArrayList<>())
                .add(path));
        Map<String, Json> own = document.members(byName.keySet());
        Map<String, Json> found = earlier.members(byName.keySet());
        Map<String, Json> edits = new LinkedHashMap<>();
        byName.forEach((name, below) -> {
            Json value = found.get(name);
            if (value == null) {
                notFound.addAll(below);
            } else if (below.stream().anyMatch(path -> path.size() == level + 1)) {
                edits.put(name, value);
            } else {
                edits.put(name, filled(own.getOrDefault(name, RawJson.ABSENT), value, below, level + 1, notFound));
            }
        });
        edits.values().removeIf(RawJson.ABSENT::equals);
        return edits.isEmpty() ? document : document.with(edits);
    }

    /** Puts the id into a field. If the field has another value, that value moves to {@link #DISPLACED_ID}. */
    static Json withId(Json document, String field, String id) {
        Json own = document.member(field);
        Json named = document.with(field, RawJson.string(id));
        if (own.equals(RawJson.ABSENT)) {
            return named;
        }
        JsonNode value = parseShort(own);
        return value.isValueNode() && value.asText().equals(id) ? named : named.with(DISPLACED_ID, own);
    }
}
