package dev.penstock.broker.plan.filter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the members that an expression names out of a fragment, and skips all others. Of a member that is there twice (the
 * type json keeps both) the last counts, as in Postgres. One use.
 */
final class FragmentReader {

    /** Elements of one array that {@code in} compares. */
    static final int MAX_ELEMENTS = 100_000;

    /** Fragments are made by this product, and bounded by the size of an event. Names are foreign: not interned. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final JsonSlice json;
    private final JsonParser parser;
    private final Value[] slots;

    private FragmentReader(JsonSlice json, JsonParser parser, Value[] slots) {
        this.json = json;
        this.parser = parser;
        this.slots = slots;
    }

    static JsonParser parser(JsonSlice json) throws IOException {
        return FACTORY.createParser(json.bytes(), json.from(), json.length());
    }

    /** Fills the slots of the tree; those of members that are not there become {@link Value.Missing#ABSENT}. */
    static void read(JsonSlice json, MemberTree tree, Value[] slots) throws IOException {
        try (JsonParser parser = parser(json)) {
            FragmentReader reader = new FragmentReader(json, parser, slots);
            reader.clear(tree);
            parser.nextToken();
            reader.readMember(tree, true);
        }
    }

    /** The strings of an array of strings. */
    static List<String> texts(JsonSlice json) throws IOException {
        List<String> texts = new ArrayList<>();
        try (JsonParser parser = parser(json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.VALUE_STRING) {
                    texts.add(parser.getText());
                }
            }
        }
        return texts;
    }

    private void clear(MemberTree tree) {
        for (int slot : tree.slots()) {
            slots[slot] = Value.Missing.ABSENT;
        }
    }

    /**
     * The parser stands at the first token of the value, and afterwards at its last.
     *
     * @param outermost the columns of a row are there once each: the rest needs no look when all are found
     */
    private void readMember(MemberTree tree, boolean outermost) throws IOException {
        JsonToken token = parser.currentToken();
        int start = tree.keepsJson() || tree.withElements() ? json.startOfToken(parser) : 0;
        if (token == JsonToken.START_OBJECT) {
            put(tree, Value.Structure.OBJECT);
            if (tree.names().isEmpty()) {
                parser.skipChildren();
            } else {
                readObject(tree, outermost);
            }
        } else if (token == JsonToken.START_ARRAY) {
            put(tree, Value.Structure.ARRAY);
            if (tree.indexes().isEmpty() && !tree.withElements()) {
                parser.skipChildren();
            } else {
                readArray(tree, start);
            }
        } else if (tree.slot() >= 0) {
            put(tree, scalar(parser));
        }
        if (tree.keepsJson() && slots[tree.slot()] instanceof Value.Structure) {
            put(tree, new Value.Json(outermost ? json : upToHere(start)));
        }
    }

    /** The parser stands at the bracket that ends the value. */
    private JsonSlice upToHere(int start) {
        return new JsonSlice(json.bytes(), start, json.startOfToken(parser) + 1 - start);
    }

    private void readObject(MemberTree tree, boolean outermost) throws IOException {
        int missing = tree.names().size();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            MemberTree member = tree.names().get(parser.currentName());
            parser.nextToken();
            if (member == null) {
                parser.skipChildren();
                continue;
            }
            if (!outermost) {
                clear(member);
            }
            readMember(member, false);
            if (outermost && --missing == 0) {
                return;
            }
        }
    }

    private void readArray(MemberTree tree, int start) throws IOException {
        List<Value> elements = new ArrayList<>();
        for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
            if (parser.currentToken() == null) {
                return;
            }
            if (tree.withElements() && elements.size() <= MAX_ELEMENTS) {
                elements.add(scalar(parser));
            }
            MemberTree member = tree.indexes().get(i);
            if (member == null) {
                parser.skipChildren();
            } else {
                readMember(member, false);
            }
        }
        if (tree.withElements()) {
            put(tree, new Value.Elements(elements, upToHere(start)));
        }
    }

    private void put(MemberTree tree, Value value) {
        if (tree.slot() >= 0) {
            slots[tree.slot()] = value;
        }
    }

    private static Value scalar(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case VALUE_NULL -> Value.Missing.NULL;
            case VALUE_TRUE -> Value.Bool.TRUE;
            case VALUE_FALSE -> Value.Bool.FALSE;
            case VALUE_STRING -> new Value.Text(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getText());
            case START_OBJECT -> Value.Structure.OBJECT;
            case START_ARRAY -> Value.Structure.ARRAY;
            default -> throw new IOException("expected a value, but got " + token);
        };
    }

    static Value number(String text) {
        Numeral numeral = Numeral.parse(text);
        return numeral == null
                ? new Value.Failed("a number with an exponent too large")
                : new Value.Numeric(numeral, text);
    }

    /** Slots of members none of which is there yet. */
    static Value[] slots(int count) {
        Value[] slots = new Value[count];
        Arrays.fill(slots, Value.Missing.ABSENT);
        return slots;
    }
}
