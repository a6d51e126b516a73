package dev.penstock.broker.protocols.sqs.query;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.replicator.envelope.AttributeRules;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.storage.codec.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Translates a response to the Query protocol. In XML lists and maps are flattened, and digests cover the text that the
 * client reads. Stateless.
 */
final class QueryResponse {

    private static final String NAMESPACE = "http://queue.amazonaws.com/doc/2012-11-05/";
    private static final String ERROR_HEADER = "x-amzn-query-error";

    private static final Set<String> WITHOUT_RESULT = Set.of(
            "AddPermission",
            "ChangeMessageVisibility",
            "DeleteMessage",
            "DeleteQueue",
            "PurgeQueue",
            "RemovePermission",
            "SetQueueAttributes",
            "TagQueue",
            "UntagQueue");

    private QueryResponse() {}

    /**
     * @param operation empty for an error before the operation was known
     * @param json the client accepts JSON
     */
    static Response of(String operation, Response response, boolean json) {
        ObjectNode object = read(response.body());
        String requestId = header(response, "x-amzn-RequestId");
        int status = response.status();
        List<byte[]> body;
        if (status / 100 == 2) {
            body = json
                    ? QueryJson.success(operation, !WITHOUT_RESULT.contains(operation), object, requestId)
                    : success(operation, object, requestId);
        } else {
            Fault fault = Fault.of(status, header(response, ERROR_HEADER), object);
            status = fault.status();
            body = json
                    ? QueryJson.error(fault.type(), fault.code(), fault.message(), requestId)
                    : error(fault, requestId);
        }
        List<Headers.Header> headers = new ArrayList<>();
        headers.add(new Headers.Header("Content-Type", json ? "application/json" : "text/xml"));
        for (Headers.Header header : response.headers()) {
            if (!header.name().equals("Content-Type") && !header.name().equals(ERROR_HEADER)) {
                headers.add(header);
            }
        }
        return new Response(status, headers, body, response.sendDeadline());
    }

    /** @param type whose fault it is */
    private record Fault(int status, String type, String code, String message) {

        /** Two errors have another text in this protocol. */
        static Fault of(int status, String codeAndType, ObjectNode object) {
            String[] parts = codeAndType.split(";", 2);
            String type = parts.length == 2 ? parts[1] : "Sender";
            if (parts[0].equals(SqsFailure.SqsError.QUEUE_DOES_NOT_EXIST.code())) {
                String message =
                        object.path("message").asText().replace("not exist.", "not exist for this wsdl version.");
                return new Fault(status, type, parts[0], message);
            }
            if (parts[0].equals(SqsFailure.SqsError.UNKNOWN_OPERATION.code())) {
                return new Fault(
                        400,
                        type,
                        "InvalidAction",
                        "The action or operation requested is invalid. Verify that the action is typed correctly.");
            }
            return new Fault(status, type, parts[0], object.path("message").asText(""));
        }
    }

    private static ObjectNode read(List<byte[]> body) {
        try (JsonParser parser = Json.trustedParser(body)) {
            parser.nextToken();
            return readObject(parser);
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON that this node has made", e);
        }
    }

