package dev.penstock.broker.protocols.sqs.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.Json;
import java.util.List;
import java.util.Map;

/**
 * Responses of the Query protocol to clients that accept JSON: the elements of the XML as members, maps as lists of names and
 * values, and some members in AWS' own casing. Stateless.
 */
final class QueryJson {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Lists that AWS has in lower case, and as null where they are empty. */
    private static final Map<String, String> LISTS = Map.of("ReceiveMessage", "messages", "ListQueues", "queueUrls");

    private QueryJson() {}

    /** @param withResult the operation has an output */
    static List<byte[]> success(String operation, boolean withResult, ObjectNode members, String requestId) {
        ObjectNode answer = NODES.objectNode();
        ObjectNode response = answer.putObject(operation + "Response");
        if (withResult) {
            ObjectNode result = response.putObject(operation + "Result");
            if (LISTS.containsKey(operation)) {
                result.putNull(LISTS.get(operation));
            }
            members.properties().forEach(member -> put(result, member.getKey(), member.getValue()));
        }
        response.putObject("ResponseMetadata").put("RequestId", requestId);
        return Json.pieces(out -> out.writeTree(answer));
    }

    static List<byte[]> error(String type, String code, String message, String requestId) {
        return Json.pieces(out -> {
            out.writeStartObject();
            out.writeObjectFieldStart("Error");
            out.writeStringField("Type", type);
            out.writeStringField("Code", code);
            out.writeStringField("Message", message);
            out.writeNullField("Detail");
            out.writeEndObject();
            out.writeStringField("RequestId", requestId);
            out.writeEndObject();
        });
    }

    private static void put(ObjectNode into, String name, JsonNode value) {
        switch (name) {
            case "Messages" -> {
                ArrayNode messages = into.putArray("messages");
                for (JsonNode message : value) {
                    ObjectNode one = messages.addObject();
                    message.properties().forEach(member -> put(one, member.getKey(), member.getValue()));
                }
            }
            case "QueueUrls" -> into.set("queueUrls", value);
            case "Attributes", "MessageAttributes" -> into.set(name, list(value, "Name"));
            case "Tags" -> into.set(name, list(value, "Key"));
            default -> into.set(name, value);
        }
    }

    private static ArrayNode list(JsonNode map, String keyName) {
        ArrayNode list = NODES.arrayNode();
        map.properties()
                .forEach(entry -> list.addObject().put(keyName, entry.getKey()).set("Value", entry.getValue()));
        return list;
    }
}
