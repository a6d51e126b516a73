package dev.penstock.broker.http.pulse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The row of one event while a filter looks at it, within a budget. Values are JSON with all their digits. One thread. */
final class StoredRow {

    /** As many as an expression of a group's filter has: about one for each character that is read. */
    private static final long MAX_STEPS = 20_000_000;

    private static final ObjectMapper EXACT = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(Integer.MAX_VALUE)
                            .maxNumberLength(Integer.MAX_VALUE)
                            .maxNameLength(Integer.MAX_VALUE)
                            .maxStringLength(Integer.MAX_VALUE)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    private final Map<String, byte[]> values;
    private final Map<String, JsonNode> documents = new HashMap<>();
    private long steps;

    /** @param values by column */
    StoredRow(Map<String, byte[]> values) {
        this.values = values;
    }

    /** Tests a value that is not null. Undecided if the event lacks it, or if it does not have the type of its field. */
    Truth test(ModelColumn column, Function<byte[], Truth> test) {
        byte[] json = values.get(column.field().column());
        if (json == null || !spend(json.length)) {
            return Truth.UNDECIDED;
        }
        try {
            return isNull(json) ? Truth.NULL : test.apply(json);
        } catch (IllegalArgumentException | ArithmeticException notOfTheType) {
            return Truth.UNDECIDED;
        }
    }

    /** Like {@link #test}, for a value of type Json. */
    Truth testDocument(ModelColumn column, Function<JsonNode, Truth> test) {
        return test(
                column,
                json -> test.apply(documents.computeIfAbsent(column.field().column(), name -> tree(json))));
    }

    Truth isNull(ModelColumn column) {
        byte[] json = values.get(column.field().column());
        return json == null ? Truth.UNDECIDED : Truth.of(isNull(json));
    }

    /** Returns false when the budget is used up. */
    boolean spend(long more) {
        steps += more;
        return steps <= MAX_STEPS;
    }

    static boolean isNull(byte[] json) {
        return json[0] == 'n';
    }

    static boolean isArray(byte[] json) {
        return json[0] == '[';
    }

    static List<byte[]> elements(byte[] array) {
        if (!isArray(array)) {
            throw new IllegalArgumentException("expected an array");
        }
        List<byte[]> elements = new ArrayList<>();
        try (JsonParser parser = EXACT.createParser(array)) {
            parser.nextToken();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                int from = (int) parser.currentTokenLocation().getByteOffset();
                parser.skipChildren();
                parser.finishToken();
                elements.add(Arrays.copyOfRange(
                        array, from, (int) parser.currentLocation().getByteOffset()));
            }
            return elements;
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON that this node has made", e);
        }
    }

    private static JsonNode tree(byte[] json) {
        try {
            return EXACT.readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException("expected JSON whose numbers are in the range of numeric", e);
        }
    }
}
