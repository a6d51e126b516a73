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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Reads, writes and copies JSON without rounding any number. No function changes its arguments. */
final class Documents {

    /** Limits the recursion over a document. No search server indexes one that is nearly as deep. */
    static final int MAX_DEPTH = 500;

    /** Keeps the value of a column whose name the server needs for the id of the document. */
    static final String DISPLACED_ID = "penstock_row_id";

    /** Postgres' numeric has 131,072 digits before the point and 16,383 after it. */
    static final int MAX_NUMBER_CHARACTERS = 150_000;

    private static final JsonMapper EVENTS = mapper(MAX_DEPTH);

    /** Requests and responses put further levels around a document. */
    private static final JsonMapper JSON = mapper(2 * MAX_DEPTH);

    private Documents() {}

    private static JsonMapper mapper(int maxDepth) {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(maxDepth)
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
        return parse(JSON, json, 0, json.length);
    }

    /** Also returns the missing node if the JSON is deeper than {@link #MAX_DEPTH}. */
    static JsonNode parseEvent(byte[] json) {
        return parse(EVENTS, json, 0, json.length);
    }

    private static JsonNode parse(JsonMapper mapper, byte[] json, int from, int to) {
        try {
            return mapper.readTree(json, from, to - from);
        } catch (IOException | NumberFormatException e) {
            return MissingNode.getInstance();
        }
    }

    /** Reads one value from each line that is not empty. */
    static List<JsonNode> parseLines(byte[] lines) {
        List<JsonNode> values = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= lines.length; i++) {
            if (i == lines.length || lines[i] == '\n') {
                if (i > start) {
                    values.add(parse(JSON, lines, start, i));
                }
                start = i + 1;
            }
        }
        return values;
    }

    /** Writes one line, also if a json column has line breaks. */
    static byte[] bytes(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] lines(List<? extends JsonNode> values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (JsonNode value : values) {
            out.writeBytes(bytes(value));
            out.write('\n');
        }
        return out.toByteArray();
    }

    static JsonNode at(JsonNode document, List<String> path) {
        JsonNode value = document;
        for (String name : path) {
            value = value.path(name);
        }
        return value;
    }

    static ObjectNode with(JsonNode document, List<String> path, JsonNode value) {
        ObjectNode copy = copy(document);
        String name = path.get(0);
        copy.set(name, path.size() == 1 ? value : with(document.path(name), path.subList(1, path.size()), value));
        return copy;
    }

    /** Copies the top level. What is not an object becomes an empty one. */
    static ObjectNode copy(JsonNode document) {
        return document instanceof ObjectNode object ? empty().setAll(object) : empty();
    }

    /** Puts the id into a field. If the field has another value, that value moves to {@link #DISPLACED_ID}. */
    static ObjectNode withId(ObjectNode document, String field, String id) {
        ObjectNode copy = copy(document);
        JsonNode own = document.path(field);
        if (!own.isMissingNode() && !(own.isValueNode() && own.asText().equals(id))) {
            copy.set(DISPLACED_ID, own);
        }
        return copy.put(field, id);
    }
}
