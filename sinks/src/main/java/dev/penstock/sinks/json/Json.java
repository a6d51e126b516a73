package dev.penstock.sinks.json;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** An immutable JSON value that refers to the bytes which it was read from. A value that is no object has no members. */
public sealed interface Json permits RawJson, EditedObject {

    boolean isObject();

    /** Visits the members in their order. */
    void forEachMember(BiConsumer<String, Json> visitor);

    void writeTo(Output out);

    default byte[] bytes() {
        return Output.bytesOf(this::writeTo);
    }

    /** Returns those of these members that exist. Of two with the same name the last one counts. */
    default Map<String, Json> members(Set<String> names) {
        Map<String, Json> found = new HashMap<>();
        forEachMember((name, value) -> {
            if (names.contains(name)) {
                found.put(name, value);
            }
        });
        return found;
    }

    /** Returns {@link RawJson#ABSENT} if there is no such member. */
    default Json member(String name) {
        return members(Set.of(name)).getOrDefault(name, RawJson.ABSENT);
    }

    /** Returns an object in which these members replace those with their names, or else come last. */
    Json with(Map<String, ? extends Json> members);

    default Json with(String name, Json value) {
        return with(Map.of(name, value));
    }
}
