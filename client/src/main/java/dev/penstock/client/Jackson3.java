package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Queue;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Copies trees between Jackson 2 and 3. It is loaded only in an application that has Jackson 3. It does not recurse, because a document can have any
 * depth.
 */
final class Jackson3 {

    private static final JsonNodeFactory THIRD = JsonNodeFactory.instance;
    private static final TreeFactory SECOND = new TreeFactory();

    private final Queue<Runnable> unfilled = new ArrayDeque<>(1);

    private Jackson3() {}

    static tools.jackson.databind.JsonNode fromJackson2(JsonNode tree) {
        Jackson3 copier = new Jackson3();
        return copier.filled(copier.copy(tree));
    }

    static JsonNode toJackson2(tools.jackson.databind.JsonNode tree) {
        Jackson3 copier = new Jackson3();
        return copier.filled(copier.copy(tree));
    }

    private <T> T filled(T root) {
        while (!unfilled.isEmpty()) {
            unfilled.remove().run();
        }
        return root;
    }

    private tools.jackson.databind.JsonNode copy(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> {
                var object = THIRD.objectNode();
                unfilled.add(() -> node.properties().forEach(one -> object.set(one.getKey(), copy(one.getValue()))));
                yield object;
            }
            case ARRAY -> {
                var array = THIRD.arrayNode();
                unfilled.add(() -> node.forEach(element -> array.add(copy(element))));
                yield array;
            }
            case NUMBER ->
                switch (node.numberType()) {
                    case INT -> THIRD.numberNode(node.intValue());
                    case LONG -> THIRD.numberNode(node.longValue());
                    case BIG_INTEGER -> THIRD.numberNode(node.bigIntegerValue());
                    case FLOAT, DOUBLE, BIG_DECIMAL -> THIRD.numberNode(node.decimalValue());
                };
            case BOOLEAN -> THIRD.booleanNode(node.booleanValue());
            case NULL, MISSING -> THIRD.nullNode();
            default -> THIRD.stringNode(node.asText());
        };
    }

    private JsonNode copy(tools.jackson.databind.JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> {
                var object = SECOND.objectNode();
                unfilled.add(() -> node.properties().forEach(one -> object.set(one.getKey(), copy(one.getValue()))));
                yield object;
            }
            case ARRAY -> {
                var array = SECOND.arrayNode();
                unfilled.add(() -> node.forEach(element -> array.add(copy(element))));
                yield array;
            }
            case NUMBER ->
                switch (node.numberType()) {
                    case INT -> SECOND.numberNode(node.intValue());
                    case LONG -> SECOND.numberNode(node.longValue());
                    case BIG_INTEGER -> SECOND.numberNode(node.bigIntegerValue());
                    case FLOAT, DOUBLE, BIG_DECIMAL -> SECOND.numberNode(node.decimalValue());
                };
            case BOOLEAN -> SECOND.booleanNode(node.booleanValue());
            case NULL, MISSING -> SECOND.nullNode();
            default -> SECOND.textNode(node.asString());
        };
    }
}
