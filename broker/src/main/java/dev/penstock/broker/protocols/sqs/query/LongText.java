package dev.penstock.broker.protocols.sqs.query;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.POJONode;
import dev.penstock.broker.http.Json;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

/** The body of a message in short parts, so that no step of a translation copies it whole. No part ends within a character. */
record LongText(List<String> parts) implements JsonSerializable {

    /** Reads the string at which the parser stands. */
    static LongText read(JsonParser parser) throws IOException {
        List<String> parts = new ArrayList<>();
        StringBuilder rest = new StringBuilder();
        parser.getText(new Writer() {
            @Override
            public void write(char[] characters, int from, int length) {
                rest.append(characters, from, length);
                int end = rest.length()
                        - (!rest.isEmpty() && Character.isHighSurrogate(rest.charAt(rest.length() - 1)) ? 1 : 0);
                parts.add(rest.substring(0, end));
                rest.delete(0, end);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        parts.add(rest.toString());
        return new LongText(parts);
    }

    static List<String> partsOf(JsonNode text) {
        return text instanceof POJONode node && node.getPojo() instanceof LongText found
                ? found.parts
                : List.of(text.asText());
    }

    @Override
    public void serialize(JsonGenerator out, SerializerProvider unused) throws IOException {
        out.writeRawValue("\"");
        for (String part : parts) {
            String quoted = Json.text(part);
            out.writeRaw(quoted.substring(1, quoted.length() - 1));
        }
        out.writeRaw('"');
    }

    @Override
    public void serializeWithType(JsonGenerator out, SerializerProvider provider, TypeSerializer unused)
            throws IOException {
        serialize(out, provider);
    }
}
