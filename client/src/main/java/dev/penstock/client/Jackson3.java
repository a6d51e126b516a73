package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;

/** Makes trees of Jackson 3 for an application that has it. The client does not depend on it, so it uses reflection. Stateless. */
final class Jackson3 {

    private Jackson3() {}

    static boolean isTree(Class<?> type) {
        return type.getName().equals("tools.jackson.databind.JsonNode");
    }

    static Object tree(JsonNode json, Class<?> type) {
        try {
            Class<?> mapper = Class.forName("tools.jackson.databind.json.JsonMapper", true, type.getClassLoader());
            return mapper.getMethod("valueToTree", Object.class)
                    .invoke(mapper.getMethod("shared").invoke(null), PlainValues.of(json));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Jackson 3 cannot make a tree of the value", e);
        }
    }
}
