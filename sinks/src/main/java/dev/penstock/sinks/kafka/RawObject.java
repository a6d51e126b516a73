package dev.penstock.sinks.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.penstock.sinks.InvalidEventException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A JSON object whose members keep their bytes. Kafka compares keys as bytes, so the tombstone of an old key must spell it
 * exactly as the earlier records did. Immutable.
 */
final class RawObject {

    /** The size of an event is limited already, and a json column may have any depth. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    /** The name stands in {@code bytes} from {@code start}, and the value from {@code valueStart} to {@code end}. */
    private record Member(byte[] bytes, int start, int valueStart, int end) {}

    private final Map<String, Member> members;

    private RawObject(Map<String, Member> members) {
        this.members = members;
    }

    /** Anything but an object, such as null or no bytes at all, has no members. */
    static RawObject of(byte[] json) {
        Map<String, Member> members = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(json)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            while (isObject && parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                int start = (int) parser.currentTokenLocation().getByteOffset();
                parser.nextToken();
                int valueStart = (int) parser.currentTokenLocation().getByteOffset();
                parser.skipChildren().finishToken();
                int end = (int) parser.currentLocation().getByteOffset();
                members.put(name, new Member(json, start, valueStart, end));
            }
        } catch (IOException e) {
            // The message of the parser would quote the row.
            throw new InvalidEventException("the event cannot be read as JSON");
        }
        return new RawObject(members);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** Returns no bytes if there is no such member. */
    byte[] value(String name) {
        Member member = members.get(name);
        return member == null ? new byte[0] : Arrays.copyOfRange(member.bytes, member.valueStart, member.end);
    }

    RawObject object(String name) {
        return of(value(name));
    }

    /** Returns this object with the values of the other one, for the members that both have. */
    RawObject overlaidWith(RawObject other) {
        Map<String, Member> changed = new LinkedHashMap<>(members);
        changed.replaceAll(other.members::getOrDefault);
        return new RawObject(changed);
    }

    /** @param name needs no escapes */
    RawObject with(String name, byte[] value) {
        byte[] head = ('"' + name + "\":").getBytes(UTF_8);
        byte[] bytes = Arrays.copyOf(head, head.length + value.length);
        System.arraycopy(value, 0, bytes, head.length, value.length);
        Map<String, Member> changed = new LinkedHashMap<>(members);
        changed.put(name, new Member(bytes, 0, head.length, bytes.length));
        return new RawObject(changed);
    }

    RawObject with(String name, String json) {
        return with(name, json.getBytes(UTF_8));
    }

    byte[] bytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write('{');
        for (Member member : members.values()) {
            if (out.size() > 1) {
                out.write(',');
            }
            out.write(member.bytes, member.start, member.end - member.start);
        }
        out.write('}');
        return out.toByteArray();
    }
}
