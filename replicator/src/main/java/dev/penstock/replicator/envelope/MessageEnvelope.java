package dev.penstock.replicator.envelope;

import dev.penstock.storage.json.JsonString;
import dev.penstock.storage.json.MalformedJsonException;
import dev.penstock.storage.json.StrictJsonReader;
import dev.penstock.storage.json.Utf8;
import dev.penstock.storage.model.SendOptions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The envelope of a message to a queue: a JSON object, of which all but the body may be missing or null. The replicator obeys
 * delay, group and dedup, and consumers see what is in it. Both read it here, so that they agree on what is malformed.
 *
 * @param uuid the MessageId; empty = the id of the event
 * @param attributes the sender's, and {@link #TRACE_HEADER}
 * @param delaySeconds empty = the queue's delay
 */
public record MessageEnvelope(
        Optional<String> uuid,
        SortedMap<String, MessageAttribute> attributes,
        OptionalInt delaySeconds,
        Optional<String> group,
        Optional<String> dedup,
        JsonString body) {

    /** A system attribute among the sender's, which cannot have this name. It is exempt from their rules. */
    public static final String TRACE_HEADER = "AWS.TraceHeader";

    /** The group of messages that name none. They are in order among themselves. */
    public static final String DEFAULT_GROUP = "default";

    private static final String NO_BODY = "expected the member body, a string";
    private static final int MAX_ID_CHARACTERS = 128;
    private static final int MAX_DEPTH = 32;
    private static final List<String> MEMBERS = List.of("uuid", "attributes", "delay", "group", "dedup", "body");
    private static final List<String> ATTRIBUTE_MEMBERS = List.of("DataType", "StringValue", "BinaryValue");

    /** The envelope keeps the bytes for its body: read that before they change. */
    public static MessageEnvelope parse(byte[] bytes, int start, int end) throws MalformedEnvelopeException {
        if (!Utf8.isValid(bytes, start, end)) {
            throw new MalformedEnvelopeException("expected text in UTF-8");
        }
        try {
            return read(new StrictJsonReader(bytes, start, end));
        } catch (MalformedJsonException e) {
            throw e.isUnpairedSurrogate()
                    ? new MalformedEnvelopeException(String.valueOf(e.getMessage()))
                    : MalformedEnvelopeException.notJson();
        }
    }

    private static MessageEnvelope read(StrictJsonReader json) throws MalformedEnvelopeException {
        Optional<String> uuid = Optional.empty();
        SortedMap<String, MessageAttribute> attributes = new TreeMap<>();
        OptionalInt delay = OptionalInt.empty();
        Optional<String> group = Optional.empty();
        Optional<String> dedup = Optional.empty();
        JsonString body = null;
        MemberNames names = new MemberNames(MEMBERS);
        for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
            String name = names.next(json.name());
            boolean absent = json.skipNull();
            switch (name) {
                case "uuid" -> uuid = absent ? uuid : Optional.of(uuid(json));
                case "attributes" -> attributes = absent ? attributes : attributes(json);
                case "delay" -> delay = absent ? delay : OptionalInt.of(delay(json));
                case "group" -> group = absent ? group : Optional.of(id(name, json));
                case "dedup" -> dedup = absent ? dedup : Optional.of(id(name, json));
                case "body" -> body = absent ? null : body(json);
                default ->
                    throw new MalformedEnvelopeException(
                            "expected the members uuid, attributes, delay, group, dedup and body, no others");
            }
        }
        json.expectEnd();
        if (body == null) {
            throw new MalformedEnvelopeException(NO_BODY);
        }
        return new MessageEnvelope(uuid, attributes, delay, group, dedup, body);
    }

    private static JsonString body(StrictJsonReader json) throws MalformedEnvelopeException {
        if (json.peek() != '"') {
            throw new MalformedEnvelopeException(NO_BODY);
        }
        return json.string();
    }

    private static String uuid(StrictJsonReader json) throws MalformedEnvelopeException {
        String text = json.peek() == '"' ? json.string().text() : "";
        if (!isUuid(text)) {
            throw new MalformedEnvelopeException("expected uuid to be a UUID");
        }
        return text.toLowerCase(Locale.ROOT);
    }

    private static boolean isUuid(String text) {
        boolean valid = text.length() == 36;
        for (int i = 0; i < text.length() && valid; i++) {
            char c = text.charAt(i);
            boolean dash = i == 8 || i == 13 || i == 18 || i == 23;
            // A look-up in a table: a processor cannot predict comparisons of random digits.
            valid = dash ? c == '-' : (c < 0x80 && Character.digit(c, 16) >= 0);
        }
        return valid;
    }

    private static int delay(StrictJsonReader json) throws MalformedEnvelopeException {
        String text = json.number();
        int seconds = text.isEmpty() || (text.length() > 1 && text.charAt(0) == '0') ? -1 : 0;
        for (int i = 0; i < text.length() && seconds >= 0; i++) {
            int digit = Character.digit(text.charAt(i), 10);
            seconds = digit < 0 ? -1 : seconds * 10 + digit;
            seconds = seconds > SendOptions.MAX_SQL_DELAY_SECONDS ? -1 : seconds;
        }
        if (seconds < 0) {
            throw new MalformedEnvelopeException(
                    "expected delay to be a number of seconds from 0 to " + SendOptions.MAX_SQL_DELAY_SECONDS);
        }
        return seconds;
    }

    private static String id(String name, StrictJsonReader json) throws MalformedEnvelopeException {
        String text = json.peek() == '"' ? json.string().text() : "";
        if (!isId(text)) {
            throw new MalformedEnvelopeException(
                    "expected " + name + " to be 1 to 128 alphanumeric and punctuation characters");
        }
        return text;
    }

    /** Whether SQS takes it for a MessageGroupId and a MessageDeduplicationId. */
    public static boolean isId(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < 0x21 || text.charAt(i) > 0x7e) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_ID_CHARACTERS;
    }

    private static SortedMap<String, MessageAttribute> attributes(StrictJsonReader json)
            throws MalformedEnvelopeException {
        if (json.peek() != '{') {
            throw new MalformedEnvelopeException("expected attributes to be an object");
        }
        SortedMap<String, MessageAttribute> attributes = new TreeMap<>();
        for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
            String name = json.name().text();
            MessageAttribute value = attribute(json)
                    .filter(read -> name.equals(TRACE_HEADER)
                            || AttributeRules.faultOf(name, read).isEmpty())
                    .orElseThrow(
                            () -> new MalformedEnvelopeException(
                                    "expected attributes such as {\"name\": {\"DataType\": \"String\", \"StringValue\": \"…\"}}"));
            MemberNames.requireNew(attributes.put(name, value) == null);
            int own = attributes.size();
            if (own > AttributeRules.MAX_ATTRIBUTES
                    && (own > AttributeRules.MAX_ATTRIBUTES + 1 || !attributes.containsKey(TRACE_HEADER))) {
                throw new MalformedEnvelopeException(
                        "expected at most " + AttributeRules.MAX_ATTRIBUTES + " attributes");
            }
        }
        return attributes;
    }

    /** Empty if it has no type, or not the value of its type. Other members are skipped, as in SendMessage. */
    private static Optional<MessageAttribute> attribute(StrictJsonReader json) throws MalformedEnvelopeException {
        if (json.peek() != '{') {
            skipValue(json, 2);
            return Optional.empty();
        }
        JsonString type = null;
        JsonString text = null;
        JsonString base64 = null;
        MemberNames names = new MemberNames(ATTRIBUTE_MEMBERS);
        for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
            String name = names.next(json.name());
            if (json.peek() != '"') {
                skipValue(json, 3);
                continue;
            }
            JsonString value = json.string();
            switch (name) {
                case "DataType" -> type = value;
                case "StringValue" -> text = value;
                case "BinaryValue" -> base64 = value;
                default -> {}
            }
        }
        if (type == null) {
            return Optional.empty();
        }
        String dataType = type.is("String") ? "String" : type.is("Number") ? "Number" : type.text();
        if (MessageAttribute.isBinary(dataType)) {
            return base64 == null ? Optional.empty() : MessageAttribute.ofBase64(dataType, base64.utf8());
        }
        return text == null ? Optional.empty() : Optional.of(new MessageAttribute(dataType, text.utf8()));
    }

    /** Skips a value that lies in this many objects and arrays. It obeys the same rules as the values that are read. */
    private static void skipValue(StrictJsonReader json, int depth) throws MalformedEnvelopeException {
        if (depth > MAX_DEPTH) {
            throw MalformedEnvelopeException.notJson();
        }
        switch (json.peek()) {
            case '{' -> {
                MemberNames names = new MemberNames(List.of());
                for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
                    names.next(json.name());
                    skipValue(json, depth + 1);
                }
            }
            case '[' -> {
                for (boolean more = json.begin('[', ']'); more; more = json.next(']')) {
                    skipValue(json, depth + 1);
                }
            }
            case '"' -> json.string();
            default -> json.skipScalar();
        }
    }
}
