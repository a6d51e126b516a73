package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a group, a reader or a token gets of each event. Tables are given as {@code schema.table}, or as a pattern such as
 * {@code tenant_*.users}. Each method adds to the rules so far. Immutable.
 *
 * @param json as in the HTTP API; callers must not change it
 */
public record Transform(@JsonValue ObjectNode json) {

    /** Leaves events as they are. Given to a group, it removes the group's transform. */
    public static Transform none() {
        return new Transform(JsonNodeFactory.instance.objectNode());
    }

    public boolean isNone() {
        return json.isEmpty();
    }

    /** Returns whether it has a format or a body, so that its messages are not native events. */
    public boolean isShaped() {
        return json.hasNonNull("body") || !json.path("format").asText("native").equals("native");
    }

    /** Shows only these columns of the tables. */
    public Transform include(String tables, String... columns) {
        return listing("include", tables, columns);
    }

    public Transform exclude(String tables, String... columns) {
        return listing("exclude", tables, columns);
    }

    /** Shows {@code ***} in place of the values of these columns. */
    public Transform mask(String tables, String... columns) {
        return listing("mask", tables, columns);
    }

    public Transform rename(String tables, String column, String newName) {
        return changed(copy ->
                copy.withObjectProperty("rename").withObjectProperty(tables).put(column, newName));
    }

    /**
     * Replaces the format or the body.
     *
     * @param format native, row, cloudevents, debezium, debezium-schema, debezium-legacy or sequin
     */
    public Transform format(String format) {
        return changed(copy -> copy.put("format", format).remove("body"));
    }

    /** Replaces the format or the body by an expression that builds each message. */
    public Transform body(String expression) {
        return changed(copy -> copy.put("body", expression).remove("format"));
    }

    /** Shows or hides the context of transactions. By default a token hides it, and so does a consumer that includes only some columns. */
    public Transform context(boolean shown) {
        return changed(copy -> copy.put("context", shown));
    }

    /** Shows only these members of the context of transactions. It replaces the rule for the context. */
    public Transform contextMembers(String... members) {
        return changed(copy -> List.of(members).forEach(copy.putArray("context")::add));
    }

    /** Allows names of tables and columns that do not exist yet. */
    public Transform allowingUnknown() {
        return changed(copy -> copy.put("allow_unknown", true));
    }

    private Transform listing(String rule, String tables, String... columns) {
        return changed(
                copy -> List.of(columns).forEach(copy.withObjectProperty(rule).withArrayProperty(tables)::add));
    }

    private Transform changed(Consumer<ObjectNode> change) {
        ObjectNode copy = json.deepCopy();
        change.accept(copy);
        return new Transform(copy);
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