    /** Reads the response, or one of its messages. */
    private static ObjectNode readObject(JsonParser parser) throws IOException {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            switch (name) {
                case "Messages" -> {
                    ArrayNode messages = object.putArray(name);
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        messages.add(readObject(parser));
                    }
                }
                case "Body" -> object.putPOJO(name, LongText.read(parser));
                default -> object.set(name, parser.readValueAsTree());
            }
        }
        return object;
    }

    private static String header(Response response, String name) {
        return response.headers().stream()
                .filter(header -> header.name().equals(name))
                .map(Headers.Header::value)
                .findFirst()
                .orElse("");
    }

    private static List<byte[]> success(String operation, ObjectNode object, String requestId) {
        XmlOutput out = begun(operation + "Response");
        if (!WITHOUT_RESULT.contains(operation)) {
            out.append('<').append(operation).append("Result>");
            members(out, operation, object);
            out.append("</").append(operation).append("Result>");
        }
        out.append("<ResponseMetadata>");
        element(out, "RequestId", requestId);
        out.append("</ResponseMetadata></").append(operation).append("Response>\n");
        return out.finish();
    }

    private static List<byte[]> error(Fault fault, String requestId) {
        XmlOutput out = begun("ErrorResponse").append("<Error>");
        element(out, "Type", fault.type());
        element(out, "Code", fault.code());
        element(out, "Message", fault.message());
        out.append("<Detail/></Error>");
        element(out, "RequestId", requestId);
        out.append("</ErrorResponse>\n");
        return out.finish();
    }

    private static XmlOutput begun(String root) {
        return new XmlOutput()
                .append("<?xml version=\"1.0\"?>\n<")
                .append(root)
                .append(" xmlns=\"")
                .append(NAMESPACE)
                .append("\">");
    }

    private static void members(XmlOutput out, String operation, JsonNode object) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            switch (name) {
                case "Messages" -> value.forEach(message -> message(out, (ObjectNode) message));
                case "Attributes" -> map(out, "Attribute", "Name", value);
                case "Tags" -> map(out, "Tag", "Key", value);
                case "MessageAttributes" -> messageAttributes(out, value);
                case "QueueUrls", "queueUrls" -> value.forEach(url -> element(out, "QueueUrl", url.asText()));
                case "Successful" -> structures(out, operation, operation + "ResultEntry", value);
                case "Failed" -> structures(out, operation, "BatchResultErrorEntry", value);
                case "Results" -> structures(out, operation, operation + "ResultEntry", value);
                default -> element(out, name, LongText.partsOf(value));
            }
        }
    }

    private static void structures(XmlOutput out, String operation, String name, JsonNode structures) {
        for (JsonNode structure : structures) {
            out.append('<').append(name).append('>');
            members(out, operation, structure);
            out.append("</").append(name).append('>');
        }
    }

    private static void message(XmlOutput out, ObjectNode message) {
        List<String> body = LongText.partsOf(message.path("Body"));
        if (!body.stream().allMatch(AttributeRules::areValidCharacters)) {
            message.put("MD5OfBody", md5OfCarried(body));
        }
        JsonNode attributes = message.path("MessageAttributes");
        if (!isCarried(attributes)) {
            message.put("MD5OfMessageAttributes", MessageAttributes.md5(carried(attributes)));
        }
        out.append("<Message>");
        members(out, "", message);
        out.append("</Message>");
    }

    private static String md5OfCarried(List<String> parts) {
        MessageDigest digest = Digests.md5();
        parts.forEach(part -> digest.update(XmlText.carried(part).getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static boolean isCarried(JsonNode attributes) {
        for (JsonNode attribute : attributes) {
            if (!AttributeRules.areValidCharacters(attribute.path("StringValue").asText(""))) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, MessageAttribute> carried(JsonNode attributes) {
        Map<String, MessageAttribute> carried = new TreeMap<>();
        for (Map.Entry<String, JsonNode> attribute : attributes.properties()) {
            MessageAttributes.read(attribute.getValue())
                    .ifPresent(value -> carried.put(attribute.getKey(), carried(value)));
        }
        return carried;
    }

    private static MessageAttribute carried(MessageAttribute value) {
        return value.isBinary()
                ? value
                : new MessageAttribute(
                        value.dataType(), XmlText.carried(value.text()).getBytes(StandardCharsets.UTF_8));
    }

    private static void map(XmlOutput out, String name, String keyName, JsonNode map) {
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            out.append('<').append(name).append('>');
            element(out, keyName, entry.getKey());
            element(out, "Value", entry.getValue().asText());
            out.append("</").append(name).append('>');
        }
    }

    private static void messageAttributes(XmlOutput out, JsonNode attributes) {
        for (Map.Entry<String, JsonNode> attribute : attributes.properties()) {
            out.append("<MessageAttribute>");
            element(out, "Name", attribute.getKey());
            out.append("<Value>");
            attribute
                    .getValue()
                    .properties()
                    .forEach(part -> element(out, part.getKey(), part.getValue().asText()));
            out.append("</Value></MessageAttribute>");
        }
    }

    private static void element(XmlOutput out, String name, String text) {
        element(out, name, List.of(text));
    }

    private static void element(XmlOutput out, String name, List<String> parts) {
        out.append('<').append(name).append('>');
        parts.forEach(part -> out.append(XmlText.escaped(part)));
        out.append("</").append(name).append('>');
    }
}
