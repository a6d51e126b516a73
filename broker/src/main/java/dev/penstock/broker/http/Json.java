package dev.penstock.broker.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** JSON in and out. Input is strict: no duplicate members, nothing after the end, bounded depth. Stateless. */
public final class Json {

    /** Deeper than any request; shallow enough for any stack. */
    private static final int MAX_DEPTH = 32;

    private static final int MAX_NUMBER_LENGTH = 64;
    private static final int MAX_NAME_LENGTH = 1_024;

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxNumberLength(MAX_NUMBER_LENGTH)
                            .maxNameLength(MAX_NAME_LENGTH)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final ObjectMapper TRUSTED = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build());

    private Json() {}

    /** Writes one JSON value. */
    public interface Writer {
        void write(JsonGenerator out) throws IOException;
    }

    /** The bytes that the writer writes. */
    public static byte[] bytes(Writer writer) {
        return Pieces.joined(pieces(writer));
    }

    /** For JSON that may have megabytes. */
    public static List<byte[]> pieces(Writer writer) {
        return pieces(Long.MAX_VALUE, writer);
    }

    /** Throws {@link Pieces.TooLarge}. */
    public static List<byte[]> pieces(long maxBytes, Writer writer) {
        Pieces bytes = new Pieces(maxBytes);
        try (JsonGenerator out = MAPPER.getFactory().createGenerator(bytes)) {
            writer.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory", e);
        }
        return bytes.list();
    }

    /** Writes a member whose text is ASCII without anything to escape, such as an id that this node made. */
    public static void writePlain(JsonGenerator out, SerializableString name, String ascii) throws IOException {
        byte[] bytes = ascii.getBytes(StandardCharsets.ISO_8859_1);
        out.writeFieldName(name);
        out.writeRawUTF8String(bytes, 0, bytes.length);
    }

    /** Writes a member whose value is JSON already, so that its numbers keep every digit. */
    public static void writeRaw(JsonGenerator out, String name, JsonSlice value) throws IOException {
        out.writeFieldName(name);
        // The generator takes raw values only as text, so the bytes go past it.
        out.writeRawValue("");
        out.flush();
        ((OutputStream) out.getOutputTarget()).write(value.bytes(), value.from(), value.length());
    }

    /** The text as a JSON string. */
    public static String text(String value) {
        return new String(bytes(out -> out.writeString(value)), StandardCharsets.UTF_8);
    }

    /** An object; no bytes at all mean an empty one. Anything else is refused. */
    public static ObjectNode object(byte[] body) {
        if (body.length == 0) {
            return MAPPER.createObjectNode();
        }
        JsonNode node;
        try {
            node = MAPPER.readTree(body);
        } catch (StreamConstraintsException e) {
            throw HttpFailure.invalid("expected JSON of at most " + MAX_DEPTH + " levels, with numbers of at most "
                    + MAX_NUMBER_LENGTH + " digits and names of at most " + MAX_NAME_LENGTH + " characters");
        } catch (JsonProcessingException e) {
            throw HttpFailure.invalid("the body is not well-formed JSON" + where(e));
        } catch (IOException e) {
            throw HttpFailure.invalid("the body is not text in UTF-8");
        }
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw HttpFailure.invalid("expected a JSON object as the body");
    }

    /** An object that this node made itself. Read events with {@link JsonSlice}, because a tree takes many times their size. */
    public static ObjectNode trustedObject(byte[] json) {
        try {
            return (ObjectNode) TRUSTED.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON that this node has made", e);
        }
    }

    /** Returns a parser for JSON that this node made itself. */
    public static JsonParser trustedParser(List<byte[]> pieces) throws IOException {
        return TRUSTED.createParser(new SequenceInputStream(Collections.enumeration(
                pieces.stream().map(ByteArrayInputStream::new).toList())));
    }

    /** Returns a copy of each member of a valid object, in order; none of any other value. */
    public static Map<String, byte[]> membersOf(byte[] json) {
        Map<String, byte[]> members = new LinkedHashMap<>();
        JsonSlice.of(json).forEachMember((name, value) -> members.put(name, value.copy()));
        return members;
    }

    /** Returns the object with these members, which are JSON already. */
    public static byte[] objectOf(Map<String, byte[]> members) {
        JsonOutput object = JsonOutput.object();
        members.forEach((name, value) -> object.put(name, JsonSlice.of(value)));
        return object.finish().bytes();
    }

    /** A value that this node made itself as text: a string's characters, of all else its JSON. */
    public static String textOf(byte[] json) {
        return JsonSlice.of(json).text();
    }

    private static String where(JsonProcessingException e) {
        return e.getLocation() == null
                ? ""
                : ", at line " + e.getLocation().getLineNr() + ", column "
                        + e.getLocation().getColumnNr();
    }
}
