package dev.penstock.base.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The change of a nested setting, which keeps what it does not name. It is a JSON Merge Patch (RFC 7396), except that an empty object
 * removes a member as null does. Stateless.
 */
public final class MergePatch {

    private MergePatch() {}

    /** Returns the value after the change. A change that is not an object with members is that value itself. */
    public static JsonNode applied(JsonNode present, JsonNode change) {
        if (!change.isObject() || change.isEmpty()) {
            return change;
        }
        ObjectNode result =
                present instanceof ObjectNode object ? object.deepCopy() : JsonNodeFactory.instance.objectNode();
        change.forEachEntry((name, member) -> {
            JsonNode value = applied(present.path(name), member);
            if (value.isNull() || (value.isObject() && value.isEmpty())) {
                result.remove(name);
            } else {
                result.set(name, value);
            }
        });
        return result;
    }

    /** Returns the change after which the value is the wanted one. It also names the members that stay. */
    public static JsonNode replacing(JsonNode present, JsonNode wanted) {
        if (!wanted.isObject() || wanted.isEmpty()) {
            return wanted;
        }
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        wanted.forEachEntry((name, member) -> change.set(name, replacing(present.path(name), member)));
        present.forEachEntry((name, member) -> change.putIfAbsent(name, change.nullNode()));
        return change;
    }
}
